/** The step line of the compute nodes: one task, or the slowest of a Job's tasks. Pure. */
import { textWidth } from '../../../geometry/label_width';
import { fieldsOf } from '../../../history/entry';
import type { Timeline } from '../../../history/timeline';
import type { WireEntry } from '../../../history/types';
import { lastAttempt } from '../../../model/attempts';
import { failureSentence } from '../../../model/eviction_text';
import { nodeFailures } from '../../../model/evictions';
import { leaderOf } from '../../../model/health/leaders';
import { linksOf } from '../../../model/health/links';
import { lacksOnlyRoom, placementReason } from '../../../model/placement_reason';
import {
  at,
  canReach,
  isUp,
  list,
  nodesOf,
  number,
  text,
  type Entities,
  type Fields,
} from '../../../model/state';
import { briefAnswer, jobName } from '../../../model/submissions';
import { jobLabel, taskName } from '../../../model/task_names';
import { outcomesOf } from '../../../model/report/outcomes';
import { capitalize, follow } from '../wording';
import { isUnfinished, podsOf, usersSubmission, type Submission } from './jobs';
import { assignmentOf } from './journey';
import { failed, lineText, LINGER_US, moving, normal, stuck, withOutcome, withoutLeader } from './line';
import type { Line, Progress } from './line';
import { recentProposals } from './proposals';
import { recentReader } from './recent';

const [SUBMIT, SCHEDULE, RUN, RESULT, FINISHED] = [0, 1, 2, 3, 4];
/** A task that has no pod after this long is waiting for something. */
const SLOW_US = 6_000_000;
/** A longer sentence would need a third line. */
const SENTENCE_MAX_EM = 50;
const POD_TAGS = /^(pod-bound|container-(started|finished|killed|lost))$/;
const ENDINGS = ['Complete', 'Failed', 'Deleted'];

/** The latest event of each pod's containers. A kubelet reports an exit only later. */
const recentPodEvents = recentReader(() => ({
  latest: new Map<unknown, Fields>(),
  read([, , , event]: WireEntry): void {
    if (POD_TAGS.test(event[0])) this.latest.set(fieldsOf(event).pod, fieldsOf(event));
  },
}));

function hasCondition(pod: Fields, type: string, status: string): boolean {
  return list(at(pod, 'status', 'conditions')).some(
    (condition) => at(condition, 'type') === type && at(condition, 'status') === status,
  );
}

const isDown = (state: Entities, node: string): boolean => state.get('node', node)?.state === 'down';

/** Return the node from which the attempt before a pod was evicted, or "". */
function evictedFrom(state: Entities, id: string): string {
  const own = state.get('task-number', id);
  const [previous = ''] =
    [...state.kind('task-number')].find(
      ([, other]) => other.number === own?.number && number(other.attempt, 1) === number(own?.attempt) - 1,
    ) ?? [];
  const pod = state.get('Pod', previous);
  return pod && hasCondition(pod, 'DisruptionTarget', 'True') ? text(at(pod, 'spec', 'nodeName')) : '';
}

function schedulingProgress(timeline: Timeline, id: string, value: string, name: string): Progress {
  const placement = recentProposals(timeline).placements.get(id);
  const isPicked = placement?.node === leaderOf(timeline.state) && placement.chosenSlot === undefined;
  if (!isPicked) return moving(SCHEDULE, 'picked', follow('queued', { value }));
  const from = evictedFrom(timeline.state, id);
  return moving(
    SCHEDULE,
    'picked',
    lineText(from ? 'requeued' : 'picked', {
      value: from ? name : value,
      from,
      node: placement.operation[2],
    }),
  );
}

/** Say why the scheduler's last attempt found no node. */
function waitingText(state: Entities, id: string, value: string): string {
  const attempt = lastAttempt(state, id);
  if (attempt?.nominated) return lineText('preempts', { value, node: attempt.nominated });
  const isFull = attempt && attempt.rows.length + attempt.counts.length > 0 && lacksOnlyRoom(attempt);
  return isFull ? lineText('no-room', { value }) : follow('unschedulable', { value });
}

/** Say what Kubernetes does about a node from which the leader hears nothing, or return undefined if it does hear. */
function silentProgress(timeline: Timeline, node: string, value: string): Progress | undefined {
  const { state, nowUs } = timeline;
  const leader = leaderOf(state);
  const isSilent = leader !== '' && (!isUp(state, node) || !canReach(state, node, leader));
  const failure = isSilent && nodeFailures(timeline).failures.find((one) => one.node === node);
  if (failure)
    return stuck(
      RUN,
      lineText(failure.marked ? 'expired' : 'silent', { node }),
      failureSentence(failure, nowUs),
    );
  return isDown(state, node) ? stuck(RUN, lineText('node-down', { value, node })) : undefined;
}

function boundProgress(timeline: Timeline, id: string, node: string, value: string): Progress {
  const { state } = timeline;
  const leader = leaderOf(state);
  if (!isDown(state, node) && recentPodEvents(timeline).latest.get(id)?.exit_code === 0)
    return leader === '' || canReach(state, node, leader)
      ? normal(RESULT)
      : stuck(RESULT, lineText('cannot-report', { value, node }));
  const silent = silentProgress(timeline, node, value);
  if (silent) return silent;
  const attempt = lastAttempt(state, id);
  const reason = attempt?.node === node ? placementReason(state, id, attempt) : '';
  const isOnItsWay = assignmentOf(timeline, id, node) !== undefined;
  const news = lineText(isOnItsWay ? 'assigned' : 'running', { value, node });
  // If only one fits, the reason comes first, but a running retry says that it is one.
  const isRetry = !isOnItsWay && number(state.get('task-number', id)?.attempt) > 1;
  const fits = reason === '' || textWidth(reason + news, 1) <= SENTENCE_MAX_EM;
  const sentences = fits ? [reason, news] : [isRetry ? news : reason];
  return isOnItsWay ? moving(SCHEDULE, 'assigned', ...sentences) : normal(RUN, ...sentences);
}

/** Return the progress of one pod. The sentence of its last step is left to the Job. */
function podProgress(timeline: Timeline, id: string): Progress {
  const { state } = timeline;
  const [pod, name] = [state.get('Pod', id), follow('task', { name: taskName(state, id) })];
  // Its replacement will have to be scheduled again.
  if (pod === undefined) return stuck(SCHEDULE, lineText('deleted', { value: name }));
  const attempt = number(state.get('task-number', id)?.attempt);
  const value = attempt > 1 ? follow('attempt', { value: name, attempt }) : name;
  const [node, phase] = [text(at(pod, 'spec', 'nodeName')), at(pod, 'status', 'phase')];
  const trouble = (code: string) => stuck(node === '' ? SCHEDULE : RUN, lineText(code, { value, node }));
  if (phase === 'Succeeded') return normal(RESULT);
  if (hasCondition(pod, 'DisruptionTarget', 'True')) return trouble('evicted');
  if (at(pod, 'metadata', 'deletionTimestamp')) return trouble('deleted');
  if (phase === 'Failed') return trouble('failed');
  if (node === '' && hasCondition(pod, 'PodScheduled', 'False'))
    return stuck(SCHEDULE, waitingText(state, id, value));
  return node === ''
    ? schedulingProgress(timeline, id, value, name)
    : boundProgress(timeline, id, node, value);
}

const jobOf = (state: Entities, uid: string): Fields | undefined =>
  state.get('Job', `default/${jobName(state, uid)}`);

function slowestProgress(timeline: Timeline, { uid, count, client }: Submission, value: string): Progress {
  const { state } = timeline;
  const returning = (): Progress =>
    moving(RESULT, 'returned', lineText('exited', { value }), client && lineText('returning', { client }));
  const succeeded = number(at(jobOf(state, uid), 'status', 'succeeded'));
  if (succeeded >= count) return returning();
  const pods = podsOf(state, uid);
  if (pods.length + succeeded === 0) {
    const sent = client === '' ? '' : follow('task-sent', { node: client, value });
    return moving(SUBMIT, 'submitted', sent, lineText('recording'));
  }
  // The pods of finished tasks may have been removed.
  const remaining = succeeded > 0 ? pods.filter((pod) => state.get('Pod', pod)) : pods;
  const rank = ({ done, status }: Progress): number => 2 * done + Number(status === 'normal');
  const tasks = remaining.map((pod) => podProgress(timeline, pod)).sort((a, b) => rank(a) - rank(b));
  const [slowest = normal(SCHEDULE)] = tasks;
  if (slowest.status !== 'normal' || (count === 1 && slowest.done < RESULT))
    return pods.length < count ? { ...slowest, done: SCHEDULE } : slowest;
  // The Job controller creates the pods in batches.
  const unbound = remaining.filter((pod) => !at(state.get('Pod', pod), 'spec', 'nodeName'));
  const waiting = unbound.length + Math.max(0, count - pods.length);
  if (waiting > 0) return moving(SCHEDULE, 'picked', lineText('placing', { waiting, total: count }));
  if (slowest.done < RESULT) return normal(RUN, lineText('all-placed', { succeeded, total: count }));
  return tasks.length < count ? normal(RUN) : returning();
}

function endingOf({ outcome, client, answer }: Submission, api: string, done: number, value: string) {
  if (outcome === 'crashed') return stuck(done, follow('task-abandoned', { node: client || api, value }));
  const fields = { node: client || api, value, outcome, answer: answer ? briefAnswer(answer) : '' };
  const sentence = follow(client === '' && ENDINGS.includes(outcome) ? 'job-ended' : 'task-answered', fields);
  return outcome === 'Complete' ? normal(FINISHED, sentence) : failed(done, sentence);
}

/** Return whether all tasks of a Job that has ended early had started. Their pods may be gone. */
const hasRun = (state: Entities, { uid, count }: Submission): boolean =>
  outcomesOf(state).some(({ subject, details }) => subject.uid === uid && details.started === count);

function progressOf(timeline: Timeline, submission: Submission, value: string): Progress {
  const { state, nowUs } = timeline;
  const { outcome, client, startUs } = submission;
  const [[api = ''], leader] = [nodesOf(state, 'api'), leaderOf(state)];
  const progress = outcome === 'Complete' ? normal(FINISHED) : slowestProgress(timeline, submission, value);
  const { done } = progress;
  if (outcome !== '')
    return endingOf(submission, api, hasRun(state, submission) ? Math.max(done, RUN) : done, value);
  // Only running needs no control plane.
  if (progress.status !== 'normal' || done === RUN) return progress;
  if (isDown(state, api)) return stuck(done, lineText('node-down', { value, node: api }));
  if (leader === '') return withoutLeader(state, done, value);
  const path = done === SCHEDULE ? [] : [client || api, leader];
  const node = path.find((end) => !linksOf(state).connected(end, api));
  if (node !== undefined) return stuck(done, lineText('unreachable', { node, to: api }));
  return done === SUBMIT && nowUs > startUs + SLOW_US ? stuck(done, progress.sentence) : progress;
}

/** Return the title of a submission, and what its sentences call it. */
function namesOf(state: Entities, { uid, count }: Submission): [title: string, value: string] {
  const name = jobLabel(state, uid);
  const hasLetters = name !== '' && name !== jobName(state, uid);
  if (count > 1 && hasLetters) return [capitalize(follow('tasks', { name })), follow('job', { name })];
  if (count > 1) return [lineText('task-count', { count }), follow('new-job')];
  if (hasLetters) return [capitalize(follow('task', { name })), follow('task', { name })];
  return [lineText('unnamed-task'), follow('new-task')];
}

/** Describe the submission of the selected pod, or without one the latest. */
export function taskLine(
  timeline: Timeline,
  selected = '',
  outcomes = outcomesOf(timeline.state),
): Line | null {
  const submission = usersSubmission(timeline, isUnfinished(timeline.state, selected) ? selected : '');
  if (submission === undefined || timeline.nowUs >= submission.endUs + LINGER_US) return null;
  const [title, value] = namesOf(timeline.state, submission);
  return withOutcome(outcomes, {
    ...progressOf(timeline, submission, value),
    subject: { kind: 'entry', seq: submission.seq, atUs: submission.startUs },
    title,
    family: 'kubernetes',
    colour: 'task',
    command: timeline.entry(submission.seq)?.[2] ?? undefined,
  });
}
