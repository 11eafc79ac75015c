/** Short names for pods, which a task's square and its log entries share: A, B, C in order of creation. */
import type { Entities } from './state';

/** There is no I or O, which read as a pronoun and as zero. */
const LETTERS = 'ABCDEFGHJKLMNPQRSTUVWXYZ';
const LENGTH_MAX = 3;
/** The number of names from A to ZZZ, after which they repeat. */
const NAMES = LETTERS.length + LETTERS.length ** 2 + LETTERS.length ** 3;

/** Count like a spreadsheet's columns: A to Z, AA, AB and so on. */
const letters = (index: number): string =>
  index < 0 ? '' : letters(Math.floor(index / LETTERS.length) - 1) + LETTERS.charAt(index % LETTERS.length);

/**
 * Return a name of one to three characters for the pod `namespace/name`.
 *
 * A pod named by a short word, such as `db`, keeps it. A pod without a number (see app/world/task_numbers.py), as in an
 * older recording, is named by the end of its name.
 */
export function taskName(state: Entities, id: string): string {
  const word = /^default\/([a-z]{2,3})$/.exec(id)?.[1];
  const number = state.get('task-number', id)?.number;
  if (word !== undefined) return word;
  return typeof number === 'number' ? letters(number % NAMES) : id.replace(/.*\//, '').slice(-LENGTH_MAX);
}

/** Return the ID of a pod that is named with or without its namespace, or "" for an empty name. */
export const podId = (name: string): string => (name === '' || name.includes('/') ? name : `default/${name}`);
