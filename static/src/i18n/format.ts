// Formats plain values from the log: ballots, lists of names, times and counts.

import { HOUR_US, hoursText, seconds as secondsText } from '../geometry/time_text';
import { catalog, punctuation } from './language';
import { resolveId } from './protocol.svelte';

export type Ballot = readonly [round: number, node: string];

export function isBallot(value: unknown): value is Ballot {
  return (
    Array.isArray(value) && value.length === 2 && typeof value[0] === 'number' && typeof value[1] === 'string'
  );
}

/** Format a ballot as the server does: `7.s4`, or `none` for round 0. */
export function ballotText(value: unknown): string {
  if (!isBallot(value) || value[0] === 0) return 'none';
  // A Raft term has at most one leader, so its number is enough.
  return resolveId('name-ballot') !== 'name-ballot' ? String(value[0]) : `${value[0]}.${value[1]}`;
}

/** Ordered by round, then by node: negative when `a` is lower. */
export function compareBallots(a: Ballot, b: Ballot): number {
  if (a[0] !== b[0]) return a[0] - b[0];
  return a[1] < b[1] ? -1 : a[1] > b[1] ? 1 : 0;
}

/** `s1, s2 and s3`. */
export function listText(names: readonly string[]): string {
  if (names.length < 2) return names.join('');
  return names.slice(0, -1).join(punctuation('comma')) + punctuation('and') + names[names.length - 1]!;
}

/** Format the first four names for a short label: `n1, n2, n3, n4 …`. */
export const firstNames = (names: readonly string[]): string =>
  names.slice(0, 4).join(', ') + (names.length > 4 ? ' …' : '');

/** The most items that a message lists by name. */
const LISTED_MAX = 12;

const thousands = new Intl.NumberFormat('en-US');

export function countText(value: number): string {
  return thousands.format(value);
}

/** `12 more` */
export const moreText = (count: number): string => catalog.text('list-more', { count: countText(count) })!;

/** Formats a count with its noun, such as `2 slots`. A noun without an entry in count.ftl is a Kubernetes kind. */
export function plural(count: number, noun: string): string {
  const fields = { count: countText(count), one: noun };
  return catalog.text(`count-${noun.replaceAll(' ', '-')}`, fields) ?? catalog.text('count-other', fields)!;
}

/** Format a virtual time as on the time bar: `12.540`, or `1 h 2 min 03.4` from one hour. */
export const instantText = (us: number): string => secondsText(us, us < HOUR_US ? 3 : 1);

/** Format a duration in a suitable unit: `80 ms`, `1.9 s`, `3 min 5 s`. */
export function spanText(us: number): string {
  const span = Math.max(0, us);
  if (span < 1_000) return `${Math.round(span)} µs`;
  if (span < 999_500) return `${Math.round(span / 1_000)} ms`;
  if (span < 9_950_000) return `${(span / 1_000_000).toFixed(1)} s`;
  const seconds = Math.round(span / 1_000_000);
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return seconds % 60 === 0 ? `${minutes} min` : `${minutes} min ${seconds % 60} s`;
  return hoursText(minutes);
}

/** Format a number by the unit in its field name: `30 %` for 300,000 ppm, `1.0 s` for a million µs. */
export function formatAmount(name: string, value: unknown): unknown {
  if (typeof value !== 'number' || Number.isNaN(value)) return value;
  if (name.endsWith('_ppm')) return `${Number((value / 10_000).toFixed(4))} %`;
  if (name === 'at_us') return `${instantText(value)} s`;
  if (name.endsWith('_us')) return value < 0 ? `-${spanText(-value)}` : spanText(value);
  return value;
}

/** The result of a compute task: `{pi, samples}`, `{primes, upto}` or `{words, distinct, top}`. */
interface TaskResult {
  pi?: unknown;
  primes?: unknown;
  upto?: unknown;
  words?: unknown;
  characters?: number;
  top?: readonly (readonly [word: string, count: number])[];
}

function taskResultText(result: TaskResult): string | undefined {
  if (result.pi !== undefined) return `π ≈ ${formatValue(result.pi)}`;
  if (result.primes !== undefined)
    return catalog.text('ui-result-primes', {
      count: formatValue(result.primes),
      limit: formatValue(result.upto),
    });
  if (typeof result.words !== 'number') return undefined;
  const topWord = result.top?.[0];
  const words = result.characters
    ? catalog.text('ui-result-characters', {
        count: result.characters,
        words: result.words > 0 ? plural(result.words, 'word') : '',
      })
    : plural(result.words, 'word');
  return topWord === undefined
    ? words
    : catalog.text('ui-result-words', { words, top: topWord[0], count: topWord[1] });
}

/** Format the value of an event field. */
export function formatValue(value: unknown): string {
  if (value === null || value === undefined) return '';
  if (typeof value === 'number') return Math.abs(value) >= 10_000 ? countText(value) : String(value);
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (isBallot(value)) return ballotText(value);
  // The label of a single operation: `propose blue`.
  if (Array.isArray(value) && value.length === 1 && Array.isArray(value[0]) && !isBallot(value[0]))
    return value[0].map(formatValue).join(' ');
  if (Array.isArray(value)) {
    const more = value.length > LISTED_MAX ? [moreText(value.length - LISTED_MAX)] : [];
    return listText([...value.slice(0, LISTED_MAX).map(formatValue), ...more]);
  }
  if (typeof value === 'object')
    return (
      taskResultText(value as TaskResult) ?? (Object.keys(value).length === 0 ? '' : JSON.stringify(value))
    );
  // Keys of Kubernetes' default namespace are shown as kubectl shows them, by their bare names.
  return String(value).replace(/^default\//, '');
}

/** Format key-value pairs: `{"k1": "a", "k2": null}` becomes `k1 = a, k2 = ∅`. Empty values are also shown as ∅. */
export function pairsText(values: object): string {
  return Object.entries(values)
    .map(([key, value]) => `${key} = ${formatValue(value) || '∅'}`)
    .join(', ');
}
