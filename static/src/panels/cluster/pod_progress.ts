/** How far one pod has come, from its submission to its result. Pure. */
import type { Landmark } from '../../history/types';
import { ui } from '../../i18n';
import type { History } from '../../model/evictions';
import { isBackgroundPod } from '../../model/pod_colours';
import { at, list, number, text, type Entities } from '../../model/state';
import { podId } from '../../model/task_names';
import { attemptsOf, type Attempt } from '../why/scene';

export interface PodStage {
  id: 'submit' | 'filter' | 'score' | 'bind' | 'run' | 'report';
  /** What happened, or "" if it has not happened yet. */
  result: string;
}

interface Moment {
  state: Entities;
  landmarks: readonly Landmark[];
  cursorSeq: number;
  nowUs: number;
}

/**
 * Return the scheduler's latest decision about a pod. The log reports it only when the binding commits, so a
 * recording is searched for a decision that has been made but not committed. `hideWinner` omits the scores of that one.
 */
export function decisionOf(
  { state, landmarks, cursorSeq, nowUs }: Moment,
  pod: string,
  hideWinner: boolean,
): Attempt | undefined {
  if (state.get('Pod', pod) === undefined) return undefined;
  const attempt = landmarks.find(
    ({ seq, tag, fields }) => seq > cursorSeq && tag === 'pod-bound' && fields.pod === pod,
  )?.fields.attempt;
  if (!attempt || number(at(attempt, 'at_us')) > nowUs)
    return attemptsOf(state.get('placement', pod) ?? {}).at(-1);
  const decision = attemptsOf({ 0: attempt })[0]!;
  if (!hideWinner) return decision;
  return {
    ...decision,
    node: '',
    rows: decision.rows.map((row) => ({ ...row, total: undefined, won: false })),
  };
}

export function podStages(state: Entities, pod: string, decision: Attempt | undefined): PodStage[] {
  const object = state.get('Pod', pod);
  const [node, phase] = [text(at(object, 'spec', 'nodeName')), text(at(object, 'status', 'phase'))];
  const hasEnded = phase === 'Succeeded' || phase === 'Failed';
  const hasStarted =
    ['Running', 'Succeeded'].includes(phase) ||
    list(state.get('memory', node)?.running).some((row) => podId(text(list(row)[0])) === pod);
  // A Job's pods are named after it.
  const isStored = (object ?? state.get('Job', pod.replace(/-\d+$/, ''))) !== undefined;
  return [
    { id: 'submit', result: isStored ? ui('progress-stored') : '' },
    {
      id: 'filter',
      result: decision ? ui('progress-passed', { passed: decision.feasible, nodes: decision.nodes }) : '',
    },
    { id: 'score', result: decision?.node ? ui('progress-best', { node: decision.node }) : '' },
    { id: 'bind', result: node && ui('progress-bound', { node }) },
    { id: 'run', result: hasStarted ? ui('progress-started', { node }) : '' },
    { id: 'report', result: hasEnded ? phase : '' },
  ];
}

/** How long the nodes show their scores after a binding. */
const SCORES_US = 6_000_000;

/** Return the user's pod that has just been bound, or "". `past` has the key events up to the cursor. */
export function justBound({ state, nowUs }: History, past: readonly Landmark[]): string {
  const fromUs = nowUs - SCORES_US;
  const last = past.findLast(
    ({ tag, atUs, fields }) =>
      atUs < fromUs || (tag === 'pod-bound' && !isBackgroundPod(state, podId(text(fields.pod)))),
  );
  return last !== undefined && last.atUs >= fromUs ? podId(text(last.fields.pod)) : '';
}

/** Return the time on the nodes' clocks, which stand still under manual delivery. `landmarks` end at the cursor. */
export function clockTime(landmarks: readonly Landmark[], nowUs: number): number {
  const switches = landmarks.filter(({ tag }) => tag === 'delivery-set');
  return switches.reduce(
    (us, { atUs, fields }, index) =>
      fields.manual ? us - ((switches[index + 1]?.atUs ?? nowUs) - atUs) : us,
    nowUs,
  );
}
