/** The buttons of a challenge, derived from the command types that it allows. Pure. */
import { ui } from '../../i18n';
import { commandButton, commandLabel, type CommandButton } from '../../model/command_buttons';
import { nodesOf, type Entities } from '../../model/state';
import { activeFaults } from '../faults/scene';
import { partitionCommand } from './actions';

const NODE_COMMANDS = [
  ['kill-node', 'storage'],
  ['drain-node', 'compute'],
  ['cordon-node', 'compute'],
] as const;

export function challengeButtons(state: Entities, allowed: readonly string[]): CommandButton[] {
  const buttons = NODE_COMMANDS.filter(([type]) => allowed.includes(type)).flatMap(([type, role]) =>
    nodesOf(state, role).map((node) => commandButton(state, { type, node }, allowed)),
  );
  const partition = partitionCommand(state);
  if (partition !== undefined && allowed.includes(partition.type))
    buttons.push({ label: ui('challenge-partition', partition), command: partition, enabled: true });
  for (const { title, end } of activeFaults(state)) {
    const label = 'node' in end ? commandLabel(end) : ui('challenge-repair', { fault: title });
    const isOffered = 'node' in end && buttons.some((button) => button.label === label);
    if (allowed.includes(end.type) && !isOffered) buttons.push({ label, command: end, enabled: true });
  }
  return buttons;
}
