/** Names a log entry in a few characters, such as `x=2` or `A on c1`, and tells the user's entries from the background. Pure. */
import { READS } from '../contract/constants.gen';
import { formatLabel, formatMessage, has, type FieldsOf } from '../i18n';
import { isBackgroundKey, isLoadKey } from './background';
import { isBackgroundPod } from './pod_colours';
import { list, number, text, type Entities } from './state';
import { podId, taskName } from './task_names';

/** The room for a name in a cell and in a sentence, in widths of an average letter. */
const [CELL_WIDTH, SENTENCE_WIDTH] = [8, 16];
const [NARROW, WIDE, DOUBLE] = [/[ fijlrt1:./-]/g, /[A-Zmw]/g, /[\p{Script=Han}→…]/gu];

const countOf = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;
const widthOf = (text: string): number =>
  text.length - 0.45 * countOf(text, NARROW) + 0.3 * countOf(text, WIDE) + 0.85 * countOf(text, DOUBLE);

const WRITES: ReadonlySet<unknown> = new Set(['put', 'cas', 'del', 'append']);
/** The other commands that only a user gives. */
const REQUESTS: ReadonlySet<unknown> = new Set([...READS, 'txn', 'command', 'propose', 'reconfigure']);

/** Return whether a command is a request of the user or places one of their pods. The traffic and Kubernetes issue the rest. */
export function isUserCommand(state: Entities, label: unknown): boolean {
  const [code, subject] = list(label);
  if (code === 'bind') return !isBackgroundPod(state, podId(text(subject)));
  return WRITES.has(code)
    ? !isBackgroundKey(state, subject)
    : REQUESTS.has(code) && !isLoadKey(state, subject);
}

/** Return whether an entry is known to hold a command of the user. A long batch does not list all of its commands. */
export const isUserEntry = (state: Entities, value: readonly unknown[]): boolean =>
  value.some((label) => isUserCommand(state, label));

/** Return whether an entry changes nothing, as when a new leader starts its term or fills a hole. */
export const isNoOp = (value: readonly unknown[]): boolean =>
  value.every((label) => ['no-op', 'leader-started'].includes(text(list(label)[0])));

/** Return an entry's commands that change a key. */
export const keyWrites = (value: readonly unknown[]): (readonly unknown[])[] =>
  value.map(list).filter(([code]) => WRITES.has(code));

/** Return the commands that a replica has stored but not applied. The state lists only the start of a batch. */
export function unappliedCommands(
  state: Entities,
  replica: string,
): { slot: number; command: readonly unknown[] }[] {
  const memory = state.get('memory', replica);
  const commands = [];
  for (let slot = number(memory?.applied) + 1; slot <= number(memory?.last); slot++)
    for (const label of list(state.get('vote', `${slot}/${replica}`)?.value))
      commands.push({ slot, command: list(label) });
  return commands;
}

/** Return whether an entry binds a pod to a node. */
export const bindsPod = (value: readonly unknown[], pod: string): boolean =>
  value.some((label) => list(label)[0] === 'bind' && podId(String(list(label)[1])) === podId(pod));

/** Return the names of a command, most specific first. */
function namesOf(state: Entities, command: readonly unknown[]): string[] {
  const [code = 'no-op', a = '', b = '', c = ''] = command.map(String);
  const word = (id: string, fields: FieldsOf = { name: '' }): string =>
    has('grid', `entry-${id}`)
      ? formatMessage('grid', `entry-${id}`, fields).trim()
      : formatLabel(command).verb;
  const named = (id: string, name: string): string[] => [word(id, { name }), word(id)];
  const ofTask = (id: string, pod: string): string[] => named(id, taskName(state, podId(pod)));
  switch (code) {
    case 'put':
      return [`${a}=${b}`, `${a}=…${b.slice(-3)}`, `${a}=…${b.slice(-2)}`, ...named(code, a)];
    case 'command':
    case 'propose':
      return [a];
    case 'cas':
      return [`${a}:${b}→${c}`, ...named(code, a)];
    case 'get':
    case 'del':
    case 'append':
      return named(code, a);
    case 'bind':
      return [word('placed', { name: taskName(state, podId(a)), node: b }), ...ofTask(code, a)];
    case 'create':
      return a === 'Pod' ? [`${word(code)} ${taskName(state, podId(b))}`, word(code)] : [word(code)];
    // A pod in the phase Running may be in a crash loop, so only its end is named.
    case 'status':
    case 'unschedulable':
      return ofTask(b === 'Succeeded' ? 'succeeded' : 'status', a);
    case 'node':
    case 'report-node':
      return named('status', a);
    case 'reconfigure':
      return named(b === 'remove' ? 'forget-node' : 'add', c);
    default:
      return [word(code)];
  }
}

/** Name an entry after its command about `pod`, or else after the user's command, a placement, a new pod or its first command. */
export function entryLabel(state: Entities, value: readonly unknown[], pod = '', room = CELL_WIDTH): string {
  const own = value.find(
    (label) => pod !== '' && list(label).some((field) => podId(String(field)) === podId(pod)),
  );
  const command = list(
    own ??
      value.find((label) => isUserCommand(state, label)) ??
      value.find((label) => list(label)[0] === 'bind') ??
      value.find((label) => list(label)[0] === 'create' && list(label)[1] === 'Pod') ??
      value[0],
  );
  const names = namesOf(state, command);
  // A command without a name of its own would not say that it is about the pod.
  if (own && names.length === 1) names.unshift(`${names[0]} ${taskName(state, podId(pod))}`);
  return names.find((name) => widthOf(name) <= room) ?? names.at(-1)!;
}

/** Name an entry in a sentence, which has room for a longer key and value. */
export const entryName = (state: Entities, value: readonly unknown[]): string =>
  entryLabel(state, value, '', SENTENCE_WIDTH);

/** Describe all the commands that an entry lists. */
export const entryText = (value: readonly unknown[]): string =>
  (value.length === 0 ? [['no-op']] : value)
    .map((label) =>
      Object.values(formatLabel(list(label)))
        .join(' ')
        .trim(),
    )
    .join('; ');
