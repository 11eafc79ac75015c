/** What workloads really have, as opposed to what the control plane believes. Pure. */
import { familiesOf, podsOf, type Pod } from './objects';
import { isUp, memoizeByKinds, nodesOf, type Entities } from './state';

export const isServing = (state: Entities, pod: Pod): boolean =>
  pod.ready && !pod.deleting && isUp(state, pod.node);

/** Return the workloads and Services without a ready pod, as "Deployment web". See app/world/serving.py. */
export const unavailableOf = (state: Entities): string[] =>
  [...state.kind('unavailable').keys()].map((id) => id.replace(/\/(default\/)?/, ' '));

/**
 * Return how many compute nodes may fail at once, whichever they are, with a node left and a ready pod left in every workload. It is -1
 * if that is already not so, and undefined without compute nodes.
 */
export const nodeTolerance = memoizeByKinds(
  ['Pod', 'ReplicaSet', 'node', 'unavailable'],
  (state: Entities): number | undefined => {
    const nodes = nodesOf(state, 'compute');
    if (nodes.length === 0) return undefined;
    if (state.kind('unavailable').size > 0) return -1;
    const pods = podsOf(state).filter((pod) => pod.owner !== '' && isServing(state, pod));
    const { families, members } = familiesOf(state, pods);
    const places = new Map(
      families.filter(({ serving }) => serving).map(({ id }) => [id, new Set<string>()]),
    );
    for (const pod of pods) places.get(members.get(pod.id) ?? '')?.add(pod.node);
    return (
      [...places.values()].reduce(
        (fewest, { size }) => Math.min(fewest, size),
        nodes.filter((node) => isUp(state, node)).length,
      ) - 1
    );
  },
);
