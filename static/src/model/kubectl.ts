/** The kubectl equivalent of a command. */
import type { Command } from '../wire/socket';
import { text } from './state';

function argumentsOf(command: Command): string | undefined {
  const { type, node, name } = command;
  const object = `${(text(command.kind) || 'Deployment').toLowerCase()}/${name}`;
  const known: Readonly<Record<string, string>> = {
    'cordon-node': `cordon ${node}`,
    'uncordon-node': `uncordon ${node}`,
    'drain-node': `drain ${node} --ignore-daemonsets --force`,
    'remove-node': `delete node ${node}`,
    'delete-pod': `delete pod ${name}`,
    'delete-object': `delete ${object}`,
    'scale-object': `scale ${object} --replicas=${command.replicas}`,
    'set-image': `set image ${object} ${command.container}=${command.image}`,
    'undo-rollout': `rollout undo ${object}`,
    'restart-rollout': `rollout restart ${object}`,
    'pause-rollout': `rollout pause ${object}`,
    'resume-rollout': `rollout resume ${object}`,
  };
  return known[type];
}

/** Return the command line, or undefined if there is none. */
export function kubectlOf(command: Command): string | undefined {
  const [line, namespace] = [argumentsOf(command), text(command.namespace) || 'default'];
  return line && `kubectl ${line}${namespace === 'default' ? '' : ` -n ${namespace}`}`;
}
