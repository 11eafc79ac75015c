/** Names the prepared actions of a live slide, and decides which commands can become one. Pure. */
import { ACTION_BYTES_MAX, ACTIONS_MAX } from '../contract/constants.gen';
import { listText } from '../i18n';
import { commandLabel } from '../model/command_buttons';
import { shorten } from '../model/program_log';
import { unbatch } from '../wire/batch';
import type { Command } from '../wire/socket';
import { slideText } from './slide';

const LABEL_MAX = 60;

const partLabel = (part: Command): string =>
  part.type === 'put-key' ? slideText('action-write', part) : commandLabel(part);

/** Describe what an action does. A talk stores no label, so a button cannot misname its command. */
export function actionLabel(action: Command): string {
  const [first = '', ...others] = unbatch(action).map(partLabel);
  const clauses = others.map((label) => label.charAt(0).toLowerCase() + label.slice(1));
  return listText([first, ...clauses].map((label) => shorten(label, LABEL_MAX)));
}

/** The server can search only JSON for Secret values, and rejects a talk with any other manifest. */
function hasYaml({ manifest, object }: Command): boolean {
  try {
    for (const text of [manifest, object]) if (typeof text === 'string' && text !== '') JSON.parse(text);
    return false;
  } catch {
    return true;
  }
}

/** Return why a command cannot be added to a slide that has `count` actions, or "". */
export function whyNotPrepared(command: Command, count: number): string {
  const json = JSON.stringify(command);
  if (count >= ACTIONS_MAX) return slideText('actions-full', { most: ACTIONS_MAX });
  if (/"Secret\\?"/.test(json)) return slideText('action-secret');
  if (unbatch(command).some(hasYaml)) return slideText('action-yaml');
  return new TextEncoder().encode(json).length > ACTION_BYTES_MAX ? slideText('action-large') : '';
}
