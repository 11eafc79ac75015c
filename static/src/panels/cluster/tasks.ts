/** What the Kubernetes drawing shows of pods and compute nodes. Pure. */
import { ui } from '../../i18n';
import { isFailing } from '../../model/diagnosis';
import { failureLines, failureSentence } from '../../model/eviction_text';
import { NO_FAILURES, type NodeFailures } from '../../model/evictions';
import { boundPods, loadOf, type NodeLoad } from '../../model/load';
import type { Pod } from '../../model/objects';
import { familyStyles } from '../../model/pod_colours';
import { at, byName, list, nodesOf, number, record, text, type Entities } from '../../model/state';
import { podId, taskName } from '../../model/task_names';
import { selectorOf } from '../../model/workloads';
import { attemptsOf, type Attempt, type Verdict } from '../why/scene';

export interface Task {
  id: string;
  /** The short name that its log entries also show. */
  name: string;
  /** Its workload and version, such as `shop:2`. */
  workload: string;
  /** The index of its workload's colour. */
  hue: number;
  state: 'pending' | 'starting' | 'unready' | 'failing' | 'running' | 'stopped' | 'terminating' | 'lingering';
  /** Its state unless it is running or just waiting, or the node that it is nominated for. */
  detail: string;
  /** A disruption budget currently forbids evicting it. */
  guarded: boolean;
  description: string;
}

/** The lines at the bottom of a tile, the most important one last. */
export interface Note {
  kind: 'failure' | 'chosen' | 'scored' | 'filtered';
  lines: string[];
  description: string;
}

/** One compute node or, in a large cluster, one zone. */
export interface Tile {
  id: string;
  isZone: boolean;
  title: string;
  zone: string;
  state: NodeLoad['state'];
  label: string;
  tasks: Task[];
  /** The share of its CPU that pods have requested. */
  cpu: number;
  note?: Note | undefined;
}

/** Larger clusters are drawn by zone. */
export const TILES_MAX = 12;

export const byAge = (a: Pod, b: Pod): number => a.sinceUs - b.sinceUs || byName(a.name, b.name);

/** Return a pod's workload with its image's tag: `shop:2`, or `shop nginx:2` if the image has another name. */
function workloadOf(state: Entities, pod: Pod): string {
  const { family } = familyStyles(state).get(pod.id)!;
  const image = text(at(list(at(state.get('Pod', pod.id), 'spec', 'containers'))[0], 'image'));
  const [, name, tag] = /([^/:@]+):([^/:@]+)$/.exec(image) ?? [];
  if (tag === undefined) return family;
  return name === family ? `${family}:${tag}` : `${family} ${name}:${tag}`;
}

function isGuarded(state: Entities, pod: Pod): boolean {
  const labels = record(at(state.get('Pod', pod.id), 'metadata', 'labels'));
  return [...state.kind('PodDisruptionBudget')].some(
    ([id, budget]) =>
      id.split('/')[0] === pod.id.split('/')[0] &&
      number(at(budget, 'status', 'disruptionsAllowed')) === 0 &&
      selectorOf(at(budget, 'spec', 'selector'))(labels),
  );
}

function stateOf(state: Entities, pod: Pod): Task['state'] {
  if (pod.node === '') return 'pending';
  if (pod.deleting) {
    // A kubelet that is cut off does not learn of the deletion.
    const runs = list(state.get('memory', pod.node)?.running).some((row) => list(row)[0] === pod.id);
    return runs && state.get('node', pod.node)?.state === 'up' ? 'lingering' : 'terminating';
  }
  if (['down', 'paused'].includes(text(state.get('node', pod.node)?.state))) return 'stopped';
  if (isFailing(state, pod)) return 'failing';
  return pod.phase !== 'Running' ? 'starting' : pod.ready ? 'running' : 'unready';
}

const failureText = ({ status }: Pod): string => (status === 'Running' ? ui('task-state-unready') : status);

export function taskOf(cluster: Entities, pod: Pod): Task {
  const state = stateOf(cluster, pod);
  const name = taskName(cluster, pod.id);
  const nominated = text(at(cluster.get('Pod', pod.id), 'status', 'nominatedNodeName'));
  const stateText = state === 'failing' ? failureText(pod) : ui(`task-state-${state}`);
  return {
    id: pod.id,
    name,
    workload: workloadOf(cluster, pod),
    hue: familyStyles(cluster).get(pod.id)!.hue,
    state,
    detail: state === 'pending' ? nominated && `→ ${nominated}` : state === 'running' ? '' : stateText,
    guarded: state !== 'pending' && isGuarded(cluster, pod),
    // Most tasks of a crowded cluster are only counted, so format this on demand.
    get description() {
      return ui('task-description', { task: name, pod: pod.name, node: pod.node, state: stateText });
    },
  };
}

function cpuShare(state: Entities, nodes: readonly string[]): number {
  const pods = nodes.flatMap((node) => boundPods(state).get(node) ?? []);
  const requested = pods.reduce((sum, pod) => sum + pod.cpuMilli, 0);
  const capacity = nodes.reduce((sum, node) => sum + number(state.get('node', node)?.cpu_milli), 0);
  return capacity === 0 ? 0 : Math.min(1, requested / capacity);
}

/** Describe how the scheduler filtered or scored a node for a pod. */
function verdictNote({ node, refusals, total, won }: Verdict, task: string): Note {
  const reasons = refusals.flatMap(([, texts]) => texts);
  if (reasons.length > 0) {
    const description = ui('task-filtered-about', { node, task, reasons });
    return { kind: 'filtered', lines: [reasons[0]!], description };
  }
  // The scheduler skips scoring if only one node passes the filters.
  const line = total === undefined ? ui('task-passed') : ui('task-score', { total });
  const description = ui('task-score-about', { node, task, result: line });
  return { kind: won ? 'chosen' : 'scored', lines: [won ? `${line} ✓` : line], description };
}

interface NoteOptions {
  /** The scheduler's decision about the followed pod. By default, the latest that is committed. */
  decision?: Attempt | undefined;
  /** Say what Kubernetes believes of a failed node, but not what it will do. */
  hideCountdowns?: boolean;
}

function notesOf(
  state: Entities,
  { nowUs, failures }: NodeFailures,
  pod: string,
  options: NoteOptions,
): Map<string, Note> {
  const verdicts = (options.decision ?? attemptsOf(state.get('placement', pod) ?? {}).at(-1))?.rows ?? [];
  const notes = new Map(
    verdicts.map((verdict) => [verdict.node, verdictNote(verdict, taskName(state, pod))]),
  );
  for (const failure of failures) {
    const lines = failureLines(failure, nowUs).slice(0, options.hideCountdowns ? 1 : 2);
    const description = options.hideCountdowns ? lines[0]! : failureSentence(failure, nowUs);
    notes.set(failure.node, { kind: 'failure', lines, description });
  }
  return notes;
}

function nodeTile(state: Entities, { node, state: condition }: NodeLoad, note: Note | undefined): Tile {
  return {
    id: node,
    isZone: false,
    title: node,
    zone: text(state.get('node', node)?.zone),
    state: condition,
    label: condition === 'up' ? '' : ui(condition === 'down' ? 'cluster-crashed' : `load-${condition}`),
    tasks: (boundPods(state).get(node) ?? []).toSorted(byAge).map((pod) => taskOf(state, pod)),
    cpu: cpuShare(state, [node]),
    note,
  };
}

function zoneTile(state: Entities, zone: string, members: readonly NodeLoad[]): Tile {
  const nodes = members.map(({ node }) => node);
  const label = ui('cluster-zone-summary', {
    nodes: members.length,
    running: members.reduce((sum, load) => sum + load.tasks, 0),
    down: members.filter((load) => ['down', 'paused', 'cut'].includes(load.state)).length,
  });
  const title = zone === '' ? ui('view-nodes') : ui('cluster-zone-name', { zone });
  return {
    id: `zone ${zone}`,
    isZone: true,
    title,
    zone: '',
    state: 'up',
    label,
    tasks: [],
    cpu: cpuShare(state, nodes),
  };
}

function zoneTiles(state: Entities, loads: readonly NodeLoad[]): Tile[] {
  const zones = new Map<string, NodeLoad[]>();
  for (const load of loads) {
    const zone = text(state.get('node', load.node)?.zone);
    (zones.get(zone) ?? zones.set(zone, []).get(zone)!).push(load);
  }
  if (zones.size > TILES_MAX) return [zoneTile(state, '', loads)];
  return [...zones].sort(([a], [b]) => byName(a, b)).map(([zone, members]) => zoneTile(state, zone, members));
}

/** Describe the compute nodes. `followed` is the ID of a pod whose filter results and scores they show, or "". */
export function tilesOf(
  state: Entities,
  failures = NO_FAILURES,
  followed = '',
  options: NoteOptions = {},
): Tile[] {
  const { nodes } = loadOf(state);
  if (nodes.length > TILES_MAX) return zoneTiles(state, nodes);
  const notes = notesOf(state, failures, followed, options);
  return nodes.map((load) => nodeTile(state, load, notes.get(load.node)));
}

/** Label a healthy node with the cores that no pod has requested. */
export function withFreeCores(state: Entities, tile: Tile): Tile {
  const cores = Math.round(((1 - tile.cpu) * number(state.get('node', tile.id)?.cpu_milli)) / 100) / 10;
  return { ...tile, label: tile.label || ui('progress-free', { cores: String(cores) }) };
}

/** Return whether `name`, with or without its namespace, refers to the pod with this ID. */
export const isPod = (id: string, name: string): boolean => id === podId(name);

export const hasComputeNodes = (state: Entities): boolean => nodesOf(state, 'compute').length > 0;
