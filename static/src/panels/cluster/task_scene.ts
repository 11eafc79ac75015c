/** The compute card: `computeContent` decides what it says, and `computeScene` where everything goes. Pure. */
import type { StepSubject } from '../../contract/rest.gen';
import type { Landmark } from '../../history/types';
import { formatMessage, ui } from '../../i18n';
import { isBackgroundName } from '../../model/background';
import { isFailing, troubledPods, troubleOf } from '../../model/diagnosis';
import type { History, NodeFailures } from '../../model/evictions';
import { podOf, type Pod } from '../../model/objects';
import { isBackgroundPod } from '../../model/pod_colours';
import { servicesOf, type Service } from '../../model/services';
import { at, list, type Entities } from '../../model/state';
import { taskName } from '../../model/task_names';
import type { Frame, StageMode } from '../../page/stage.svelte';
import { clockTime, decisionOf, justBound } from './pod_progress';
import { GUTTER, placeBalancer, placeFlow, type Flow } from './request_routes';
import { placeRows, type PlacedTile } from './task_layout';
import { GAP, type Marks } from './task_marks';
import { proposedBindings, queueOf, type Queue } from './task_queue';
import { placeQueue, queueHeight, type Endings, type PlacedQueue } from './task_queue_layout';
import { unreportedExits } from './task_state';
import { requestOf, tilesOf, type Task, type Tile } from './tasks';

export interface ComputeOptions {
  /** The selected pod, or that of a lesson or slide. */
  followed?: string;
  /** The pod of the step that Follow shows. */
  stepped?: string;
  /** Follow shows a request. The scheduler's scores are hidden, as they would look like the balancer's. */
  followsRequest?: boolean;
  /** The pod whose problem is being read. */
  diagnosed?: string;
  subject?: StepSubject | undefined;
  /** A question is open, so leave out forecasts and diagnoses. */
  isAsking?: boolean;
  hidesScores?: boolean;
  /** The queue has a button that submits a task. */
  submits?: boolean;
}

export interface ComputeContent {
  queue: Queue;
  tiles: Tile[];
  services: Service[];
  /** The heading of the column of scores, or "". */
  scoresTitle: string;
  problem: { pod: Pod; task: string; text: string; isFailing: boolean } | undefined;
}

export interface ComputeScene extends ComputeContent, Omit<Marks, 'right'> {
  minorPx: number;
  line: PlacedQueue;
  rows: PlacedTile[];
  flow: Flow | undefined;
}

/** Secondary text is at least this large, unless names are smaller. */
const MINOR_MIN_PX = { explore: 12, lesson: 12, presenter: 18, slide: 24 };
/** A slide about a Service adds this share of its width to the pods' queues. */
const QUEUES_SHARE = 0.25;
/** In units. Beside a balancer, narrower rows have a column of scores only for a followed pod. */
const SCORES_BESIDE_FLOW_MIN = 390;

/** So many tasks on their way to a node are worth a sentence, even if nothing is wrong. */
const BACKLOG_MIN = 5;

/** Return the pod whose filter results and scores the nodes show, or "". */
function scoredPod(
  history: History,
  past: readonly Landmark[],
  queue: Queue,
  mode: StageMode,
  { followed = '', stepped = '' }: ComputeOptions,
): string {
  if (mode === 'slide') {
    const pod = history.state.get('Pod', followed);
    const isPlaced = at(pod, 'spec', 'nodeName') && at(pod, 'status', 'phase') === 'Pending';
    return isPlaced ? followed : (queue.unschedulable?.id ?? '');
  }
  if (followed || stepped || mode === 'lesson' || queue.blocked) return followed || stepped;
  const waiting = queue.unschedulable?.id;
  return waiting && !isBackgroundName(waiting) ? waiting : justBound(history, past);
}

/** Move the tasks whose binding the leader has proposed from the queue to their nodes. */
function movePicked(state: Entities, queue: Queue, tiles: readonly Tile[]): void {
  for (const [id, { node }] of proposedBindings(state)) {
    const task = queue.tasks.find((waiting) => waiting.id === id && waiting.state === 'pending');
    const tile = tiles.find((candidate) => candidate.id === node);
    if (task === undefined || tile === undefined) continue;
    const share = requestOf(podOf(id, state.get('Pod', id)!), tile.resource) / tile.size;
    tile.tasks.push({ ...task, share, state: 'picked', details: [formatMessage('work', 'picked')] });
    queue.tasks.splice(queue.tasks.indexOf(task), 1);
    queue.pending--;
  }
}

/** Leave out what the step line tells, and the traffic's tasks unless they cannot be placed. */
function quietQueue(queue: Queue, followed: string): void {
  const count = queue.pending + queue.uncommitted;
  if (!queue.isRoutine && !queue.blocked) return;
  const tasks = queue.tasks.filter(({ id }) => id === followed || !isBackgroundName(id));
  queue.pending -= queue.tasks.length - tasks.length;
  Object.assign(queue, { tasks, uncommitted: count - queue.pending });
  if (queue.isRoutine && followed === '')
    queue.reason = count < BACKLOG_MIN ? '' : ui('cluster-queue-arriving', { count });
}

/** Turn the background's tasks grey unless they are followed, and give the user's tasks their full names. */
function markOwners(state: Entities, tasks: readonly Task[], followed: readonly string[]): void {
  for (const task of tasks) {
    task.isBackground = !followed.includes(task.id) && isBackgroundPod(state, task.id);
    if (task.isBackground && ['starting', 'started', 'finished'].includes(task.state)) task.details = [];
    if (!task.isBackground && task.workload === '' && task.version === '')
      task.title = formatMessage('work', 'task-title', { task: task.name });
  }
}

const spreadsOverZones = (state: Entities): boolean =>
  [...state.kind('Deployment').values()]
    .flatMap((deployment) => list(at(deployment, 'spec', 'template', 'spec', 'topologySpreadConstraints')))
    .some((constraint) => at(constraint, 'topologyKey') === 'topology.kubernetes.io/zone');

function problemOf(state: Entities, preferred: string): ComputeContent['problem'] {
  const pods = troubledPods(state);
  const pod =
    pods.find(({ id }) => id === preferred) ?? pods.find((other) => isFailing(state, other)) ?? pods[0];
  if (pod === undefined) return undefined;
  const [task, trouble] = [taskName(state, pod.id), troubleOf(state, pod)];
  return { pod, task, text: ui(`diagnosis-${trouble}`, { task }), isFailing: trouble === 'failing' };
}

export function computeContent(
  history: History,
  failures: NodeFailures,
  mode: StageMode,
  options: ComputeOptions = {},
): ComputeContent {
  const { state, landmarks, cursorSeq, nowUs } = history;
  const { followed = '', isAsking = false, hidesScores = false, subject = {} } = options;
  const past = landmarks.slice(0, landmarks.findLastIndex(({ seq }) => seq <= cursorSeq) + 1);
  const facts = { clockUs: clockTime(past, nowUs), exits: unreportedExits(history) };
  const queue = queueOf(state, past, followed, hidesScores, facts);
  const scored = options.followsRequest ? '' : scoredPod(history, past, queue, mode, options);
  const isSubject = mode === 'slide' || scored === followed || scored === options.stepped;
  const decision = isSubject ? decisionOf(history, scored, hidesScores) : undefined;
  const tiles = tilesOf(state, failures, scored, { ...facts, decision, hideCountdowns: isAsking });
  const isFree = mode === 'explore' || mode === 'presenter';
  if (isFree) quietQueue(queue, followed);
  else if (mode !== 'slide' && queue.pending + queue.uncommitted === 0)
    queue.reason ||= ui('cluster-queue-empty');
  // Lessons and slides teach that a task has no node until its binding commits.
  if (mode === 'explore' && !hidesScores) movePicked(state, queue, tiles);
  const tasks = [...queue.tasks, ...tiles.flatMap((tile) => tile.tasks)];
  if (isFree) markOwners(state, tasks, [followed, options.stepped ?? '']);
  const hasZones =
    Object.keys(subject).length === 0 ||
    tiles.some((tile) => tile.state === 'down') ||
    spreadsOverZones(state);
  const isExplained = mode === 'slide' ? followed !== '' : isSubject;
  for (const tile of tiles) {
    // An outline already shows a lack of room.
    const explainsVerdict = isExplained || (queue.unschedulable !== undefined && !tile.wanted);
    if (explainsVerdict && tile.verdict?.lines.length) tile.note ??= tile.verdict;
    if (!hasZones) tile.zone = '';
  }
  const hasWinner = tiles.some(({ verdict }) => verdict?.score && verdict.kind !== 'filtered');
  return {
    queue,
    tiles,
    services: servicesOf(state, nowUs, history),
    scoresTitle: hasWinner ? formatMessage('work', 'score-for', { task: taskName(state, scored) }) : '',
    problem: isAsking || mode === 'slide' ? undefined : problemOf(state, options.diagnosed || followed),
  };
}

function endingsOf({ queue, problem, scoresTitle }: ComputeContent, mode: StageMode): Endings {
  return {
    scores: scoresTitle,
    problem: problem ? `${problem.text} ${ui('why-short')}` : '',
    why: queue.unschedulable && mode !== 'slide' ? ui('why-short') : '',
  };
}

export function computeScene(
  history: History,
  failures: NodeFailures,
  { width, height, unit, mode }: Frame,
  options: ComputeOptions = {},
): ComputeScene {
  const content = computeContent(history, failures, mode, options);
  const { queue, tiles, services } = content;
  const { followed = '', submits = false } = options;
  const isSlide = mode === 'slide';
  const minorPx = Math.min(14 * unit, Math.max(12 * unit, MINOR_MIN_PX[mode]));
  const gutter =
    services.length > 0 ? GUTTER.width * minorPx + (options.subject?.service ? QUEUES_SHARE * width : 0) : 0;
  const canvas = { width: width - gutter, height, unit, minorPx, followed };
  const balancer = gutter > 0 ? placeBalancer(services, gutter, canvas, !isSlide) : undefined;
  const top = Math.max(queueHeight(submits, canvas), balancer?.h ?? 0) + GAP * unit;
  const hasRoomForScores = !isSlide && (gutter === 0 || canvas.width >= SCORES_BESIDE_FLOW_MIN * unit);
  const rows = placeRows(tiles, top, canvas, {
    hasScores: Boolean(followed || options.stepped) || hasRoomForScores,
    saysFree: mode === 'lesson' && followed !== '',
  });
  const endings = endingsOf(content, mode);
  if (!rows.some(({ labels }) => labels.score)) endings.scores = '';
  const line = placeQueue(queue, endings, submits, canvas);
  if (!line.labels.scores) for (const { labels } of rows) delete labels.score;
  const marks = [line, ...rows].map((part) => part.marks);
  return {
    ...content,
    minorPx,
    line,
    rows,
    flow: balancer && placeFlow(history.state, services, balancer, rows, canvas),
    tasks: marks.flatMap(({ tasks }) => tasks),
    overflows: marks.flatMap(({ overflows }) => overflows),
  };
}
