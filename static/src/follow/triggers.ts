/** The commands whose effect on the controllers opens the strip. The server must know them: see app/experiments/follow/triggers.py. Pure. */
import { at, list, text, type Entities } from '../model/state';
import type { Command } from '../wire/socket';

const NODE_COMMANDS = ['kill-node', 'pause-node', 'isolate-node', 'drain-node'];
const WORKLOAD_COMMANDS = ['scale-object', 'set-image', 'undo-rollout', 'restart-rollout'];
export const WORKLOAD_KINDS = [
  'Deployment',
  'ReplicaSet',
  'ReplicationController',
  'StatefulSet',
  'DaemonSet',
];

function kindIn(manifest: string): string {
  try {
    return text(at(JSON.parse(manifest), 'kind'));
  } catch {
    return ''; // YAML may have any number of objects.
  }
}

export function startsControllers(state: Entities, command: Command): boolean {
  const isCompute = (node: unknown): boolean => state.get('Node', text(node)) !== undefined;
  const { type } = command;
  if (NODE_COMMANDS.includes(type)) return isCompute(command.node);
  if (type === 'partition') {
    const groups = list(command.groups).map(list);
    return groups.flat().length === state.kind('node').size && groups.some((group) => group.every(isCompute));
  }
  if (type === 'submit-manifest') return WORKLOAD_KINDS.includes(kindIn(text(command.manifest)));
  const changes = WORKLOAD_COMMANDS.includes(type) || (type === 'api-request' && command.verb === 'patch');
  return changes && WORKLOAD_KINDS.includes(text(command.kind));
}
