// Generated from the models in app/web/api by `python -m app.generate`. Do not edit.

/**
 * answered: of how many objects the answer is known. idle: kinds that are kept, and do nothing here.
 *
 * state: done, going, paused (the run stands still), or waiting (no majority of the storage nodes answers).
 */
export interface Applied {
  answered: number;
  idle: readonly string[];
  objects: readonly AppliedObject[];
  of: number;
  sentence: string;
  state: 'done' | 'going' | 'paused' | 'waiting';
}

/** The answer for one object, as `kubectl apply` prints it. number: its place in the manifest, from 1. */
export interface AppliedObject {
  did: 'created' | 'configured' | 'unchanged' | 'refused' | 'waiting';
  message: string;
  number: number;
  object: string;
  sentence: string;
  why: string;
}

/**
 * One try to find a node. node: where the pod went, or "" (then `message` is Kubernetes' sentence).
 *
 * rows: all nodes, or the ten best of many; then `counts` says how many nodes each reason ruled out.
 * same_as: the verdicts were those of that earlier attempt, 0 if they were its own.
 * ties: equally good nodes, at most ten.
 * tied: how many in all.
 * nominated, victims: the node where these pods were asked to leave.
 * woke: what made the scheduler try again.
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
 * How well pods are placed. figures: by name, -1 where there is nothing to say.
 *
 * _imbalance_milli: 1,000 times max over mean. _jain_milli: 1,000 times Jain's index. fragmentation_: the part of what is
 * free that lies where the waiting pods do not fit; typical_: where the pods of this run do not.
 */
export interface BalanceModel {
  at_us: number;
  figures: Readonly<Record<string, number>>;
  nodes: readonly NodeBalance[];
  run: string;
  seq: number;
}

/** at_seq: the entry after whose instant the new run goes on. */
export interface BranchWish {
  at_seq: number;
}

/** The new run. The report is empty unless the original was recorded by another simulation version. */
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
  pace_changes: number;
  parent: string;
  playing: boolean;
  reached_us: number;
  rebuilding: Rebuilding | null;
  replay_warnings: number;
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

/** Both null for a run that is no attempt at a challenge. */
export interface ChallengeAttempt {
  challenge: ChallengeModel | null;
  score: ScoreModel | null;
}

/** In the order in which to try them. */
export interface ChallengeList {
  challenges: readonly ChallengeModel[];
}

/** may: the commands that it can be met with; most: how many of them. The player has lasts_us from begins_us on. */
export interface ChallengeModel {
  begins_us: number;
  goal: string;
  hint: string;
  id: string;
  lasts_us: number;
  may: readonly string[];
  most: number;
  title: string;
}

/** A rule that is always on. source: where it comes from. */
export interface CheckModel {
  check: string;
  sentence: string;
  source: string;
}

export interface Checks {
  checks: readonly CheckModel[];
  invariants: readonly InvariantModel[];
}

/** counts: objects by kind. left_out: what was not taken, and why. */
export interface ClusterRun {
  counts: Readonly<Record<string, number>>;
  left_out: readonly string[];
  run: string;
}

/** objects: what `kubectl get nodes,pods,deployments,... -A -o yaml` prints. scenario: what the rest of it is like. */
export interface ClusterText {
  objects: string;
  scenario?: string;
  seed?: number;
}

export interface CommandModel {
  at_us: number;
  command: Readonly<Record<string, unknown>>;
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

/** same_placement, other_placement: of the pods that the first two sides both placed. */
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

export interface Demos {
  demos: readonly (Readonly<Record<string, unknown>>)[];
}

/**
 * entries: how many both have from the beginning on; digest: of these. same: whether that is all there is of one.
 *
 * goes_on: the run that has more, where all of the other are the same; else "".
 * at_us: when they part. until_us: how far they are compared.
 * elsewhere: pods that stand on another node, of those `placed` in both.
 */
export interface Difference {
  at_us: number;
  digest: string;
  elsewhere: number;
  entries: number;
  goes_on: string;
  placed: number;
  same: boolean;
  sentence: string;
  sides: readonly Side[];
  until_us: number;
}

/** url: the `src` of an iframe. token: can only read this run; null if the server requires no tokens. */
export interface EmbedLink {
  token: string | null;
  url: string;
}

/** code: for programs. sentence: for people. fields: what the sentence names. */
export interface ErrorBody {
  code: string;
  fields?: Readonly<Record<string, unknown>>;
  sentence: string;
}

/** Every answer that is not 2xx (but a refused command, which is `{refused: ...}`). */
export interface ErrorModel {
  error: ErrorBody;
}

export interface ExportModel {
  about: string;
  file: string;
}

export interface Exports {
  exports: readonly ExportModel[];
}

export interface FindingModel {
  command_line: string;
  commands: readonly CommandModel[];
  finding: string;
  scenario: string;
  seed: number;
  sentence: string;
  steps: readonly StepModel[];
  switch: string;
  until_us: number;
  verdict: VerdictModel;
}

/**
 * steps: commands of the schedule as it was found. shrunk: of its shortest form, or null while nobody tried.
 *
 * sentence: what was found.
 * story: the same of the run that opens, which is the shortest form.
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

/** seq: of the first entry that differs. recorded, executed: what each says, or null where there is none. */
export interface FirstDifference {
  executed: readonly unknown[] | null;
  recorded: readonly unknown[] | null;
  seq: number;
}

/**
 * unsafe: the check that was broken, or "". stalled_us: longest time without a decision. decided: slots.
 *
 * mishap: what went wrong, in words; "" where nothing did.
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

/** Continuations of one instant: `of` are wanted, `done` are through. */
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

/** at_seq: the entry after which to continue, null for now. horizon_s: virtual seconds to go on for. */
export interface FuturesWish {
  at_seq?: number | null;
  count?: number;
  horizon_s?: number;
}

/** An invariant of the literature, and what became of it here. check: rules, or for `test` files. */
export interface InvariantModel {
  check: readonly string[];
  name: string;
  state: 'online' | 'test' | 'translated' | 'not-true';
  why: string;
}

/** A Kubernetes Event of the pod. at_us: when it happened last, by the wall clock of who said so. */
export interface KubeEventModel {
  at_us: number;
  count: number;
  message: string;
  reason: string;
  type: string;
}

/**
 * server: the address of the run's Kubernetes API. kubeconfig: the file for kubectl and its like.
 *
 * commands: what to type, so that kubectl uses it.
 */
export interface Kubeconfig {
  commands: readonly string[];
  kubeconfig: string;
  server: string;
}

/** `[seq, at_us, type, {fields}]` each. next: `after_seq` of the next page, or null. */
export interface Landmarks {
  landmarks: readonly (readonly [number, number, string, Readonly<Record<string, unknown>>])[];
  next: number | null;
}

/** problems: a sentence for each of one's own lessons that cannot be read. */
export interface LessonList {
  lessons: readonly LessonModel[];
  problems: readonly string[];
}

/** Where to look: machines, a slot of the log, a pod, a part of the page, a view beside the map; "" for none. */
export interface LessonLook {
  machine: readonly string[];
  panel: string;
  pod: string;
  slot: string | number;
  view: string;
}

/**
 * A lesson, its texts by language. after: ids of those to take before. length: how many steps it has.
 *
 * state: `done` once it has been played; then there are its run and steps, and until then there are none.
 * sentence: why it failed.
 */
export interface LessonModel {
  about: Readonly<Record<string, string>>;
  after: readonly string[];
  id: string;
  length: number;
  reached_ppm: number;
  run: string;
  sentence: string;
  speed: number;
  state: 'new' | 'running' | 'done' | 'failed';
  steps: readonly LessonStep[];
  title: Readonly<Record<string, string>>;
}

/** right: which of the answers, from 0, the simulation has shown to be right in the step that follows. */
export interface LessonQuestion {
  answers: readonly (Readonly<Record<string, string>>)[];
  right: number;
  say: Readonly<Record<string, string>>;
}

/** From at_us on, after the entry seq, what it says is true. */
export interface LessonStep {
  at_us: number;
  look: LessonLook;
  question: LessonQuestion | null;
  say: Readonly<Record<string, string>>;
  seq: number;
}

/** manifest: YAML or JSON. */
export interface ManifestText {
  manifest: string;
}

/** id: chosen by the caller; the same id gets the same answer and takes effect once. command: with its `type`. */
export interface NewCommand {
  command: Readonly<Record<string, unknown>>;
  id: string;
}

/**
 * profiles: shipped ones by name, or documents. workload: a shipped one; or commands of one's own at their times.
 *
 * scenario: a shipped one by name; or scenario_yaml: the text of another.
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

/** A profile of one's own. document: a KubeSchedulerConfiguration as JSON; yaml: the same as text. Exactly one. */
export interface NewProfile {
  document?: Readonly<Record<string, unknown>> | null;
  name: string;
  yaml?: string | null;
}

/**
 * scenario: a shipped one by name. scenario_yaml: the text of another. Exactly one of them.
 *
 * demo: the id of the demo that it is begun for; lists of runs name it.
 */
export interface NewRun {
  demo?: string | null;
  scenario?: string | null;
  scenario_yaml?: string | null;
  seed?: number;
}

/**
 * scenario: a shipped one by name. switch: the bug to plant, "" or null for none. seeds: how many worlds to try.
 *
 * workers: processes that try them at a time, at most `workers_max` of the list of searches; null for as many as the
 * server takes by itself.
 */
export interface NewSearch {
  scenario?: string;
  seeds?: number;
  switch?: string | null;
  until_found?: boolean;
  workers?: number | null;
}

/** scenario: a shipped one by name. seconds: of virtual time. */
export interface NewStorm {
  scenario?: string;
  seconds?: number;
  seed?: number;
}

export interface NewWork {
  at_us: number;
  command: Readonly<Record<string, unknown>>;
}

/** A node. tasks: containers that run. pods: bound and not ended. used: null while its kubelet has not said. */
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
 * What was found of one node. refused: reasons by plug-in, or null where all filters let the pod pass.
 *
 * scores: [raw, normalised, weighted] by plug-in.
 * total: of the weighted scores.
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

/** then: the object in the form of the Kubernetes API. now: the same as it is now; null: it is gone. */
export interface ObjectDocuments {
  now: Readonly<Record<string, unknown>> | null;
  then: Readonly<Record<string, unknown>>;
}

/** retry: play the lesson again if it failed. The body is optional. */
export interface OpenLesson {
  retry?: boolean;
}

/** The new run and the report of its replay. */
export interface OpenedRun {
  core_version: string;
  created_at: string;
  current_version: string;
  cursor_us: number | null;
  digest: string;
  error: string;
  head_seq: number;
  identical: boolean;
  name: string;
  not_reapplied: readonly NotReappliedModel[];
  now_us: number;
  omitted_secrets: readonly string[];
  origin: string;
  pace_changes: number;
  parent: string;
  playing: boolean;
  reached_us: number;
  rebuilding: Rebuilding | null;
  replay_warnings: number;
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

/**
 * How far a file is: `opened` of its `runs` are there. run: the last of them, "" before; the rest is said of that one.
 *
 * sentence: whether it went the same; where the opening failed, why.
 * left_out: of a database, the runs that could not be executed here, by their ids, and why.
 * reports: of every run that was opened, by its new ID.
 */
export interface OpeningAnswer {
  cursor_us: number | null;
  identical: boolean | null;
  left_out: Readonly<Record<string, string>>;
  not_reapplied: readonly NotReappliedModel[];
  omitted_secrets: readonly string[];
  opened: number;
  opening: string;
  reached_ppm: number;
  reports: Readonly<Record<string, ReplayReportModel>>;
  run: string;
  runs: number;
  sentence: string;
  state: 'running' | 'done' | 'stopped' | 'failed';
  truncated_objects: readonly string[];
  warnings: readonly string[];
}

/**
 * index: names it, and is the entry that it began with. key: the first of them, where it touches several. returned: the
 * entry that it ended with; null while it is under way, and for ever if nobody knows how it ended.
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
 * Operations between from_seq and to_seq, and whether they are linearizable; unless from_seq is 0, nothing is known of
 * what was there before.
 *
 * order: indices in a legal order of all; if there is none, the longest legal prefix. key, stuck, minimal: where there is
 * none: the key, the index of what cannot be placed, and those of a few operations that are wrong by themselves.
 *
 * next: `from_seq` of the rest, where to_seq is less than what was asked for, or null.
 */
export interface Operations {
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

/** until: play on to a time (`42.5s`) or to what happens (`leader-elected`, `leader=s3`, `waited=2s`, `broken`). */
export interface PaceWish {
  playing?: boolean | null;
  speed?: number | null;
  step?: 'entry' | 'message' | 'landmark' | null;
  until?: string | null;
}

/**
 * virtual_per_s, wall_per_s: decided commands per virtual and per real second.
 * tasks_per_s: tasks done per virtual second.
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

export interface Preview {
  objects: readonly PreviewedObject[];
}

/** What applying one object of a manifest would do. sentence: why it would be refused. */
export interface PreviewedObject {
  after: Readonly<Record<string, unknown>> | null;
  before: Readonly<Record<string, unknown>> | null;
  did: 'created' | 'configured' | 'unchanged' | 'refused';
  object: string;
  sentence: string;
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

/** How far a run has come back: it goes on when at_us is reached_us. */
export interface Rebuilding {
  at_us: number;
  reached_us: number;
}

export interface RefusedBody {
  code: string;
  fields: Readonly<Record<string, unknown>>;
  sentence: string;
}

/** The command cannot be taken, and changed nothing. */
export interface RefusedModel {
  refused: RefusedBody;
}

/**
 * identical: whether the log matches the digests of the file; null without a file. sentence: a summary.
 *
 * cursor_us: the time to show first, if the file names one.
 * omitted_secrets: Secrets without values, as `namespace/name`.
 * truncated_objects: objects of which an earlier release recorded only a part.
 * warnings: the three lists as messages.
 */
export interface ReplayReportModel {
  cursor_us: number | null;
  identical: boolean | null;
  not_reapplied: readonly NotReappliedModel[];
  omitted_secrets: readonly string[];
  sentence: string;
  truncated_objects: readonly string[];
  warnings: readonly string[];
}

/** default: the run that `/` shows. */
export interface RunList {
  default: string;
  runs: readonly RunMeta[];
}

/**
 * A run. true_speed: virtual seconds per real second, lately. digest: over entries 0 to head_seq.
 * pace_changes: how often somebody has paused it, let it go on or changed its speed since the server started.
 *
 * waiting: why it stands still until the database takes what it has to record; "" if it does not.
 * parent: the run that it goes on from, which may be one of another server, or "". name: what somebody calls it, or "".
 * origin: why it was made, "" if somebody chose a scenario: a future, a side of a comparison, how a bug shows ...
 * core_version: the simulation version that began the run. current_version: the one that executed it last.
 * replay_warnings: how many commands and objects did not carry over into this run; see `GET /runs/{run}/replay`.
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
  pace_changes: number;
  parent: string;
  playing: boolean;
  reached_us: number;
  rebuilding: Rebuilding | null;
  replay_warnings: number;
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

/** name: what people see in the list of runs; "": none. */
export interface RunName {
  name: string;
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

/** points: what was measured so far. complete: whether that is all. */
export interface Scalability {
  complete: boolean;
  measured_at: string;
  measuring: boolean;
  points: readonly Point[];
}

/**
 * compute: how many of the machines run tasks.
 *
 * protocols: those that it can be run with, its own first; another one is asked for as `name:protocol`.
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
 * used: how many commands. at_us: since the player's turn began. state: void if the rules were broken.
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

/** workers: processes of a search that asks for no number. workers_max: the most that one may ask for. */
export interface SearchList {
  searches: readonly SearchModel[];
  workers: number;
  workers_max: number;
}

/** A search. virtual_h: virtual hours lived through. left_s: seconds to go, about. */
export interface SearchModel {
  created_at: string;
  error: string;
  findings: readonly FindingRow[];
  first_seed: number;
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

/** kind, key, fields: an object as the picture has it at some moment. */
export interface SeenObject {
  fields: Readonly<Record<string, unknown>>;
  key: string;
  kind: string;
}

/**
 * first: its first entry that differs. Since then: operations of clients that were answered, and that got no answer
 * (lost); how long nobody could commit.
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
 * One profile. at_us: how far it is. figures: as of `balance`, and `mean_...` over the samples. series: the samples.
 *
 * placement: the node where each pod was placed last.
 * refused: the command that could not be taken, or null.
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

/** A side without what is bulky. */
export interface SideRow {
  at_us: number;
  entries: number;
  figures: Readonly<Record<string, number>>;
  profile: string;
  refused: Readonly<Record<string, unknown>> | null;
}

export interface SideWish {
  side?: number;
}

export interface StepModel {
  at_us: number;
  command: Readonly<Record<string, unknown>>;
  sentence: string;
}

/** runs: one for each protocol, in the same order always. faults: that each of them was given. */
export interface StormModel {
  faults: number;
  runs: readonly string[];
}

/** Something that, when it is done, lets the pod be placed. */
export interface Suggestion {
  code: string;
  fields: Readonly<Record<string, unknown>>;
  sentence: string;
}

export interface SwitchList {
  switches: readonly SwitchRow[];
}

/** A bug that can be planted. caught_by: checks, any of which reports it. trace: a schedule that shows it is shipped. */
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

/** The command was taken, as entry `seq` at `at_us`. */
export interface TakenModel {
  at_us: number;
  seq: number;
}

/** The command that replays the pods on any run, with its factors. of: so many pods the file has. */
export interface TraceCommand {
  command: Readonly<Record<string, unknown>>;
  compress: number;
  gap_max_us: number;
  of: number;
  pods: number;
}

/**
 * pods, nodes: CSV files; without nodes no run is started. scenario: what the nodes' cluster is like otherwise.
 *
 * gap_max_s: no gap between arrivals is longer.
 *
 * compress: lifetimes are divided by it, and clipped to 1..60 s.
 * limit: so many pods, the earliest first.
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

/** A schedule that breaks something: (scenario, switch, seed, commands) is all of it. */
export interface TraceModel {
  command_line: string;
  commands: readonly CommandModel[];
  scenario: string;
  seed: number;
  sentence: string;
  steps: readonly StepModel[];
  switch: string;
  until_us: number;
  verdict: VerdictModel;
}

/** The run that replays the trace on its own nodes, with what was changed about it. of: so many pods the file has. */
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

export interface VerdictModel {
  assumption: string;
  check: string;
  code: string;
  entries: readonly number[];
  fields: Readonly<Record<string, unknown>>;
  seq: number;
  status: string;
}

/** The latest of each check first. next: `after` of the next page, or null. */
export interface Verdicts {
  next: string | null;
  verdicts: readonly RunVerdict[];
}

/** Whether executing the run again gives what is recorded. */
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
 * Why a pod is where it is, or nowhere. attempts: the newest ten, oldest first. suggestions: smallest change first.
 *
 * state: pending, gated (scheduling gates hold it back), unclaimed (no profile has its schedulerName), bound, terminating
 * or finished.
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
  suggestions: readonly Suggestion[];
}

export interface WorkloadList {
  workloads: readonly WorkloadModel[];
}

/** until_s: a good time to compare for. */
export interface WorkloadModel {
  about: string;
  commands: number;
  name: string;
  until_s: number;
}
