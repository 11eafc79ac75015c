/** Messages by ID, `SECTION-CODE`. The Fluent files are in app/i18n/locales. */
import { catalog } from './language';
import { resolveId } from './protocol.svelte';
import { BallotArgument, NumberArgument, type FieldsOf, type Part } from './runtime';
import { formatAmount, isBallot, listText, pairsText, formatValue } from './format';

export { LANGUAGES, languageOf, loadLanguage, type Language } from './language';
export { useProtocolTerms } from './protocol.svelte';
export type { FieldsOf, Part } from './runtime';
export * from './format';

export type Section = 'event' | 'stream' | 'refused' | 'term' | 'status' | 'ui' | 'property' | 'command' | 'value' | 'fault' | 'verdict' | 'reason' | 'title' | 'whatif' | 'question' | 'audience' | 'site' | 'program' | 'stage' | 'grid' | 'follow' | 'rule' | 'learn' | 'work' | 'service' | 'request' | 'episode' | 'compare' | 'slide' | 'chart' | 'outcome';

export function has(section: Section, code: string): boolean {
  return catalog.has(`${section}-${code}`);
}

export function codes(section: Section): string[] {
  return catalog.ids.filter((id) => id.startsWith(`${section}-`)).map((id) => id.slice(section.length + 1));
}

function toArgument(name: string, field: unknown): string | NumberArgument | BallotArgument {
  const value = formatAmount(name, field);
  if (typeof value === 'number') return new NumberArgument(value, formatValue(value));
  return isBallot(value) && value[0] !== 0 ? new BallotArgument(value, formatValue(value)) : formatValue(value);
}

/** Formats a message. A code without a message is shown as it is, with its fields. */
export function formatMessage(section: Section, code: string, fields: FieldsOf = {}): string {
  return catalog.text(resolveId(`${section}-${code}`), fields, toArgument) ?? fallback(code, fields).map((part) => part.text).join('');
}

export function messageParts(section: Section, code: string, fields: FieldsOf = {}): Part[] {
  return catalog.parts(resolveId(`${section}-${code}`), fields, toArgument) ?? fallback(code, fields);
}

function fallback(code: string, fields: FieldsOf): Part[] {
  const pairs = Object.entries(fields).map(([name, value]) => `${name} ${formatValue(value)}`);
  return [
    { text: code.replaceAll('-', ' '), strong: true },
    ...(pairs.length === 0 ? [] : [{ text: `: ${pairs.join(', ')}`, strong: false }]),
  ];
}

/** Returns the current protocol's name for a term: `chosen`, or `committed` in Raft. */
export function termName(code: string): string {
  return catalog.text(resolveId(`name-${code}`)) ?? code.replaceAll('-', ' ');
}

/** Returns the title of a built-in scenario, with its protocol if the name selects one. Other names are returned unchanged. */
export function scenarioName(name: string): string {
  const [, base, protocol] = /^([^:]+):(\w+)$/.exec(name) ?? [];
  if (base !== undefined && has('ui', `protocol-${protocol}`)) return `${scenarioName(base)} (${ui(`protocol-${protocol}`)})`;
  return catalog.text(`name-scenario-${name}`) ?? name;
}

/** Formats a message of the `ui` section. */
export function ui(code: string, fields: FieldsOf = {}): string {
  return formatMessage('ui', code, fields);
}

/** A formatted log command. The verb is separate so that it can be shown in bold. */
export interface CommandText {
  verb: string;
  rest: string;
}

/** Labels whose first argument is an identifier, such as `ok` or `yes`, rather than user data. */
const IDENTIFIER_FIRST: ReadonlySet<unknown> = new Set(['reply', 'prevote-reply', 'vote']);

/** `["put", "k3", "17"]` -> put, k3 = 17. The messages in value.ftl name the arguments `$arg0`, `$arg1` and so on. */
export function formatLabel(label: readonly unknown[]): CommandText {
  const [code, ...args] = label;
  if (!has('value', String(code))) return { verb: termName(String(code ?? '')), rest: args.map((arg, at) => (at === 0 && IDENTIFIER_FIRST.has(code) ? termName(formatValue(arg)) : formatValue(arg))).join(' ') };
  // An empty value would leave two spaces, which end the verb.
  if (code === 'cas' && (args[1] ?? '') === '') args[1] = ui('absent');
  const values = code === 'txn' ? args.map((arg) => pairsText(JSON.parse(String(arg) || '{}') as object)) : args;
  const formatted = formatMessage('value', String(code), Object.fromEntries(values.map((arg, at) => [`arg${at}`, arg])));
  const space = formatted.indexOf('  ');
  if (space >= 0) return { verb: formatted.slice(0, space), rest: formatted.slice(space + 2) };
  const cut = formatted.indexOf(' ');
  return cut < 0 ? { verb: formatted, rest: '' } : { verb: formatted.slice(0, cut), rest: formatted.slice(cut + 1) };
}

/** Format a rejection, preferring the server's message. */
export function refusalText(refused: { code?: string; fields?: FieldsOf; sentence?: string }): string {
  if (refused.sentence) return refused.sentence;
  return formatMessage('refused', refused.code ?? 'unknown', refused.fields ?? {});
}

export { listText };
