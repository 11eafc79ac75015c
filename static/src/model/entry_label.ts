/** Names a log entry in a few characters, such as `x=2` or `A→c1`. Pure. */
import { formatLabel, has, ui } from '../i18n';
import { list, number, type Entities } from './state';
import { podId, taskName } from './task_names';

/** The width of a cell, in Latin characters. */
const WIDTH = 8;
const WIDE = /\p{Script=Han}/gu;

const fits = (text: string): boolean => text.length + (text.match(WIDE)?.length ?? 0) <= WIDTH;
/** Lease renewals and periodic status reports. */
const ROUTINE: ReadonlySet<unknown> = new Set(['lease', 'set-status', 'report-node']);
const isRoutineCommand = (label: unknown): boolean => ROUTINE.has(list(label)[0]);

/** Return whether an entry is known to hold only routine commands. A long batch does not list all of its commands. */
export const isRoutine = (value: readonly unknown[]): boolean =>
  value.length > 0 && value.every(isRoutineCommand);

/** Return whether an entry binds a pod to a node. */
export const bindsPod = (value: readonly unknown[], pod: string): boolean =>
  value.some((label) => list(label)[0] === 'bind' && podId(String(list(label)[1])) === podId(pod));

/** Return the names of a command, most specific first. */
function namesOf(state: Entities, [code = 'no-op', a = '', b = '', c = '']: readonly string[]): string[] {
  const word = (id: string, task = ''): string =>
    has('ui', `entry-${id}`) ? ui(`entry-${id}`, { task }).trim() : id;
  const ofTask = (id: string, pod: string): string[] => [word(id, taskName(state, podId(pod))), word(id)];
  switch (code) {
    case 'put':
      return [`${a}=${b}`, `${a}=…${b.slice(a.length + 3 - WIDTH)}`, code];
    case 'cas':
      return [`${a}:${b}→${c}`, `cas ${a}`, code];
    case 'get':
    case 'del':
    case 'append':
      return [`${code} ${a}`, code];
    case 'bind':
      return [`${taskName(state, podId(a))}→${b}`, ...ofTask(code, a)];
    case 'status':
      return has('ui', `entry-${b.toLowerCase()}`) ? ofTask(b.toLowerCase(), a) : [word('set-status')];
    case 'unschedulable':
    case 'release':
      return ofTask(code, a);
    case 'evict':
    case 'delete':
      return a === 'Pod' ? [ofTask(code, b)[0]!, `−${taskName(state, podId(b))}`] : [`−${a}`, word(code)];
    case 'create':
    case 'register':
      return [`+${a}`, word(code)];
    case 'node':
    case 'report-node':
      return [word('node', a), word('node')];
    case 'reconfigure':
      return [`${b === 'remove' ? '−' : '+'}${c}`, word(code)];
    default:
      return [word(code)];
  }
}

/** Name an entry after its first command that is not routine. */
export function entryLabel(state: Entities, value: readonly unknown[]): string {
  const command = list(value.find((label) => !isRoutineCommand(label)) ?? value[0]);
  if (command[0] === 'more') return ui('entry-more', { count: number(command[1]) + value.length - 1 });
  const names = namesOf(state, command.map(String));
  return names.find(fits) ?? names.at(-1)!;
}

/** Describe all the commands that an entry lists. */
export const entryText = (value: readonly unknown[]): string =>
  (value.length === 0 ? [['no-op']] : value)
    .map((label) =>
      Object.values(formatLabel(list(label)))
        .join(' ')
        .trim(),
    )
    .join('; ');
