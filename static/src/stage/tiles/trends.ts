/** The tiles' figures that depend only on the cluster's state, for each second of the last minute. */
import { healthOf } from '../../model/health';
import { loadOf } from '../../model/load';
import { servicesOf } from '../../model/services';
import type { Entities } from '../../model/state';
import type { Sampler } from './sampler';

/** The replicas that may fail, the most pods on one node, and the longest queue of requests. */
export type Trends = Record<'replicas' | 'pods' | 'queue', number[]>;

export const TREND_READERS = new Map<keyof Trends, (state: Entities) => number>([
  ['replicas', (state) => Math.max(0, healthOf(state).toleratesAtMost)],
  ['pods', (state) => Math.max(0, ...loadOf(state).nodes.map(({ tasks }) => tasks))],
  [
    'queue',
    (state) =>
      Math.max(0, ...servicesOf(state, 0).flatMap(({ endpoints }) => endpoints.map(({ queue }) => queue))),
  ],
]);

/** Return the newest samples without a gap, followed by the current value. */
export function trendsOf(sampler: Pick<Sampler, 'values'>, state: Entities): Trends {
  const trends = [...TREND_READERS].map(([name, read]) => {
    const values = sampler.values(name);
    return [name, [...values.slice(values.lastIndexOf(undefined) + 1), read(state)]];
  });
  return Object.fromEntries(trends) as Trends;
}
