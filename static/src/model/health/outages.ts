/** Outages in which a leader can commit but no client is served, or a workload has no ready pod. app/world/outages.py records them. */
import type { LeaderChange } from '../../history/types';
import { number, type Entities } from '../state';

/** Return who served clients when: the leadership changes, with no leader during the outages that `state` knows. */
export function serviceChanges(
  state: Entities,
  leaderChanges: readonly LeaderChange[],
): readonly LeaderChange[] {
  let changes = leaderChanges;
  for (const outage of state.kind('outage').values()) {
    const [fromUs, toUs] = [number(outage.from_us), outage.to_us === null ? Infinity : number(outage.to_us)];
    const last = changes.findLast(({ atUs }) => atUs <= toUs);
    if (last === undefined) continue;
    changes = [
      ...changes.filter(({ atUs }) => atUs < fromUs),
      { seq: Math.max(0, last.seq), atUs: fromUs, leader: '' },
      ...(toUs === Infinity ? [] : [{ ...last, atUs: toUs }]),
      ...changes.filter(({ atUs }) => atUs > toUs),
    ];
  }
  return changes;
}

/** Return how much of the time with a leader, `ledUs`, was outside these outages. */
export function servedUs(state: Entities, ledUs: number): number {
  const service = state.get('tally', 'service');
  return (service?.cause ? number(service.led_us) : ledUs) - number(service?.lost_us);
}
