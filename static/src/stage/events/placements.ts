/** Where the attempts of a Job's tasks were placed, and the scheduler's reasons. Pure. */
import { formatMessage } from '../../i18n';
import { lastAttempt } from '../../model/attempts';
import { placementReason } from '../../model/placement_reason';
import type { Entities } from '../../model/state';
import { taskName } from '../../model/task_names';

export interface Placement {
  pod: string;
  title: string;
  reason: string;
}

const LISTED_MAX = 50;

/** Return the placements of the pods that still exist. */
export function placementsOf(state: Entities, uid: unknown): Placement[] {
  const pods = [...state.kind('task-number')].filter(([, { job }]) => job === uid).slice(0, LISTED_MAX);
  return pods.flatMap(([pod]) => {
    const attempt = lastAttempt(state, pod);
    if (!attempt?.node) return [];
    const title = formatMessage('outcome', 'placement', { task: taskName(state, pod), node: attempt.node });
    return { pod, title, reason: placementReason(state, pod, attempt) };
  });
}
