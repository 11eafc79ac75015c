/** What a check is given, and how it reads formatted fields. */
import type { LogReading, Loose } from './log.testing';

/** One message: its ID without a protocol's prefix, its arguments and its text. */
export interface Statement {
  code: string;
  fields: Loose;
  text: string;
}

/** A piece of text that a user sees. */
export interface Shown {
  /** Such as "status", "tile" or "replica". */
  place: string;
  /** What it is about, such as a machine or a property. */
  subject?: string;
  text: string;
  /** Whatever else is claimed along with the text, such as a colour or a period. It is never evidence. */
  data: Loose;
  statements: Statement[];
}

/** All that is shown at one moment, and the log up to then. */
export interface Screen {
  log: LogReading;
  items: Shown[];
}

/** Returns whether a statement is true. It may also throw. */
export type Check = (fields: Loose, log: LogReading, shown: Shown, screen: Screen) => boolean;
export type Checks = Record<string, Check>;
/** Rules about a whole screen, by name. */
export type Relations = Record<string, (screen: Screen) => boolean>;

export const shownAt = ({ items }: Screen, place: string, subject?: string): Shown[] =>
  items.filter((item) => item.place === place && (subject === undefined || item.subject === subject));

export const says = ({ statements }: Shown, code: RegExp): boolean =>
  statements.some((statement) => code.test(statement.code));

/** Return the machines in a list or a text. */
export const namesIn = (value: unknown): string[] => String(value).match(/\b(?:[scwx]|api)\d+\b/g) ?? [];

export const sameSet = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.every((item) => b.includes(item)) && b.every((item) => a.includes(item));

const UNITS_US: Record<string, number> = { µs: 1, ms: 1e3, s: 1e6, min: 6e7 };

/**
 * Return whether a text such as "1 min 3 s" is a length of time, rounded to its last digit. "" is no time.
 * An approximate text may be off by a further `share` of it.
 */
export function isSpan(text: string, lengthUs: number, share = 0): boolean {
  let [totalUs, stepUs] = [0, 0];
  for (const [, amount, decimals = '', unit] of text.matchAll(/(\d+(?:\.(\d+))?) (µs|ms|s|min)/g)) {
    totalUs += Number(amount) * UNITS_US[unit!]!;
    stepUs = Math.min(1e6, UNITS_US[unit!]!) / 10 ** decimals.length;
  }
  return Math.abs(totalUs - lengthUs) <= stepUs / 2 + 1 + share * lengthUs;
}
