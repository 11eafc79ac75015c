/** Turns the commands that an exercise or a challenge offers into buttons that fit the cluster's state. Pure. */
import { formatMessage, has, ui } from '../i18n';
import type { Command } from '../wire/socket';
import { isCordoned } from './load';
import { canPropose, valueName } from './roles';
import { isFullyConnected, list, text, type Entities } from './state';

export interface CommandButton {
  label: string;
  command: Command;
  enabled: boolean;
}

/** Describe a command as an instruction, such as "Kill s1". */
export function commandLabel(command: Command): string {
  const { type, node, value } = command;
  if (type === 'propose-value') return ui('decree-propose-with', { node, value: valueName(text(value)) });
  if (has('ui', `button-${type}`) && !command.replica && (command.way ?? 'both') === 'both')
    return ui(`button-${type}`, command);
  const label = formatMessage('command', type, command);
  return label.charAt(0).toUpperCase() + label.slice(1);
}

/** Return the command, or its opposite if it has already taken effect, so that a button keeps its place. */
function toggled(state: Entities, command: Command): Command {
  const node = text(command.node);
  const health = state.get('node', node)?.state;
  switch (command.type) {
    case 'kill-node':
      return health === 'down' ? { type: 'restart-node', node } : command;
    case 'restart-node':
      return health === 'down' ? command : { type: 'kill-node', node };
    case 'cordon-node':
      return isCordoned(state, node) ? { type: 'uncordon-node', node } : command;
    default:
      return command;
  }
}

function applies(state: Entities, command: Command): boolean {
  const node = text(command.node);
  switch (command.type) {
    case 'propose-value':
      return canPropose(state, node);
    case 'heal-network':
      return !isFullyConnected(state);
    case 'isolate-node':
      return ![...state.kind('fault').values()].some(
        ({ fault, nodes }) => fault === 'isolate' && list(nodes).includes(node),
      );
    default:
      return true;
  }
}

/** Return the button for a command. If `allowed` lacks its opposite, the button is disabled instead of offering that. */
export function commandButton(state: Entities, offered: Command, allowed?: readonly string[]): CommandButton {
  const command = toggled(state, offered);
  if (allowed?.includes(command.type) === false)
    return { label: commandLabel(offered), command: offered, enabled: false };
  return { label: commandLabel(command), command, enabled: applies(state, command) };
}
