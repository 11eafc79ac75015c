// Generated from the models in app/web/api by `python -m app.generate`. Do not edit.

/** node: the next leader, by default a follower without a fault. */
export interface AddedTransfer {
  at_us: number;
  node?: string;
}

/**
 * While the state is "replaying", request it again.
 *
 * question: names the change that reversed the outcome in a trial, or is empty if none did.
 */
export interface AlternativeModel {
  question: string;
  state: 'replaying' | 'finished';
}

/**
 * answered: the number of objects with a known result. idle: kinds that are stored but have no effect.
 *
 * state: done, going (in progress), paused (the run is paused), or waiting (the storage nodes have no quorum).
 */
export interface Applied {
  answered: number;
  idle: readonly string[];
  objects: readonly AppliedObject[];
  of: number;
  sentence: string;
  state: 'done' | 'going' | 'paused' | 'waiting';
}

/** The result for one object, as `kubectl apply` prints it. number: its position in the manifest, from 1. */
export interface AppliedObject {
  did: 'created' | 'configured' | 'unchanged' | 'refused' | 'waiting';
  message: string;
  number: number;
  object: string;
  sentence: string;
  why: string;
}

/**
 * A rule as one node applied it.
 *
 * applies: all of its lines hold.
 * modified: a planted bug's code ran in the same handler.
 * sources: the IDs of the functions that ran.
 */
export interface AppliedRuleModel {
  applies: boolean;
  lines: readonly RuleLineModel[];
  modified: boolean;
  name: string;
  node: string;
  sources: readonly string[];
}

/**
 * A scheduling attempt. node: the selected node, or "" (then `message` has the Kubernetes message).
 *
 * rows: all nodes, or the best ten in a large cluster; then `counts` has the number of nodes rejected for each
 * reason.
 * same_as: the earlier attempt whose node results apply, or 0.
 * ties: up to ten nodes with an equal score.
 * tied: the total number of such nodes.
 * nominated, victims: the node nominated by preemption and the pods evicted from it.
 * woke: what triggered the retry.
 */
export interface AttemptModel {
  at_us: number;
  attempt: number;
  ballot: readonly [number, string];
  counts: Readonly<Record<string, number>>;
  feasible: number;
  message: string;
  node: string;
  nodes: number;
  nominated: string;
  profile: string;
  rows: readonly NodeVerdict[];
  same_as: number;
  tied: number;
  ties: readonly string[];
  victims: readonly VictimModel[];
  waited_us: number;
  woke: readonly string[];
}

/**
 * Placement quality. figures: metrics by name; -1 means not applicable.
 *
 * *_imbalance_milli: 1,000 times max over mean. *_jain_milli: 1,000 times Jain's fairness index.
 * fragmentation_*: the share of free capacity on nodes where the pending pods do not fit.
 * typical_*: the same for the pods of this run.
 */
export interface BalanceModel {
  at_us: number;
  figures: Readonly<Record<string, number>>;
  nodes: readonly NodeBalance[];
  run: string;
  seq: number;
}

/**
 * at_seq: a log entry. The new run continues after the simulation step that contains it.
 *
 * at_us: a later time from which it continues. It is limited to just before the next entry, and to the run's end.
 * detour: the branch is improvised during a demo, so the Runs page lists it with the recordings.
 */
export interface BranchWish {
  at_seq: number;
  at_us?: number;
  detour?: boolean;
}

/** The new run. The report is empty unless the original had to be replayed because it does not run identically. */
export interface BranchedRun {
  core_version: string;
  created_at: string;
  current_version: string;
  cursor_us: number | null;
  digest: string;
  error: string;
  head_seq: number;
  identical: boolean | null;
  name: string;
  not_reapplied: readonly NotReappliedModel[];
  now_us: number;
  omitted_secrets: readonly string[];
  origin: string;
  origin_code: string;
  outdated?: boolean;
  owner: string;
  pace_changes: number;
  parent: string;
  playing: boolean;
  reached_us: number;
  rebuilding: Rebuilding | null;
  recorded: boolean;
  removed_fields: readonly string[];
  replay_warnings: number;
  resumes_on_demand?: boolean;
  run: string;
  scenario: string;
  seed: number;
  sentence: string;
  speed: number;
  state: 'live' | 'stored' | 'failed';
  true_speed: number;
  truncated_objects: readonly string[];
  viewers: number;
  violations: number;
  waiting: string;
  warnings: readonly string[];
}

/** Both fields are null if the run is not an attempt at a challenge. */
export interface ChallengeAttempt {
  challenge: ChallengeModel | null;
  score: ScoreModel | null;
}

/** The challenges, easiest first. */
export interface ChallengeList {
  challenges: readonly ChallengeModel[];
}

/**
 * may: the allowed command types. most: the command limit, or 0 for none.
 *
 * The player has lasts_us, starting at begins_us. objects: what to repair, such as `Deployment/default/shop`.
 * explanation: why a solution works. next: the ID of the next challenge, or "".
 */
export interface ChallengeModel {
  begins_us: number;
  explanation: string;
  goal: string;
  hint: string;
  id: string;
  lasts_us: number;
  may: readonly string[];
  most: number;
  next: string;
  objects: readonly string[];
  title: string;
}

/** A student's best attempt: a win before any other, then the fewest commands, then the shortest virtual time. */
export interface ChallengeResult {
  attempts: number;
  commands: number;
  elapsed_us: number;
  run: string;
  state: 'playing' | 'won' | 'missed' | 'void';
}

/** One side of a comparison's chart. value: written at its end. points: (at_us, value), with null for a gap. */
export interface ChartLine {
  label: string | Readonly<Record<string, string>>;
  outages: readonly (readonly [number, number])[];
  points: readonly (readonly [number, number | null])[];
  value: string | Readonly<Record<string, string>>;
}

/** An action. side: the one that has it, or null for both. */
export interface ChartMark {
  at_us: number;
  is_fault: boolean;
  label: string | Readonly<Record<string, string>>;
  side: number | null;
}

/** A check that always runs. source: where the property is defined. */
export interface CheckModel {
  check: string;
  sentence: string;
  source: string;
}

export interface Checks {
  checks: readonly CheckModel[];
  invariants: readonly InvariantModel[];
}

/**
 * name, finished_lessons: those of the calling student.
 *
 * screen: the run that the class is watching. projected: the same run if it is a sandbox, otherwise "".
 */
export interface ClassStatus {
  finished_lessons: readonly string[];
  name: string;
  projected: string;
  role: 'drive' | 'watch' | 'student';
  screen: string;
}

/** objects: the output of `kubectl get ... -A -o yaml` or `-o json`, or of `kubectl cluster-info dump`. */
export interface ClusterDump {
  objects: string;
}

/**
 * The outcome for one node or zone.
 *
 * unknown: a line for each doubt. doubts: their names. accepted: the lines of the doubts that you accepted.
 * caveat: what the verdict assumes, although the dump cannot show it.
 */
export interface ClusterPrediction {
  accepted?: readonly string[];
  action: 'drain' | 'lose-zone';
  blocked: readonly PodProblem[];
  caveat?: string;
  doubts?: readonly string[];
  local_data: readonly PodProblem[];
  lost: readonly PodProblem[];
  moved: readonly PodMove[];
  outages: readonly WorkloadOutage[];
  pending: readonly PodProblem[];
  risks: readonly string[];
  target: string;
  unknown: readonly string[];
  verdict: 'safe' | 'unsafe' | 'unknown';
}

/** The predictions, the worst of their verdicts, and what the import assumed and skipped. */
export interface ClusterPredictions {
  assumed: readonly string[];
  left_out: readonly string[];
  results: readonly ClusterPrediction[];
  verdict: 'safe' | 'unsafe' | 'unknown';
}

/**
 * A cluster dump, and exactly one of: a node to drain, a zone to lose, or `each_node` to drain each in turn.
 *
 * accept: the names of the doubts whose risk you take.
 */
export interface ClusterQuestion {
  accept?: readonly string[];
  drain?: string | null;
  each_node?: boolean;
  lose_zone?: string | null;
  objects: string;
  seed?: number;
}

/**
 * counts: the number of objects by kind. left_out: what was skipped, and why. assumed: what the import assumed.
 *
 * replaced: the values that were replaced by placeholders, because they may hold credentials.
 */
export interface ClusterRun {
  assumed: readonly string[];
  counts: Readonly<Record<string, number>>;
  left_out: readonly string[];
  replaced: readonly string[];
  run: string;
}

/** The nodes and zones of a dump. */
export interface ClusterTargets {
  nodes: readonly string[];
  zones: readonly string[];
}

/** objects: a cluster dump. scenario: supplies all other settings. */
export interface ClusterText {
  objects: string;
  scenario?: string;
  seed?: number;
}

export interface CommandModel {
  at_us: number;
  command: Readonly<Record<string, unknown>>;
}

/**
 * The current result of a command.
 *
 * status: as when it was accepted, or failed, or unknown (the response was lost). reason, message: why it failed.
 * paused: the run is paused, so a pending command makes no progress.
 */
export interface CommandStatus {
  command: string;
  message: string;
  paused: boolean;
  reason: string;
  run: string;
  sentence: string;
  seq: number;
  status: 'ok' | 'failed' | 'pending' | 'unknown' | 'submitted';
}

/**
 * A question, and the step of a lesson or talk that answers it, counted from 1.
 *
 * title, heading: those of the lesson and of the step. The heading is empty if the whole lesson is the answer.
 * keywords: other words that a reader may search for, in all languages.
 */
export interface CommonQuestion {
  ask: Readonly<Record<string, string>>;
  heading: Readonly<Record<string, string>>;
  keywords: string;
  lesson: string;
  step: number;
  title: Readonly<Record<string, string>>;
}

/** texts: the mean on each side. values: by side and seed. trend: of the second side, once there is a verdict. */
export interface ComparedFigure {
  label: string;
  name: string;
  remark: string;
  texts: readonly string[];
  trend: 'better' | 'worse' | 'higher' | 'lower' | 'unclear' | 'same' | 'open' | 'incomparable' | 'not-exercised' | null;
  values: readonly (readonly (number | null)[])[];
}

/** One run of each side on one axis. faults: (from_us, to_us) of the first side's lasting faults. */
export interface ComparisonChart {
  faults: readonly (readonly [number, number])[];
  from_us: number;
  lines: readonly ChartLine[];
  marks: readonly ChartMark[];
  title: string | Readonly<Record<string, string>>;
  to_us: number;
  unit: 'ms' | 'rate' | 'count' | 'percent' | 'ratio' | 'cores';
}

export interface ComparisonList {
  comparisons: readonly ComparisonRow[];
}

export interface ComparisonModel {
  comparison: string;
  created_at: string;
  error: string;
  other_placement: number;
  progress_ppm: number;
  same_placement: number;
  scenario: string;
  seed: number;
  sentence: string;
  sides: readonly SideModel[];
  state: 'running' | 'done' | 'stopped' | 'failed';
  until_us: number;
  workload: string;
}

/** same_placement, other_placement: how many pods the first two sides placed on the same or on different nodes. */
export interface ComparisonRow {
  comparison: string;
  created_at: string;
  error: string;
  other_placement: number;
  progress_ppm: number;
  same_placement: number;
  scenario: string;
  seed: number;
  sentence: string;
  sides: readonly SideRow[];
  state: 'running' | 'done' | 'stopped' | 'failed';
  until_us: number;
  workload: string;
}

/** A new run. warnings: present if the credentials of objects from a real cluster were replaced. */
export interface CreatedRun {
  core_version: string;
  created_at: string;
  current_version: string;
  digest: string;
  error: string;
  head_seq: number;
  name: string;
  now_us: number;
  origin: string;
  origin_code: string;
  outdated?: boolean;
  owner: string;
  pace_changes: number;
  parent: string;
  playing: boolean;
  reached_us: number;
  rebuilding: Rebuilding | null;
  replay_warnings: number;
  resumes_on_demand?: boolean;
  run: string;
  scenario: string;
  seed: number;
  speed: number;
  state: 'live' | 'stored' | 'failed';
  true_speed: number;
  viewers: number;
  violations: number;
  waiting: string;
  warnings?: readonly string[];
}

/** The contents of each demo file, with its texts in the language of the request, and an error for each invalid one. */
export interface Demos {
  demos: readonly (Readonly<Record<string, unknown>>)[];
  problems: readonly string[];
}

/**
 * values: the resulting value of each short setting that applies.
 *
 * tolerance: null if the protocol's quorums are unknown. sentence: the same in words.
 * warning: why the design may never keep a leader, or "".
 * yaml: the design as a scenario file.
 * speed: a playback speed that is slow enough to follow.
 */
export interface DesignReport {
  sentence: string;
  speed: number;
  tolerance: ToleranceModel | null;
  values: Readonly<Record<string, string>>;
  warning: string;
  yaml: string;
}

/** scenario: a built-in name. */
export interface DesignRequest {
  scenario: string;
  settings?: Readonly<Record<string, unknown>>;
}

/**
 * entries: the length of the common log prefix. digest: its digest. same: whether it covers all of one run.
 *
 * goes_on: the longer run, if the other is a prefix of it; otherwise "".
 * at_us: when the runs diverge. until_us: the end of the compared time range.
 * elsewhere: how many of the pods `placed` in both runs are on different nodes.
 * names: each run's name or else its default name, with its ID if both are equal.
 */
export interface Difference {
  at_us: number;
  changed: readonly Figure[];
  digest: string;
  elsewhere: number;
  entries: number;
  goes_on: string;
  names: readonly string[];
  placed: number;
  same: boolean;
  sentence: string;
  sides: readonly Side[];
  until_us: number;
}

/** A setting, an action or a field of an action, with its value on each side. */
export interface DifferingInput {
  label: string;
  values: readonly string[];
}

/** sides: null if the clusters are too large to be stored in a talk. */
export interface DraftSides {
  sides: StepSides | null;
}

/** url: the `src` of an iframe. token: can only read this run; null if the server requires no tokens. */
export interface EmbedLink {
  token: string | null;
  url: string;
}

/** An incident that a list can be about. number: that of its worst episode, or of the one that was asked about. */
export interface EpisodeChoice {
  number: number;
  text: string;
}

/** code: machine-readable. sentence: a human-readable message. fields: the values used in the message. */
export interface ErrorBody {
  code: string;
  fields?: Readonly<Record<string, unknown>>;
  sentence: string;
}

/** The body of every error response, except for rejected commands, which use `{refused: ...}`. */
export interface ErrorModel {
  error: ErrorBody;
}

/**
 * An attempt at the exercise of a step, counted from 1. met_us: the time at which each goal so far was met.
 *
 * state: `none` if the run is not an attempt, and `checking` if the check is incomplete and should be requested again.
 * mistake: why the attempt has failed.
 */
export interface ExerciseResult {
  lesson: string;
  met_us: readonly number[];
  mistake?: Readonly<Record<string, string>> | null;
  state: 'none' | 'open' | 'checking' | 'solved' | 'failed' | 'expired';
  step: number;
  turn?: ExerciseTurn | null;
}

/**
 * The progress on the next goal. since_us: since when its state has lasted. interrupted_us: how long it did before.
 *
 * early: the goal was reached before its turn, which does not count.
 */
export interface ExerciseTurn {
  early: boolean;
  interrupted_us: number;
  since_us: number | null;
}

export interface ExportModel {
  about: string;
  file: string;
}

export interface Exports {
  exports: readonly ExportModel[];
}

/** A figure of the reports up to `until_us`, or a number of episodes, that differs between the runs. */
export interface Figure {
  label: string;
  name: string;
  texts: readonly string[];
  values: readonly (number | null)[];
}

/** One filter of the list of runs. */
export interface FilterMenu {
  label: string;
  options: readonly FilterOption[];
}

/** The filters for protocol, size, action, kind of episode and downtime. */
export interface FilterMenus {
  menus: readonly FilterMenu[];
}

/** parameter: for the query string of `/runs`, such as `protocol=raft`. */
export interface FilterOption {
  label: string;
  parameter: string;
}

export interface FindingModel {
  command_line: string;
  commands: readonly CommandModel[];
  finding: string;
  overrides?: Readonly<Record<string, unknown>>;
  scenario: string;
  seed: number;
  sentence: string;
  steps: readonly StepModel[];
  switch: string;
  until_us: number;
  verdict: VerdictModel;
}

/**
 * steps: the number of commands in the original schedule. shrunk: the number after shrinking, or null.
 *
 * sentence: a description of the violation.
 * story: the same for the shrunk schedule, which is the one that opens as a run.
 */
export interface FindingRow {
  check: string;
  code: string;
  command: string;
  finding: string;
  seed: number;
  sentence: string;
  shrunk: number | null;
  steps: number;
  story: string;
}

/** seq: the first differing entry. recorded, executed: that entry in each log, or null if it is missing. */
export interface FirstDifference {
  executed: readonly unknown[] | null;
  recorded: readonly unknown[] | null;
  seq: number;
}

/**
 * The steps of a subject. Those beyond the run's last entry will happen unless another command is given.
 *
 * state: "replaying" (request it again), "finished", "open" (more may happen after `until_us`) or "cut" (too long).
 * replayed: the number of entries up to the furthest point that the replay has reached.
 * algorithm: "paxos", "raft" or "kubernetes".
 * messages: the IDs of the messages that concern the subject.
 */
export interface FollowedModel {
  algorithm: string;
  last_command: number;
  messages: readonly number[];
  replayed: number;
  sources: readonly SourceModel[];
  state: string;
  steps: readonly FollowedStep[];
  subject: Readonly<Record<string, unknown>>;
  until_us: number;
}

/**
 * One instant at which something happened to the subject.
 *
 * seq: the instant's last entry.
 * code, fields: select the message `follow-CODE`. For the code "event", `fields` has an event's `tag` and fields.
 * phase: which of the algorithm's steps it belongs to, from 0, or None for a fault.
 * nodes, slots, pod: the machines that act in it, and the log positions and pod of the subject so far.
 * settled: the outcome is known, although more steps may follow.
 */
export interface FollowedStep {
  at_us: number;
  code: string;
  fields: Readonly<Record<string, unknown>>;
  nodes: readonly string[];
  phase: number | null;
  pod: string;
  progress: readonly PhaseModel[];
  rule: AppliedRuleModel | null;
  seq: number;
  settled: boolean;
  slots: readonly number[];
}

/**
 * unsafe: the violated check, or "". stalled_us: the longest wait of the clients. decided: the number of
 * slots.
 *
 * mishap: a description of the injected fault, or "" if there was none.
 */
export interface FutureModel {
  decided: number;
  mishap?: string;
  seed: number;
  stalled_us: number;
  unsafe: string;
}

export interface FutureWish {
  seed: number;
}

/** What-if runs from one point in a run: `done` out of `of` are complete. */
export interface FuturesModel {
  at_seq: number;
  at_us: number;
  done: number;
  error: string;
  futures: string;
  of: number;
  outcomes: readonly FutureModel[];
  run: string;
  sentence: string;
  stalled: number;
  stalled_after_s: number;
  state: 'running' | 'done' | 'stopped' | 'failed';
  unsafe: number;
  worst_seed: number | null;
}

/** at_seq: the log entry to continue from; null for the latest. horizon_s: virtual seconds to simulate. */
export interface FuturesWish {
  at_seq?: number | null;
  count?: number;
  horizon_s?: number;
}

/** With `ignore_not_found`, the node to remove does not exist. Nothing was logged. */
export interface IgnoredModel {
  ignored: RefusedBody;
}

/** A seed in which a check reached a limit. `message` says what it skipped. */
export interface IncompleteSeedModel {
  check: string;
  code: string;
  message: string;
  seed: number;
}

/** An invariant from the literature and how it is covered. check: check names, or file names if state is `test`. */
export interface InvariantModel {
  check: readonly string[];
  name: string;
  state: 'online' | 'test' | 'translated' | 'not-true';
  why: string;
}

export interface JobList {
  jobs: readonly JobModel[];
}

/** A student's work in progress. reached_ppm: how much of it is done, or 0 if that is unknown. */
export interface JobModel {
  job: string;
  kind: 'import' | 'new-run' | 'export' | 'verification' | 'measurement';
  reached_ppm: number;
  student: string;
}

/**
 * code: the last part of the join link. name: shown to the lecturer; "" for one such as "Student 7".
 *
 * hand_over: a new student replaces the browser's current one, whose results are kept. They need no code.
 */
export interface JoinClass {
  code: string;
  hand_over?: boolean;
  name?: string;
}

/** A Kubernetes Event for the pod. at_us: its last occurrence, by the reporting node's clock. */
export interface KubeEventModel {
  at_us: number;
  count: number;
  message: string;
  reason: string;
  type: string;
}

/**
 * server: the URL of the run's Kubernetes API. kubeconfig: the file for kubectl and other clients.
 *
 * commands: shell commands that configure kubectl to use it.
 */
export interface Kubeconfig {
  commands: readonly string[];
  kubeconfig: string;
  server: string;
}

/** Key events, each as `[seq, at_us, type, {fields}]`. next: `after_seq` of the next page, or null. */
export interface Landmarks {
  landmarks: readonly (readonly [number, number, string, Readonly<Record<string, unknown>>])[];
  next: number | null;
}

/** The time from `from_us` until the next period. leader: "" during an outage. ballot: its round or term, and ID. */
export interface LeaderPeriod {
  ballot: readonly [number, string] | null;
  from_us: number;
  leader: string;
}

/**
 * The periods from the first leader until `to_us`. A protocol without a leader has none.
 *
 * unknown: why earlier periods are missing: retention has `trimmed` the log, or the query reached its `limit`.
 */
export interface LeaderTimeline {
  periods: readonly LeaderPeriod[];
  to_us: number;
  unknown: '' | 'trimmed' | 'limit';
}

/** What Learn's search knows besides the titles. */
export interface LearnIndex {
  questions: readonly CommonQuestion[];
  terms: readonly StepTerms[];
}

/** step: counted from 1. answer: the index of the chosen option, counted from 0. */
export interface LessonAnswer {
  answer: number;
  lesson: string;
  step: number;
}

/** One bar of a chart. */
export interface LessonBar {
  label: Readonly<Record<string, string>>;
  value: number;
}

/** A bar chart of values that the lesson has measured. */
export interface LessonChart {
  bars: readonly LessonBar[];
  title: Readonly<Record<string, string>>;
}

/**
 * A checked exercise. The lesson's run plays its solution from the step's time to until_us.
 *
 * actions: the commands to offer as buttons.
 */
export interface LessonCheck {
  actions: readonly (Readonly<Record<string, unknown>>)[];
  explanation: Readonly<Record<string, string>>;
  goals: readonly LessonGoal[];
  hint: Readonly<Record<string, string>>;
  until_us: number;
}

/** An item of an exercise's checklist. The recorded solution meets it at met_us. for_us: how long its state must last. */
export interface LessonGoal {
  for_us?: number;
  met_us: number;
  say: Readonly<Record<string, string>>;
  solution: readonly LessonMove[];
}

/** Nodes to outline together, such as a quorum. */
export interface LessonGroup {
  label: Readonly<Record<string, string>>;
  machine: readonly string[];
}

/** problems: an error message for each invalid file in SYNOD_LESSONS. */
export interface LessonList {
  lessons: readonly LessonModel[];
  problems: readonly string[];
}

/**
 * What to highlight: nodes, a log slot, a pod, a panel, and a view to show instead of the map. "" means none.
 *
 * messages: the message types to label.
 */
export interface LessonLook {
  chart?: LessonChart | null;
  groups: readonly LessonGroup[];
  machine: readonly string[];
  messages: readonly string[];
  panel: string;
  plain?: boolean;
  pod: string;
  property?: string;
  scores?: boolean;
  slot: string | number;
  view: string;
}

/**
 * A lesson, with texts keyed by language. after: the IDs of its prerequisites. length: the number of steps.
 *
 * track: the part of the course, or "" for none. minutes: the estimated time to take the lesson.
 * state: `done` once it has been recorded; until then, run and steps are empty.
 * sentence: the error message if it failed. failed_run: the run up to that error, or "".
 * replaces: the ID of each lesson that was merged into this one -> the new number of each of its steps.
 * talk: the steps of a demo, without notes.
 * poll_step: while the class votes on a question, its step, counted from 1. A student gets no solution or later step.
 */
export interface LessonModel {
  about: Readonly<Record<string, string>>;
  after: readonly string[];
  failed_run?: string;
  id: string;
  length: number;
  minutes?: number;
  poll_step?: number;
  reached_ppm: number;
  replaces?: Readonly<Record<string, readonly number[]>>;
  run: string;
  sentence: string;
  speed: number;
  state: 'new' | 'running' | 'done' | 'failed';
  steps: readonly LessonStep[];
  talk?: Talk | null;
  title: Readonly<Record<string, string>>;
  track?: '' | 'basics' | 'paxos' | 'raft' | 'kubernetes';
}

/** A command of a recorded solution. */
export interface LessonMove {
  at_us: number;
  command: Readonly<Record<string, unknown>>;
  seq: number;
}

/**
 * right: the index of the answer that the simulation confirms in the next step, or in the step's exercise.
 *
 * feedback: one text per answer, which may be empty. For the question of `poll_step`, right is -1 and feedback is empty.
 */
export interface LessonQuestion {
  answers: readonly (Readonly<Record<string, string>>)[];
  feedback: readonly (Readonly<Record<string, string>>)[];
  right: number;
  say: Readonly<Record<string, string>>;
}

/**
 * A step whose caption describes the run at at_us, after entry seq.
 *
 * title, watch, exercise: a heading, what to watch while the step plays, and a task for the student. They may be empty.
 */
export interface LessonStep {
  at_us: number;
  check: LessonCheck | null;
  exercise: Readonly<Record<string, string>>;
  look: LessonLook;
  question: LessonQuestion | null;
  say: Readonly<Record<string, string>>;
  seq: number;
  title: Readonly<Record<string, string>>;
  watch: Readonly<Record<string, string>>;
}

/**
 * step: counted from 1. The last step finishes a lesson that has no checked exercise.
 *
 * played_on: the student has played or copied the run beyond the step, and so has seen the solution of its question.
 */
export interface LessonStepReached {
  lesson: string;
  played_on?: boolean;
  step: number;
}

/** The caller's links to comparisons, newest first. */
export interface LinkList {
  links: readonly StoredLink[];
}

/**
 * A run in the list. default_name: derived from its scenario and first command, to be shown if `name` is "".
 *
 * is_talk: it is the recording of a talk, whose title is its `default_name`.
 * source: the run that a talk or a side of a comparison was made from, or "". replicas: the voters at the start.
 * change: on the changed side of a comparison, what differs from `parent`.
 * bytes: its stored size, without the events that its parent stores. is_large: that is over 5% of the storage limit.
 * is_trimmed: retention has removed its oldest events.
 * note: the one on the whole run. note_count: with those on its moments. Both are only for those who drive the run.
 */
export interface ListedRun {
  bytes?: number;
  change?: string;
  core_version: string;
  created_at: string;
  current_version: string;
  default_name: string;
  digest: string;
  error: string;
  head_seq: number;
  is_large?: boolean;
  is_talk?: boolean;
  is_trimmed?: boolean;
  match?: SearchMatch | null;
  name: string;
  note?: string;
  note_count?: number;
  now_us: number;
  origin: string;
  origin_code: string;
  outdated?: boolean;
  owner: string;
  pace_changes: number;
  parent: string;
  playing: boolean;
  protocol?: string;
  reached_us: number;
  rebuilding: Rebuilding | null;
  replay_warnings: number;
  replicas?: number;
  resumes_on_demand?: boolean;
  run: string;
  scenario: string;
  seed: number;
  source?: string;
  speed: number;
  state: 'live' | 'stored' | 'failed';
  true_speed: number;
  viewers: number;
  violations: number;
  waiting: string;
}

/** length: the number of steps. */
export interface ListedTalk {
  length: number;
  run: string;
  title: string | Readonly<Record<string, string>>;
}

/** manifest: YAML or JSON. */
export interface ManifestText {
  manifest: string;
}

/** seeds: the default number. parameters: the question's own settings, with their defaults. */
export interface MeasureQuestion {
  parameters: Readonly<Record<string, string>>;
  question: string;
  seeds: number;
  title: string;
}

export interface MeasureQuestions {
  questions: readonly MeasureQuestion[];
}

/** The result for one combination of settings, as in `synod measure --json`. Each question adds its own figures. */
export interface MeasuredRow {
  censored: number;
  interval: readonly number[] | null;
  label: string;
  median: number | null;
  p90: number | null;
  p99: number | null;
  settings: Readonly<Record<string, string>>;
  slowest: SlowestTrial | null;
  trials: number;
}

export interface MeasurementList {
  measurements: readonly MeasurementSummary[];
}

export interface MeasurementRequest {
  first_seed: number;
  question: string;
  scenario: string;
  seeds: number;
  settings: Readonly<Record<string, string>>;
  vary: Readonly<Record<string, readonly string[]>>;
}

/** The output of `synod measure --json`, in the request's language. */
export interface MeasurementResult {
  assumptions: readonly string[];
  chart: ResultChart;
  command: string;
  complete: boolean;
  finding: string;
  first_seed: number;
  question: string;
  rows: readonly MeasuredRow[];
  scenario: string;
  seeds: number;
  settings: Readonly<Record<string, string>>;
  table: ResultTable;
  title: string;
  unit: string;
  vary: Readonly<Record<string, readonly string[]>>;
  warnings: readonly string[];
}

/**
 * result: null while it is running, or if it failed before any trial finished.
 *
 * provisional: the result so far, while it is running. share: of the work that is done, from 0 to 1.
 */
export interface MeasurementStatus {
  done: number;
  error: string;
  measured_at: string | null;
  measurement: string;
  provisional: MeasurementResult | null;
  request: MeasurementRequest;
  result: MeasurementResult | null;
  share: number;
  state: 'running' | 'done' | 'stopped' | 'failed';
  trials: number;
}

/** done: how many of the `trials` have finished. */
export interface MeasurementSummary {
  done: number;
  error: string;
  measured_at: string | null;
  measurement: string;
  request: MeasurementRequest;
  state: 'running' | 'done' | 'stopped' | 'failed';
  trials: number;
}

/** A message's fields, under the names in the papers. While the state is "replaying", request them again. */
export interface MessageFieldsModel {
  fields?: readonly (readonly [string, unknown])[];
  state: 'replaying' | 'finished';
}

/**
 * id: an idempotency key; a retry with the same ID is applied only once. command: an object with a `type`.
 *
 * ignore_not_found: accept the command even if the Kubernetes object that it changes or deletes is missing.
 */
export interface NewCommand {
  command: Readonly<Record<string, unknown>>;
  id: string;
  ignore_not_found?: boolean;
}

/**
 * profiles: built-in names or custom profiles. workload: a built-in name; or set commands, a list of timed
 * commands.
 *
 * scenario: a built-in name; or set scenario_yaml, the text of a scenario.
 */
export interface NewComparison {
  commands?: readonly NewWork[] | null;
  profiles: readonly unknown[];
  scenario?: string | null;
  scenario_yaml?: string | null;
  seed?: number;
  until_s?: number;
  workload?: string | null;
}

/** scenario: a built-in name. vary: one or two settings, each with its values. seeds: null for the question's default. */
export interface NewMeasurement {
  first_seed?: number;
  question: string;
  scenario?: string;
  seeds?: number | null;
  settings?: Readonly<Record<string, unknown>>;
  vary?: Readonly<Record<string, readonly unknown[]>>;
}

/** A custom profile. Set either document (a KubeSchedulerConfiguration as JSON) or yaml (the same as text). */
export interface NewProfile {
  document?: Readonly<Record<string, unknown>> | null;
  name: string;
  yaml?: string | null;
}

/**
 * episode: the subject, by default the worst. changes: to test after the suggestions.
 *
 * seeds: the least for each change. By default there are 20, or seven if those are conclusive.
 */
export interface NewRemedies {
  changes?: readonly RunChange[];
  episode?: number | null;
  seeds?: number | null;
  until_us?: number | null;
}

/** settle: continue both sides until the subject has ended or cannot end. episode: the subject, by default the worst. */
export interface NewRepetition {
  edit?: Readonly<Record<string, unknown>>;
  episode?: number | null;
  out_of_service?: readonly number[];
  pin?: readonly number[];
  remove?: readonly number[];
  restart?: readonly number[];
  seed?: number | null;
  settings?: Readonly<Record<string, unknown>>;
  settle?: boolean;
  transfer?: AddedTransfer | null;
  until_us?: number | null;
}

/**
 * Set either scenario (a built-in name) or scenario_yaml (the text of a scenario).
 *
 * speed: the playback speed. By default it is 1, or slower if the scenario has regions.
 * playing: false creates the run paused at its start.
 */
export interface NewRun {
  playing?: boolean;
  scenario?: string | null;
  scenario_yaml?: string | null;
  seed?: number;
  settings?: Readonly<Record<string, unknown>>;
  speed?: number | null;
}

/**
 * scenario: a built-in name. switch: the bug to plant; "" or null for none. seeds: the number of seeds to try.
 *
 * workers: the number of processes, at most `workers_max` from `GET /searches`; null for the server's default.
 */
export interface NewSearch {
  scenario?: string;
  seeds?: number;
  switch?: string | null;
  until_found?: boolean;
  workers?: number | null;
}

/** scenario: a built-in name. seconds: the duration in virtual time. */
export interface NewStorm {
  scenario?: string;
  seconds?: number;
  seed?: number;
}

/** talk: a `Talk`. By default, the run's own talk is copied. */
export interface NewTalk {
  talk?: Readonly<Record<string, unknown>> | null;
}

export interface NewWork {
  at_us: number;
  command: Readonly<Record<string, unknown>>;
}

/** A node. tasks: running containers. pods: bound and not terminated. used_*: null until the kubelet reports. */
export interface NodeBalance {
  allocatable_cpu_milli: number;
  allocatable_gpu_milli: number;
  allocatable_memory_mib: number;
  node: string;
  pods: number;
  requested_cpu_milli: number;
  requested_gpu_milli: number;
  requested_memory_mib: number;
  tasks: number;
  used_cpu_milli: number | null;
  used_memory_mib: number | null;
  zone: string;
}

/**
 * The result for one node. refused: reasons by plugin, or null if the node passed all filters.
 *
 * scores: [raw, normalised, weighted] by plugin.
 * total: the sum of the weighted scores.
 */
export interface NodeVerdict {
  node: string;
  refused: Readonly<Record<string, readonly string[]>> | null;
  scores: Readonly<Record<string, readonly [number, number, number]>>;
  total: number;
}

/**
 * A command that did not have its original effect. number: its position in the original run, from 1.
 *
 * code: `rejected` by the simulation; a write that `failed` or is `unconfirmed` although it succeeded originally; a write
 * that failed and whose original result is unknown (`failed-unrecorded`); or one that `succeeded` only this time.
 */
export interface NotReappliedModel {
  at_us: number;
  code: 'rejected' | 'failed' | 'failed-unrecorded' | 'unconfirmed' | 'succeeded';
  command: string;
  number: number;
  sentence: string;
}

/**
 * at_us: the moment, or null for the whole run. text: at most 300 characters; "" deletes the note.
 *
 * replaces: the text that the caller last read there, or "" for a new note.
 */
export interface NoteChange {
  at_us?: number | null;
  replaces?: string;
  text: string;
}

/** The note on the run, and then those on its moments in order of time. */
export interface NoteList {
  notes: readonly RunNote[];
}

/** then: the given object in Kubernetes API form. now: its current version, or null if it was deleted. */
export interface ObjectDocuments {
  now: Readonly<Record<string, unknown>> | null;
  then: Readonly<Record<string, unknown>>;
}

/** seed: the one to watch. Without it, the sides that have expired or were deleted are rebuilt. */
export interface OneSeed {
  seed?: number | null;
}

/** retry: play the lesson again if it failed. The body is optional. */
export interface OpenLesson {
  retry?: boolean;
}

/** run: the branch. at_us: when it diverges. */
export interface OpenedAlternative {
  at_us: number;
  run: string;
}

/** The new run, and how it was opened. */
export interface OpenedRun {
  core_version: string;
  created_at: string;
  current_version: string;
  cursor_us: number | null;
  digest: string;
  error: string;
  head_seq: number;
  identical: boolean | null;
  name: string;
  not_reapplied: readonly NotReappliedModel[];
  now_us: number;
  omitted_secrets: readonly string[];
  origin: string;
  origin_code: string;
  outdated?: boolean;
  owner: string;
  pace_changes: number;
  parent: string;
  playing: boolean;
  reached_us: number;
  rebuilding: Rebuilding | null;
  recorded: boolean;
  removed_fields: readonly string[];
  replay_warnings: number;
  resumes_on_demand?: boolean;
  run: string;
  scenario: string;
  seed: number;
  sentence: string;
  speed: number;
  state: 'live' | 'stored' | 'failed';
  true_speed: number;
  truncated_objects: readonly string[];
  viewers: number;
  violations: number;
  waiting: string;
  warnings: readonly string[];
}

/** Both sides with one seed. */
export interface OpenedSeed {
  actions: readonly (readonly RepeatedAction[])[];
  gaps: readonly (readonly (readonly number[])[])[];
  has_pods: boolean;
  parts_us: number;
  periods: readonly (readonly (readonly number[])[])[];
  runs: readonly string[];
  shown: readonly string[];
  shows_original: boolean;
}

/** A run that is paused at `until_us`. The measured part begins at `from_us`, and is best watched at `speed`. */
export interface OpenedTrial {
  from_us: number;
  run: string;
  speed: number;
  until_us: number;
}

/**
 * The progress of an import: `opened` of its `runs` are complete.
 *
 * run: the latest imported run, or "" if there is none yet. The replay report fields describe this run.
 * sentence: whether the replay was identical, or why the import failed.
 * left_out: for a database, why a run with this ID, its `results` or its `class` could not be copied.
 * students: for a database, how many its classes have, or null if no class was imported.
 * reports: the replay report of every imported run, by its new ID.
 * cluster: for a cluster dump, what was imported, skipped and assumed.
 */
export interface OpeningAnswer {
  cluster?: ClusterRun | null;
  cursor_us: number | null;
  identical: boolean | null;
  left_out: Readonly<Record<string, string>>;
  not_reapplied: readonly NotReappliedModel[];
  omitted_secrets: readonly string[];
  opened: number;
  opening: string;
  reached_ppm: number;
  recorded: boolean;
  removed_fields: readonly string[];
  reports: Readonly<Record<string, ReplayReportModel>>;
  run: string;
  runs: number;
  sentence: string;
  state: 'running' | 'done' | 'stopped' | 'failed';
  students: number | null;
  truncated_objects: readonly string[];
  warnings: readonly string[];
}

/**
 * A client operation. index: its ID, which is the log entry of its invocation.
 *
 * key: the first key, if it accesses several.
 * returned: the log entry of its completion; null if it is in progress or its outcome is unknown.
 */
export interface OperationModel {
  f: 'read' | 'write' | 'cas' | 'delete' | 'append' | 'range' | 'txn';
  index: number;
  invoked: number;
  invoked_us: number;
  key: string;
  outcome: 'ok' | 'fail' | 'info';
  result: unknown;
  returned: number | null;
  returned_us: number | null;
  session: string;
  value: unknown;
}

/**
 * The operations from from_seq to to_seq, and whether they are linearizable.
 *
 * The initial state is treated as unknown unless from_seq is 0.
 * order: operation indices in a linearization order, or the longest valid prefix if there is none.
 * key, stuck, minimal: for a violation, the key, the operation that cannot be linearized, and a small set of
 * operations that is invalid on its own.
 * consistency: the model that was checked. The verdict is unknown if the search budget ran out, or if there are
 * operations but none succeeded.
 * next: `from_seq` of the next page if to_seq is less than requested, otherwise null.
 */
export interface Operations {
  consistency: 'linearizable';
  from_seq: number;
  key: string | null;
  minimal: readonly number[];
  next: number | null;
  operations: readonly OperationModel[];
  order: readonly number[];
  stuck: number | null;
  to_seq: number;
  verdict: 'valid' | 'invalid' | 'unknown';
}

/**
 * until: play until a time (`42.5s`) or a condition (`leader-elected`, `leader=s3`, `waited=2s`, `broken`).
 *
 * wait: respond once `step` or `until` has been reached or cancelled. After the API timeout, the status is 504.
 */
export interface PaceWish {
  playing?: boolean | null;
  speed?: number | null;
  step?: 'entry' | 'message' | 'landmark' | null;
  until?: string | null;
  wait?: boolean;
}

/** The state of one of the algorithm's steps. `code` selects the message `follow-note-CODE`, or is "". */
export interface PhaseModel {
  code: string;
  done: boolean;
  fields: Readonly<Record<string, unknown>>;
}

/** A pod that is replaced on another node. preempted: it had to make room for a pod of higher priority. */
export interface PodMove {
  node: string;
  pod: string;
  preempted: boolean;
  to: string;
  workload: string;
}

/** A pod that does not end up running elsewhere. budgets: the PodDisruptionBudgets that block its eviction. */
export interface PodProblem {
  budgets: readonly string[];
  node: string;
  pod: string;
  reason: string;
  workload: string;
}

/**
 * virtual_per_s, wall_per_s: commands committed per virtual second and per real second.
 *
 * tasks_per_s: tasks completed per virtual second.
 */
export interface Point {
  compute: number;
  decided: number;
  storage: number;
  tasks: number;
  tasks_per_s: number;
  virtual_per_s: number;
  virtual_s: number;
  wall_per_s: number;
  wall_s: number;
}

/** chosen: the indexes of the chosen options, counted from 0. */
export interface PracticeAnswer {
  chosen: readonly number[];
  kind: 'election' | 'safe-entries' | 'proposal' | 'proposed-value';
  seed: number;
}

/** One possible answer. */
export interface PracticeChoice {
  correct: boolean;
  text: string;
}

/**
 * multiple: any number of the choices may be correct, instead of exactly one.
 *
 * opening: the commands to submit first when playing the situation.
 */
export interface PracticeQuestion {
  choices: readonly PracticeChoice[];
  explanation: readonly string[];
  multiple: boolean;
  opening: readonly (Readonly<Record<string, unknown>>)[];
  situation: PracticeSituation;
  text: string;
}

/** A student's answers to one kind of practice question. */
export interface PracticeResult {
  answered: number;
  correct: number;
}

/** A scenario that starts in the question's state. */
export interface PracticeSituation {
  extends: string;
  initial: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  replicas: number;
}

export interface Preview {
  objects: readonly PreviewedObject[];
}

/** The effect that applying one object of a manifest would have. sentence: why it would be rejected. */
export interface PreviewedObject {
  after: Readonly<Record<string, unknown>> | null;
  before: Readonly<Record<string, unknown>> | null;
  did: 'created' | 'configured' | 'unchanged' | 'refused';
  object: string;
  sentence: string;
}

/** notes: on the run and its moments. speaker_notes: the slides that have any. secrets: those with values. */
export interface PrivateContent {
  notes: number;
  secrets: readonly string[];
  speaker_notes: number;
}

export interface ProfileList {
  profiles: readonly ProfileModel[];
}

/** document: a KubeSchedulerConfiguration. */
export interface ProfileModel {
  about: string;
  document: Readonly<Record<string, unknown>>;
  name: string;
}

/** run: a student's sandbox, or "" to return to the lecturer's run. */
export interface Projection {
  run: string;
}

/**
 * lesson, step: "" and 0 for a poll about a live run. counts: how many students chose each of the answers.
 *
 * right: the index of the correct answer, or null if the run has not shown it.
 */
export interface QuestionRow {
  answers: readonly (Readonly<Record<string, string>>)[];
  counts: readonly number[];
  lesson: string;
  question: string;
  right: number | null;
  say: Readonly<Record<string, string>>;
  step: number;
  wrong: number;
}

/** The progress of rebuilding a run. It resumes when at_us equals reached_us. */
export interface Rebuilding {
  at_us: number;
  reached_us: number;
}

/** text: with the recorded names. meaning: as it is repeated. command: null if it has several. */
export interface RecordedAction {
  at_us: number;
  command: Readonly<Record<string, unknown>> | null;
  meaning: string;
  number: number;
  text: string;
}

export interface RefusedBody {
  code: string;
  fields: Readonly<Record<string, unknown>>;
  sentence: string;
}

/** The command was rejected and changed nothing. */
export interface RefusedModel {
  refused: RefusedBody;
}

/**
 * A tested change. See `RunComparison` for the other fields.
 *
 * subject: the problem that it addresses and is judged on, or "" if that is the list's.
 * means, texts: its `figure` up to `until_us`, without and with the change.
 * is_own: it is one of the request's `changes`, and not a suggestion.
 */
export interface Remedy {
  change: RunChange;
  done: number;
  effects: string;
  error: string;
  fate: 'gone' | 'shorter' | 'same' | 'longer' | 'new' | 'unclear' | 'absent' | 'too-early' | null;
  figure: string;
  is_own: boolean;
  label: string;
  means: readonly (number | null)[];
  price: string;
  seeds: number;
  sentence: string;
  subject: string;
  texts: readonly string[];
  title: string;
  until_us: number;
  verdict: 'better' | 'worse' | 'mixed' | 'unclear' | 'not-exercised' | null;
}

/**
 * subject: "" until the rows are known. mean, text: the `figure` without a change. summary: set if no change helps.
 *
 * tried: the request's changes, without Secret values. note: set if a replay may differ from the recorded run.
 */
export interface RemedyList {
  episodes: readonly EpisodeChoice[];
  error: string;
  figure: string;
  id: string;
  mean: number | null;
  note?: string;
  rows: readonly Remedy[];
  state: 'running' | 'done' | 'stopped' | 'failed';
  subject: string;
  summary: string;
  text: string;
  tried: readonly RunChange[];
  until_us: number;
}

/**
 * values: the run's short settings. profiles: the names that the setting `scheduler` accepts.
 *
 * tested: on this run or, for a talk, on its source. The best is first.
 */
export interface RepeatOptions {
  actions: readonly RecordedAction[];
  profiles: readonly string[];
  suggestions: readonly SuggestedChange[];
  tested: readonly TestedChange[];
  until_us: number;
  values: Readonly<Record<string, string>>;
}

/** names: what had its roles on this side. problem: why it was not repeated in full. */
export interface RepeatedAction {
  at_us: number;
  meaning: string;
  names: readonly string[];
  number: number;
  problem: string;
  status: 'repeated' | 'partial' | 'skipped' | 'unneeded';
}

/**
 * identical: whether the log matches that of the file or original run; null if unknown. sentence: a summary.
 *
 * recorded: the run shows the recording in its file. Nothing was replayed, so `identical` is null.
 * cursor_us: the time to show first, if the file names one.
 * omitted_secrets: Secrets without values, as `namespace/name`.
 * truncated_objects: objects of which an earlier release recorded only a part.
 * removed_fields: values that were accepted originally but cannot be stored now, as `Kind name: path`.
 * warnings: the four lists as messages, after one for a branch with a different past, or for a file that could not
 * hold its recording.
 */
export interface ReplayReportModel {
  cursor_us: number | null;
  identical: boolean | null;
  not_reapplied: readonly NotReappliedModel[];
  omitted_secrets: readonly string[];
  recorded: boolean;
  removed_fields: readonly string[];
  sentence: string;
  truncated_objects: readonly string[];
  warnings: readonly string[];
}

/** What one replica has of a forged slot, or of a key that was read. write: like "x=1", or "" for another entry. */
export interface ReplicaValue {
  is_wrong: boolean;
  node: string;
  write: string;
}

/**
 * A command, or a fault that no user requested.
 *
 * code: the command's type or the event's tag.
 * command: its position among the run's commands, from 1. None for a fault of the nemesis or the scenario.
 * message, arguments: the message that describes it.
 * key: identifies its incident, also with another seed or design. Like actions on nodes at one time share it.
 */
export interface ReportAction {
  arguments: Readonly<Record<string, unknown>>;
  at_us: number;
  code: string;
  command: number | null;
  key: string;
  message: string;
  seq: number;
  text: string;
}

/**
 * The times count from the first leader on, or from an earlier outage.
 *
 * unserved_requests: those that failed or are still waiting.
 * is_down, is_failing: at the end, an outage or a burst of failed requests is ongoing.
 * stuck_workloads: at the end, those with a pod that cannot run or an unfinished rollout.
 */
export interface ReportAvailability {
  answered_operations: number;
  downtime_us: number;
  failed_requests: number;
  is_down: boolean;
  is_failing: boolean;
  leaderless_us: number;
  outages: number;
  stuck_workloads: number;
  successful_requests: number;
  unanswered_operations: number;
  unserved_requests: number;
  uptime_ppm: number | null;
}

export interface ReportConsistency {
  overwritten_writes: number;
  stale_reads: number;
  violated_checks: number;
}

/** What an episode cost. Each failure counts in one episode, but the downtimes of episodes can overlap. */
export interface ReportCost {
  accepted_forgeries: number;
  downtime_us: number;
  failed_requests: number;
  failed_tasks: number;
  overwritten_writes: number;
  rerun_tasks: number;
  stale_reads: number;
  unanswered_api_requests: number;
  unanswered_operations: number;
}

/**
 * A period in which something went wrong or was waiting.
 *
 * kind, reason: what and how, as the messages `episode-KIND` and `episode-reason-REASON`, with `details` as arguments.
 * affected: nodes and clients by name, and Kubernetes objects as `Kind/namespace/name`.
 * seq, end_seq: the entries at which it and its end became known. These can be later than `from_us` and `to_us`.
 * to_us: None while it is ongoing.
 * cause: the action that began it, or None if the entries do not establish one.
 * sustained_by: the actions that keep it going, or that did so last. It is empty if `cause` alone explains it, and
 *     lacks `cause` once that fault is repaired. Without a cause, these are the faults that were active.
 * is_recovering: no fault keeps it going any longer, so `sustained_by` describes the past.
 * down_since_us: set while it is an outage.
 * origins: the cause of its incident as the user did it, then the other faults that contributed. It is empty if
 *     nothing explains it.
 */
export interface ReportEpisode {
  affected: readonly string[];
  cause: ReportAction | null;
  cost: ReportCost;
  details: Readonly<Record<string, unknown>>;
  down_since_us: number | null;
  end_seq: number | null;
  from_us: number;
  is_recovering: boolean;
  kind: string;
  number: number;
  ongoing: boolean;
  origins: readonly ReportAction[];
  reason: string;
  seq: number;
  severity: 'outage' | 'error' | 'warning';
  sustained_by: readonly ReportAction[];
  text: string;
  to_us: number | null;
}

/** may_fail: `Health.may_fail` at the end. leader_changes: the leaders that could commit, after the first. */
export interface ReportFaultTolerance {
  failed_tasks: number;
  leader_changes: number;
  leaders_killed: number;
  may_fail: number | null;
  rerun_tasks: number;
}

/** The seven properties. */
export interface ReportFigures {
  availability: ReportAvailability;
  consistency: ReportConsistency;
  fault_tolerance: ReportFaultTolerance;
  load_balance: ReportLoadBalance;
  performance: ReportPerformance;
  scalability: ReportScalability;
  security: ReportSecurity;
}

/**
 * The episodes that have one cause. seq, at_us: those of the cause, or else of the first episode.
 *
 * cause: None if nothing explains them. contributing: the other faults without which it would have done less harm.
 * effects: the numbers of its episodes, grouped by like effect, the worst first.
 * cost: the failures of its `Cost`, each of which counts in one incident.
 * repair: ends its fault, while that is active.
 * key: that of its cause, or else the object that it is about.
 */
export interface ReportIncident {
  at_us: number;
  cause: ReportAction | null;
  contributing: readonly ReportAction[];
  cost: Readonly<Record<string, number>>;
  effects: readonly (readonly number[])[];
  key: string;
  repair: ReportRepair | null;
  seq: number;
  text: string;
}

/**
 * The running pods of the running compute nodes at the end. jain_milli: Jain's fairness index.
 *
 * nodes_used: the most compute nodes that ran a pod at the same time.
 */
export interface ReportLoadBalance {
  fewest_pods: number | null;
  jain_milli: number | null;
  most_pods: number | null;
  nodes_used: number;
}

/**
 * What became of a write, a read or a Job that the user submitted with the command at entry `seq`.
 *
 * client: the client node that waits for it, or "".
 * told: what that client believes. response: the same in more detail, as the message `outcome-response`.
 * times: how often it took effect, or how often a task of the Job ran to completion.
 * settled: nothing about it can change any more.
 * verdict, reason: the messages `outcome-VERDICT` and `outcome-reason-REASON`.
 * subject, details: their arguments. The first names the write, read or tasks.
 * changed_seq, changed_us: the entry at which it last changed. moment_seq: the entry that best explains it.
 */
export interface ReportOutcome {
  at_us: number;
  changed_seq: number;
  changed_us: number;
  client: string;
  details: Readonly<Record<string, unknown>>;
  kind: 'write' | 'read' | 'task';
  moment_seq: number;
  reason: string;
  response: string;
  seen: string;
  sentence: string;
  seq: number;
  settled: boolean;
  subject: Readonly<Record<string, unknown>>;
  times: number;
  told: 'ok' | 'rejected' | 'timed-out' | 'waiting';
  verdict: string;
}

/**
 * Latencies cover answered operations and successful requests. Percentiles are within 1%.
 *
 * job_us: the time of the slowest Job that exists or is requested at the end, from its submission. An unfinished Job
 *     counts until the end.
 */
export interface ReportPerformance {
  finished_tasks: number;
  job_us: number | null;
  operation_mean_us: number | null;
  operation_p99_us: number | null;
  request_mean_us: number | null;
  request_p99_us: number | null;
  unfinished_jobs: number;
}

/** Commands to apply together. name: selects the message `episode-repair-NAME`. */
export interface ReportRepair {
  commands: readonly (Readonly<Record<string, unknown>>)[];
  name: string;
}

/** The cluster's size at the end, and its work. commits: log entries. */
export interface ReportScalability {
  commits: number;
  compute_nodes: number;
  messages: number;
  replicas: number;
}

/** authentication: whether it is on at the end. */
export interface ReportSecurity {
  accepted_forgeries: number;
  authentication: boolean;
  rejected_messages: number;
}

/** ticks: [value, text]. The axis spans from the first to the last. log: its scale is logarithmic. */
export interface ResultAxis {
  label: string;
  log?: boolean;
  ticks: readonly (readonly [number, string])[];
}

/** joined: lines join the points of each series. */
export interface ResultChart {
  joined: boolean;
  kind: 'cdf' | 'curve';
  series: readonly ResultSeries[];
  x: ResultAxis;
  y: ResultAxis;
}

/** row: an index into `rows`, or null for an invalid combination. region: "" for the row as a whole. */
export interface ResultLine {
  cells: readonly string[];
  region: string;
  row: number | null;
}

/**
 * y: null for a gap. low, high: the 95% confidence interval, if it is known.
 *
 * seed: the trial at this point of a distribution.
 */
export interface ResultPoint {
  high: number | null;
  low: number | null;
  row: number;
  seed?: number | null;
  x: number;
  y: number | null;
}

export interface ResultSeries {
  name: string;
  points: readonly ResultPoint[];
}

export interface ResultTable {
  columns: readonly string[];
  lines: readonly ResultLine[];
}

/**
 * number: counts the server's classes from 1. address: the server's URL for students, or "" if it is unknown.
 *
 * join_path: the path of the join link.
 * questions: those that students have answered, starting with the one that most of them got wrong.
 */
export interface Roster {
  address: string;
  join_path: string;
  number: number;
  questions: readonly QuestionRow[];
  students: readonly StudentRow[];
}

/**
 * One condition of a rule.
 *
 * source: the paper and section.
 * holds: its outcome, or None if it computes a value or was not evaluated.
 * values: what the node compared, or None if it was not evaluated.
 */
export interface RuleLineModel {
  holds: boolean | null;
  line: number;
  source: string;
  values: Readonly<Record<string, unknown>> | null;
}

/**
 * Actions are given by their numbers.
 *
 * edit: new values for the fields of an action's command; null removes a field. pin: keep the recorded names.
 * restart: the kills whose nodes are restarted 15 s later.
 * out_of_service: the kills whose compute nodes get the out-of-service taint 15 s later.
 * transfer: a transfer of the leadership to add, at most 60 s after the end of the run.
 */
export interface RunChange {
  edit?: Readonly<Record<string, unknown>>;
  out_of_service?: readonly number[];
  pin?: readonly number[];
  remove?: readonly number[];
  restart?: readonly number[];
  settings?: Readonly<Record<string, unknown>>;
  transfer?: AddedTransfer | null;
}

/**
 * verdict: on the second run; null without enough seeds. notes: what qualifies it. rest: the other properties.
 *
 * figures: over the `done` seeds, or for the two runs themselves if there are none.
 * change: set if the second run repeats `source` up to `source_until_us`. episode: the one that was asked about.
 * label: the verdict in a few words. fate: what became of the subject. effects: the rest of `sentence`.
 * price: what the design adds. main_figure: the name of the figure that it is about.
 * looks_alike: the stages have the same machines and cannot show that figure, so a chart tells more.
 * has_runs, has_source: these runs are still stored. is_pending: the subject could still end in one of them.
 */
export interface RunComparison {
  actions: readonly (readonly RepeatedAction[])[];
  change: RunChange | null;
  done: number;
  effects: string;
  episode: number | null;
  error: string;
  fate: 'gone' | 'shorter' | 'same' | 'longer' | 'new' | 'unclear' | 'absent' | 'too-early' | null;
  figures: readonly ComparedFigure[];
  gaps: readonly (readonly (readonly number[])[])[];
  has_pods: boolean;
  has_runs: boolean;
  has_source: boolean;
  inputs: readonly DifferingInput[];
  is_pending: boolean;
  label: string;
  looks_alike: boolean;
  main_figure: string;
  names: readonly string[];
  notes: readonly string[];
  omitted_inputs: number;
  parts_us: number;
  periods: readonly (readonly (readonly number[])[])[];
  price: string;
  rest: string;
  seeds: number;
  sentence: string;
  shown: readonly string[];
  shows_original: boolean;
  simulation_version: number;
  source: string;
  source_until_us: number;
  state: 'none' | 'running' | 'done' | 'stopped' | 'failed';
  until_us: number;
  verdict: 'better' | 'worse' | 'mixed' | 'unclear' | 'not-exercised' | null;
}

/** exact: false if the run's scenario has further differences, which the short settings cannot express. */
export interface RunDesign {
  exact: boolean;
  scenario: string;
  settings: Readonly<Record<string, string>>;
}

/**
 * default: the run that `/` shows. unread: the runs that a search has not read in full. Repeat it to continue.
 *
 * notes: name the words of a search that were not understood, and other limits of its result.
 */
export interface RunList {
  conditions?: readonly SearchCondition[];
  default: string;
  notes?: readonly string[];
  runs: readonly ListedRun[];
  unread?: number;
}

/**
 * A run. true_speed: recent virtual seconds per real second. digest: the digest of entries 0 to head_seq.
 *
 * pace_changes: how many times it was paused, resumed or set to another speed since the server started.
 * waiting: why it is blocked on a database write, or "".
 * parent: the run that it continues from, possibly on another server, or "". name: a user-defined name, or "".
 * origin: what created it, such as a what-if run, a comparison or a counterexample; "" if a user chose a scenario.
 * origin_code: the kind of `origin`, such as "demo", "lesson" or "branch", or "".
 * core_version: the simulation version that began the run. current_version: the one that executed it last.
 * owner: the ID of the student whose sandbox it is, or "". A stored copy of the lecturer's may have "lecturer".
 * replay_warnings: how many commands and objects did not carry over into this run; see `GET /runs/{run}/replay`.
 * resumes_on_demand: it is stored as its file recorded it, and is replayed when it is played or sent a command.
 * outdated: an upgrade has made it read-only, because the new simulation version replays it differently.
 */
export interface RunMeta {
  core_version: string;
  created_at: string;
  current_version: string;
  digest: string;
  error: string;
  head_seq: number;
  name: string;
  now_us: number;
  origin: string;
  origin_code: string;
  outdated?: boolean;
  owner: string;
  pace_changes: number;
  parent: string;
  playing: boolean;
  reached_us: number;
  rebuilding: Rebuilding | null;
  replay_warnings: number;
  resumes_on_demand?: boolean;
  run: string;
  scenario: string;
  seed: number;
  speed: number;
  state: 'live' | 'stored' | 'failed';
  true_speed: number;
  viewers: number;
  violations: number;
  waiting: string;
}

/** name: shown in the list of runs. "" removes the name. */
export interface RunName {
  name: string;
}

/** at_us: its moment, or null for the note on the whole run. */
export interface RunNote {
  at_us: number | null;
  text: string;
}

/** runs: the IDs of the run without the change, and of the run with it. */
export interface RunPair {
  runs: readonly string[];
}

/** scenario_yaml: the run's scenario, for starting again, or "" if it has no given state or question. */
export interface RunQuestions {
  questions: readonly PracticeQuestion[];
  scenario_yaml: string;
}

/**
 * What happened in a run. omitted: the lines past the first 300 of their kind. violations: the violated checks.
 *
 * complete: false if a long log has been read only in part. Repeat the request to continue.
 * partial: the figures and episodes are incomplete, because of retention or an internal error.
 * omitted_episodes: those past the first 300 of their kind. version: that of the rules which computed the report.
 * suggested_loads: for each Service with a selector, a `rate` and `work_ms` that its pods can bear.
 */
export interface RunSummary {
  complete: boolean;
  downtime_us: number;
  episodes: readonly ReportEpisode[];
  figures: ReportFigures;
  from_us: number;
  headline: string;
  incidents: readonly ReportIncident[];
  leaders: readonly string[];
  lines: readonly SummaryLine[];
  omitted: number;
  omitted_episodes: number;
  outages: readonly SummaryLine[];
  outcomes: readonly ReportOutcome[];
  partial: boolean;
  services: Readonly<Record<string, ServiceSummary>>;
  suggested_loads: Readonly<Record<string, Readonly<Record<string, number>>>>;
  to_us: number;
  version: number;
  violations: readonly string[];
}

/**
 * talk: null if there is none. trimmed: it is stored with a run that has lost its events, and awaits a rebuild.
 *
 * recording: the run that holds the talk and its events, from the time start_us on.
 * continued_in: a run that has these events and later ones, which steps may be moved to. It is sent with the notes.
 */
export interface RunTalk {
  continued_in?: string;
  recording?: string;
  revision: number;
  start_us?: number;
  talk: Talk | null;
  trimmed?: boolean;
}

/** file: the text of a `.synod` file, at most 200 MB. */
export interface RunText {
  file: string;
}

export interface RunVerdict {
  assumption: string;
  budget: number;
  check: string;
  code: string;
  fields: Readonly<Record<string, unknown>>;
  proof: readonly number[];
  sentence: string;
  seq: number;
  verdict: 'valid' | 'invalid' | 'stalled' | 'unknown';
}

/**
 * revision: the one that was edited. talk: a `Talk`, or null to delete it. A step needs only at_us and caption.
 *
 * Its images need not include those of the stored talk. Those that no step shows are deleted.
 * continued_in: the run with the events after the recording's end, such as a branch. By default, the talk's source.
 */
export interface SaveTalk {
  continued_in?: string;
  revision: number;
  talk: Readonly<Record<string, unknown>> | null;
}

/** points: the measurements so far. complete: whether all points have been measured. */
export interface Scalability {
  complete: boolean;
  measured_at: string;
  measuring: boolean;
  points: readonly Point[];
}

/**
 * compute: the number of machines that run tasks.
 *
 * protocols: the supported protocols, default first. Select another one with `name:protocol`.
 */
export interface ScenarioModel {
  about: string;
  compute: number;
  machines: number;
  name: string;
  protocols: readonly string[];
}

export interface Scenarios {
  scenarios: readonly ScenarioModel[];
}

/**
 * used: the number of commands. at_us: the time since the player's turn began. state: void if the rules were broken.
 *
 * recorded_version, scored_version: the simulation versions that the attempt was made and scored with.
 */
export interface ScoreModel {
  at_us: number;
  figure: number;
  recorded_version: string;
  scored_version: string;
  sentence: string;
  state: 'playing' | 'won' | 'missed' | 'void';
  used: number;
}

/** A part of a search, as it was understood. without: a search for all other parts. */
export interface SearchCondition {
  text: string;
  without: string;
}

/** workers: the default number of processes for a search. workers_max: the maximum. */
export interface SearchList {
  searches: readonly SearchModel[];
  workers: number;
  workers_max: number;
}

/** What a search has found in a run. seq: its entry, or null for a note. */
export interface SearchMatch {
  at_us: number | null;
  seq: number | null;
  text: string;
}

/**
 * A search.
 *
 * incomplete: the number of seeds without a violation that were not checked completely.
 * virtual_h: virtual hours simulated.
 * left_s: estimated seconds remaining.
 */
export interface SearchModel {
  created_at: string;
  error: string;
  findings: readonly FindingRow[];
  first_incomplete: IncompleteSeedModel | null;
  first_seed: number;
  incomplete: number;
  left_s: number;
  scenario: string;
  search: string;
  seeds: number;
  seeds_done: number;
  seeds_per_s: number;
  state: 'running' | 'done' | 'stopped' | 'failed';
  switch: string;
  until_found: boolean;
  violations: number;
  virtual_h: number;
}

/**
 * seeds: compare at least seeds 1 to this, by default 20.
 *
 * add_seeds: use up to four times as many while the evidence is one-sided. Without `seeds`, also stop after seven
 * that are conclusive.
 */
export interface SeedCount {
  add_seeds?: boolean;
  seeds?: number | null;
}

/** An object as it appears in the cluster state at some moment. */
export interface SeenObject {
  fields: Readonly<Record<string, unknown>>;
  key: string;
  kind: string;
}

/** The command at entry `seq`. sent_at: ISO 8601, UTC. student_name: only for those who may read a class's results. */
export interface SentCommand {
  at_us: number;
  sender: 'operator' | 'student' | 'guest' | 'kubernetes';
  sent_at: string;
  seq: number;
  student_name: string | null;
}

/** The first 1,000. Commands whose sending was not recorded, such as those of a file or a script, are not listed. */
export interface SentCommands {
  commands: readonly SentCommand[];
}

/**
 * Metrics over time. Point `i` begins at `from_us + i * step_us`, and the last one ends at `to_us`.
 *
 * end_us: the end of the run. charts: those that fit the run.
 * complete: false if a long log has been read only in part. Repeat the request to continue.
 */
export interface Series {
  charts: readonly SeriesChart[];
  complete: boolean;
  end_us: number;
  from_us: number;
  marks: readonly SeriesMark[];
  metrics: Readonly<Record<string, SeriesCurve>>;
  omitted_marks: number;
  spans: readonly SeriesSpan[];
  step_us: number;
  to_us: number;
}

/** Metrics that belong on one axis. scope: a Service, or "". */
export interface SeriesChart {
  metrics: readonly string[];
  name: string;
  scope: string;
}

/**
 * A metric's value at each point, or None where nothing was measured.
 *
 * total: over the whole range. For a rate, it is the count.
 */
export interface SeriesCurve {
  total: number | null;
  unit: 'rate' | 'ms' | 'count' | 'percent' | 'ratio' | 'cores';
  values: readonly (number | null)[];
}

/** An action or a fault, which `message` describes, or a new leader, which is the argument `node`. */
export interface SeriesMark {
  arguments: Readonly<Record<string, unknown>>;
  at_us: number;
  is_fault: boolean;
  kind: 'action' | 'leader';
  message: string;
  seq: number;
}

/** An outage, or a period with a lasting fault. */
export interface SeriesSpan {
  from_us: number;
  kind: 'outage' | 'fault';
  to_us: number;
}

/**
 * fingerprint: a hash that only a process on the server's computer can match with a database.
 *
 * file: the path of a SQLite database for the drive role, and otherwise "".
 */
export interface ServedDatabase {
  file: string;
  fingerprint: string;
}

/**
 * The requests to a Service, counted once a second. reasons: of the failures. Latencies cover the successes.
 *
 * doubts: by name, what Synod cannot know about the manifests that received them.
 */
export interface ServiceSummary {
  assumptions: string;
  doubts: Readonly<Record<string, string>>;
  failed: number;
  mean_ms: number | null;
  ok: number;
  p99_ms: number | null;
  reasons: Readonly<Record<string, number>>;
  retried: number;
  sent: number;
}

/**
 * name, created_at: "" for a side of a comparison that has expired, and that the comparison's link rebuilds.
 *
 * is_default: it is the shared cluster.
 */
export interface ShownRun {
  created_at: string;
  is_default: boolean;
  name: string;
  run: string;
}

export interface ShownRunList {
  runs: readonly ShownRun[];
}

/**
 * first: the run's first differing entry. The other metrics cover the time since then.
 *
 * answered, lost: client operations with and without a response. leaderless_us: how long no node could commit.
 */
export interface Side {
  answered: number;
  first: string;
  leaderless_us: number;
  lost: number;
  messages: number;
  run: string;
}

/**
 * The results for one profile. at_us: the virtual time reached. series: the samples.
 *
 * figures: the metrics of `balance`, plus `mean_...` averages over the samples.
 * placement: the node to which each pod was last assigned.
 * refused: the command that was rejected, or null.
 */
export interface SideModel {
  at_us: number;
  entries: number;
  figures: Readonly<Record<string, number>>;
  nodes: readonly NodeBalance[];
  placement: Readonly<Record<string, string>>;
  profile: string;
  refused: Readonly<Record<string, unknown>> | null;
  series: readonly (Readonly<Record<string, number>>)[];
}

/** A side without its series, nodes and placement. */
export interface SideRow {
  at_us: number;
  entries: number;
  figures: Readonly<Record<string, number>>;
  profile: string;
  refused: Readonly<Record<string, unknown>> | null;
}

/** view: entities by kind and ID. operations: the clients' latest entries. leaders: (from_us, node, round). */
export interface SideState {
  leaders: readonly (readonly [number, string, number])[];
  operations: readonly (readonly unknown[])[];
  slot?: number;
  values?: readonly ReplicaValue[];
  view: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, unknown>>>>>>;
}

export interface SideWish {
  side?: number;
}

/** value: null if the trial did not finish. */
export interface SlowestTrial {
  seed: number;
  value: number | null;
}

/** A function's source text. Its ID is `file:line`. */
export interface SourceModel {
  id: string;
  name: string;
  planted: boolean;
  text: string;
}

/** ballot: (round, proposer), or Raft's (term, leader). chosen: its replica knows that it is committed. */
export interface StateEntry {
  ballot: readonly [number, string];
  chosen: boolean;
  value: string;
}

/** A broken rule. cells: (node, a log index or the name of a field) for the parts that break it together. */
export interface StateProblem {
  cells: readonly (readonly [string, number | string])[];
  rule: string;
  sentence: string;
}

/** Whether the protocol can reach the state. history: the steps that lead to a possible one. */
export interface StateReachability {
  history: readonly string[];
  sentence: string;
  verdict: 'possible' | 'impossible' | 'unknown';
}

/** initial: as in a scenario file. problem: why the text cannot be read, or "". */
export interface StateReading {
  initial: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  problem: string;
}

/**
 * promised: (round, proposer), or Raft's (term, vote). log: index -> entry.
 *
 * learned: slot -> a value that it knows to be chosen, but has not accepted.
 */
export interface StateReplica {
  down: boolean;
  leader: boolean;
  learned: Readonly<Record<string, string>>;
  log: Readonly<Record<string, StateEntry>>;
  promised: readonly [number, string];
}

/**
 * problems: the broken rules.
 *
 * replicas: the state, with the omitted values filled in.
 * reachability: null if there are problems.
 */
export interface StateReport {
  problems: readonly StateProblem[];
  reachability: StateReachability | null;
  replicas: Readonly<Record<string, StateReplica>>;
}

/** scenario: a built-in name. replicas, initial: as in a scenario file. */
export interface StateRequest {
  initial?: Readonly<Record<string, unknown>>;
  replicas?: number | null;
  scenario: string;
}

/** text: one replica on each line. first: the number of the first line's replica, unless that line names it. */
export interface StateText {
  first?: number;
  protocol: 'raft' | 'multipaxos' | 'singledecree';
  text: string;
}

/**
 * One chart of the run's series. scope: a Service, or "".
 *
 * span_us: the length of its range, which ends at the step's moment. 0 shows the run from its start.
 */
export interface StepChart {
  name: string;
  scope: string;
  span_us: number;
}

/** A copy of the result of a What if comparison. sentence: the verdict. remarks: what qualifies it. */
export interface StepComparison {
  chart?: ComparisonChart | null;
  conclusion?: string | Readonly<Record<string, string>>;
  figures: readonly StepFigure[];
  names: readonly (string | Readonly<Record<string, string>>)[];
  price?: string | Readonly<Record<string, string>>;
  remarks: string | Readonly<Record<string, string>>;
  seeds: number;
  sentence: string | Readonly<Record<string, string>>;
  sides?: StepSides | null;
  simulation_version: number;
  verdict?: string;
}

/**
 * The Messages diagram.
 *
 * span_us: the length of its range, which ends at the step's moment. 0 shows the latest write, election or task.
 */
export interface StepDiagram {
  span_us: number;
}

/** texts: the mean of each side. values: by side and seed. trend: of the second side. */
export interface StepFigure {
  label: string | Readonly<Record<string, string>>;
  remark: string | Readonly<Record<string, string>>;
  texts: readonly (string | Readonly<Record<string, string>>)[];
  trend: string | null;
  values: readonly (readonly (number | null)[])[];
}

/** The picture on a text slide. id: a key of the talk's images. description: for those who cannot see it. */
export interface StepImage {
  description: string | Readonly<Record<string, string>>;
  id: string;
}

export interface StepModel {
  at_us: number;
  command: Readonly<Record<string, unknown>>;
  sentence: string;
}

/** One run of each side at at_us, and the part of the stage that shows them. Both end at until_us. */
export interface StepSides {
  at_us: number;
  part: 'replicas' | 'log' | 'compute' | 'workloads';
  states: readonly SideState[];
  until_us: number;
}

/** parts: those of the stage to show, if not those of the emphasis. messages: message types. */
export interface StepSubject {
  messages?: readonly string[];
  parts?: readonly ('replicas' | 'log' | 'compute' | 'workloads')[];
  pod?: string;
  service?: string;
  slot?: number;
}

/** The terms that a step of a lesson defines, by language. */
export interface StepTerms {
  lesson: string;
  step: number;
  terms: Readonly<Record<string, readonly string[]>>;
}

/**
 * change: its name with the main action and the run's name, or "" if it is unknown.
 *
 * bytes: its stored size, of which other links may share a part.
 */
export interface StoredLink {
  bytes: number;
  change: string;
  runs: readonly string[];
  stored_at: string;
}

/** runs: one for each protocol, in a fixed order. faults: the number of faults injected into each. */
export interface StormModel {
  faults: number;
  runs: readonly string[];
}

/** answers: step of the lesson -> the option that counts as the calling student's answer. */
export interface StudentLessonStatus {
  answers: Readonly<Record<string, number>>;
  finished_lessons: readonly string[];
  name: string;
  projected: string;
  role: 'drive' | 'watch' | 'student';
  screen: string;
}

/** name: "" restores the default. */
export interface StudentName {
  name: string;
}

/**
 * online: a page of theirs is connected. run: the sandbox that they are viewing or last opened, or "".
 *
 * answers: question ID -> the chosen option. exercises: `LESSON:STEP` -> whether it is solved, if it was attempted.
 */
export interface StudentRow {
  answers: Readonly<Record<string, number>>;
  answers_correct: number;
  challenges: Readonly<Record<string, ChallengeResult>>;
  exercises: Readonly<Record<string, boolean>>;
  finished_lessons: readonly string[];
  jobs: readonly JobModel[];
  name: string;
  number: number;
  online: boolean;
  practice: Readonly<Record<string, PracticeResult>>;
  run: string;
  student: string;
}

/** text: completes the question "What if". */
export interface SuggestedChange {
  change: RunChange;
  text: string;
}

/** A change that would make the pod schedulable. */
export interface Suggestion {
  code: string;
  fields: Readonly<Record<string, unknown>>;
  sentence: string;
}

/**
 * Something that happened at entry `seq`. code: the command, event, cause or total.
 *
 * episode: the number of the episode that it describes.
 * Only an outage has the last four fields. trigger_seq: the action or fault at the instant when it began.
 */
export interface SummaryLine {
  at_us: number;
  cause?: string | null;
  code: string;
  episode?: number | null;
  kind: 'action' | 'fault' | 'leader' | 'outage' | 'requests' | 'tasks' | 'episode' | 'violation' | 'unknown';
  length_us?: number | null;
  node: string;
  ongoing?: boolean | null;
  seq: number;
  text: string;
  trigger_seq?: number | null;
}

export interface SwitchList {
  switches: readonly SwitchRow[];
}

/** A bug that can be planted. caught_by: the checks that can detect it. trace: it has a built-in counterexample. */
export interface SwitchRow {
  caught_by: readonly string[];
  id: string;
  kind: string;
  number: string;
  protocol: string;
  sentence: string;
  source: string;
  trace: boolean;
}

/**
 * The command was accepted as entry `seq` at `at_us`.
 *
 * status: ok (applied), pending (a Kubernetes write that is not committed yet and can still fail), or submitted (only
 * the event log will show its result).
 * warnings: present if the credentials of objects from a real cluster were replaced.
 */
export interface TakenModel {
  at_us: number;
  run: string;
  sentence: string;
  seq: number;
  status: 'ok' | 'pending' | 'submitted';
  warnings?: readonly string[];
}

/**
 * The steps that make a run a demo, in the order of their slides. source: a publication to cite.
 *
 * outdated: their run may have replayed differently, and they could not be checked.
 * images: the pictures of its steps by ID, as data URLs of PNG, JPEG or WebP files.
 */
export interface Talk {
  images?: Readonly<Record<string, string>>;
  outdated?: boolean;
  source: string | Readonly<Record<string, string>>;
  speed: number;
  steps: readonly TalkStep[];
  title: string | Readonly<Record<string, string>>;
}

/**
 * shortened: the run has actions or episodes that the talk leaves out.
 *
 * remedy: the best change that What if has tested against an incident that the talk tells, if any.
 */
export interface TalkDraft {
  remedy: TestedChange | null;
  shortened: boolean;
  talk: Talk;
}

/** The newest run is first. */
export interface TalkList {
  talks: readonly ListedTalk[];
}

/**
 * A caption for the moment at_us. Texts are plain, and may be keyed by language. highlight: node IDs.
 *
 * play_us: how much of the run before at_us is played; null for everything since the previous step.
 * comparison: shown in place of the stage. Other steps omit the field.
 * changed: what differs since a replay, if anything: leaders, nodes, keys, pods or episodes.
 * chapter: the one that begins here. phase: its name in a sequence, which consecutive steps with a phase form.
 * format: that of the caption, which is otherwise plain text.
 * text_only: the slide shows only its heading and caption, while the run rests at at_us.
 * seq: the last entry that it shows, if later commands of the same pause follow. Otherwise it is ignored.
 * chart, diagram: shown in place of the stage. actions: make it a live slide, with up to six commands as buttons.
 */
export interface TalkStep {
  actions?: readonly (Readonly<Record<string, unknown>>)[] | null;
  at_us: number;
  caption: string | Readonly<Record<string, string>>;
  changed?: readonly string[];
  chapter?: string | Readonly<Record<string, string>>;
  chart?: StepChart | null;
  comparison?: StepComparison | null;
  diagram?: StepDiagram | null;
  emphasis: 'consensus' | 'both' | 'kubernetes';
  format?: 'markdown' | null;
  heading?: string | Readonly<Record<string, string>>;
  highlight: readonly string[];
  image?: StepImage | null;
  notes: string | Readonly<Record<string, string>>;
  phase?: string | Readonly<Record<string, string>>;
  play_us: number | null;
  seq?: number;
  subject?: StepSubject | null;
  text_only?: boolean;
}

/**
 * A change that has a verdict. Repeating `run` with it, `until_us`, `episode` and `settle` reuses its seeds.
 *
 * problem: the name of the episode that it is judged on, or "". label: the verdict in a few words.
 * cause: the action behind that episode and its time, or "".
 */
export interface TestedChange {
  cause: string;
  change: RunChange;
  episode: number | null;
  label: string;
  problem: string;
  run: string;
  title: string;
  until_us: number;
}

/** What a file is meant to be. Its content has not been validated. */
export interface TextKind {
  kind: 'run' | 'cluster' | 'scenario' | 'manifest' | 'trace-pods' | 'trace-nodes' | 'export' | 'unknown';
}

/**
 * replicas, zones: any this many replicas, or zones or regions, may fail.
 *
 * critical: the zones or regions whose loss alone stops the cluster.
 */
export interface ToleranceModel {
  critical: readonly string[];
  replicas: number;
  zones: number;
}

/** A command that replays the pods on any run, and the scaling applied. of: the number of pods in the file. */
export interface TraceCommand {
  command: Readonly<Record<string, unknown>>;
  compress: number;
  gap_max_us: number;
  of: number;
  pods: number;
}

/**
 * pods, nodes: CSV files. Without nodes, no run is started. scenario: supplies all other cluster settings.
 *
 * gap_max_s: the maximum gap between pod arrivals.
 * compress: pod lifetimes are divided by this factor and clamped to 1..60 s.
 * limit: the maximum number of pods, earliest first.
 */
export interface TraceForm {
  compress?: number;
  gap_max_s?: number;
  limit?: number | null;
  nodes?: string | null;
  pods: string;
  scenario?: string;
  seed?: number;
}

export interface TraceList {
  traces: readonly TraceModel[];
}

/**
 * A counterexample. Its scenario, switch, overrides, seed and commands fully determine the run.
 *
 * overrides: the settings that the seed used instead of the scenario's.
 */
export interface TraceModel {
  command_line: string;
  commands: readonly CommandModel[];
  overrides?: Readonly<Record<string, unknown>>;
  scenario: string;
  seed: number;
  sentence: string;
  steps: readonly StepModel[];
  switch: string;
  until_us: number;
  verdict: VerdictModel;
}

/** The run that replays the trace on its nodes, and the scaling applied. of: the number of pods in the file. */
export interface TraceRun {
  at_us: number;
  compress: number;
  gap_max_us: number;
  nodes: number;
  of: number;
  pods: number;
  run: string;
  seq: number;
}

export interface TrialRequest {
  row?: number;
  seed: number;
}

export interface VerdictModel {
  assumption: string;
  check: string;
  code: string;
  entries: readonly number[];
  fields: Readonly<Record<string, unknown>>;
  seq: number;
  status: string;
}

/** The latest verdict of each check comes first. next: `after` for the next page, or null. */
export interface Verdicts {
  next: string | null;
  verdicts: readonly RunVerdict[];
}

/** Whether replaying the run reproduces the recorded log. */
export interface Verification {
  entries: number;
  first_difference: FirstDifference | null;
  identical: boolean;
  sentence: string;
}

export interface VictimModel {
  node: string;
  pod: string;
  priority: number;
  why: string;
}

/**
 * Why a pod is on its node or unscheduled. attempts: the last ten, oldest first. suggestions: smallest first.
 *
 * state: pending, gated (blocked by scheduling gates), unclaimed (no profile matches its schedulerName), bound,
 * terminating or finished.
 * stopped_by: the API server, if Kubernetes has stopped because that is down or paused. Otherwise "".
 */
export interface WhyModel {
  at_us: number;
  attempts: readonly AttemptModel[];
  events: readonly KubeEventModel[];
  gates: readonly string[];
  message: string;
  node: string;
  nominated: string;
  phase: string;
  pod: string;
  profile: string;
  run: string;
  sentence: string;
  seq: number;
  state: string;
  stopped_by: string;
  suggestions: readonly Suggestion[];
}

export interface WorkloadList {
  workloads: readonly WorkloadModel[];
}

/** until_s: the suggested duration of a comparison. */
export interface WorkloadModel {
  about: string;
  commands: number;
  name: string;
  until_s: number;
}

/**
 * A workload that loses all its ready replicas. recovers: it has ready replicas again in the end.
 *
 * empty_budgets: for a drain, the PodDisruptionBudgets in its namespace that select no pod.
 */
export interface WorkloadOutage {
  empty_budgets: readonly string[];
  recovers: boolean;
  replicas: number;
  workload: string;
}
