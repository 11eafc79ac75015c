/** What workloads really have, as opposed to what the control plane believes. Pure. */
import type { Pod } from './objects';
import { hasReport } from './report';
import { isUp, memoizeByKinds, nodesOf, type Entities } from './state';

/** See app/world/report/detectors/serving.py. Entries without a report tell only whether the pod's node is up. */
export const isServing = (state: Entities, pod: Pod): boolean =>
  pod.ready &&
  !pod.deleting &&
  (hasReport(state) ? !state.get('not-serving', pod.id) : isUp(state, pod.node));

/** Return whether the cluster has compute nodes, and none of them is running. */
export const hasNoComputeNode = memoizeByKinds(['node'], (state): boolean => {
  const nodes = nodesOf(state, 'compute');
  return nodes.length > 0 && !nodes.some((node) => isUp(state, node));
});
