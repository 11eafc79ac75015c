/** The description of what the screen shows of a run, and its form in a URL. The address, Share, embeds and comparisons all use it. */
import type { Layout, Selection } from './app.svelte';
import { FORMER_PARAMETERS, withCurrentNames } from './legacy';
import type { Moment } from './navigation';
import { FOCUSES, SECTIONS, VIEW_IDS, type Focus, type Section, type ViewId } from './view_names';

/** The settings that components keep themselves. Each checks its own values. */
const OPTION_NAMES = [
  // Messages
  ...['range', 'from_us', 'width_us', 'subject', 'also', 'key', 'operation', 'list'],
  // Charts
  ...['chart', 'chart_range'],
  // State and Log
  ...['find', 'heat', 'filter', 'raw'],
  // The stage, and a comparison
  ...['stage', 'hide', 'follow', 'seed', 'outcome'],
] as const;
export type ViewOptions = Partial<Record<(typeof OPTION_NAMES)[number], string>>;

export interface ViewDescription {
  /** Without one, the view follows the run. */
  at?: Exclude<Moment, 'live'>;
  layout?: Layout | 'present';
  /** What replaces the stage. */
  panel?: ViewId;
  section?: Section;
  /** One entity, or several machines. The first one is the subject of the cards. */
  selection?: readonly Selection[];
  /** The charts that the viewer added: `tasks`, or `tasks.c3` for one machine. */
  curves?: readonly string[];
  focus?: Focus;
  options?: ViewOptions;
}

export type ParsedView = ViewDescription & Required<Pick<ViewDescription, 'curves' | 'options'>>;

/** More charts would crowd out the adjacent view. */
export const CURVES_MAX = 8;
/** A server rejects a request line of more than about 4,000 characters. */
const [SELECTED_MAX, OPTION_MAX_CHARS] = [100, 200];

export const wholeNumber = (text: string | null | undefined): number | undefined =>
  /^-?\d{1,15}$/.test(text ?? '') ? Number(text) : undefined;

/** `at_us` is the time. `at` is the last entry shown, which tells the commands of one pause apart. */
function momentOf(query: URLSearchParams): ViewDescription['at'] {
  const [seq, us] = ['at', 'at_us'].map((name) =>
    query.get(name)?.startsWith('-') ? undefined : wholeNumber(query.get(name)),
  );
  if (us === undefined) return seq === undefined ? undefined : { seq };
  return seq === undefined ? { us } : { us, lastSeq: seq };
}

function selectionOf(text: string): Selection[] {
  const [, kind, id] = /^([\w.-]+):(.+)$/.exec(text) ?? [];
  return kind && id ? [{ kind, id }] : [];
}

/** Read a query, also one that an earlier release wrote. Invalid values are ignored. */
export function parseView(search: string, isTest = false): ParsedView {
  const query = withCurrentNames(search, isTest);
  const oneOf = <T extends string>(name: string, values: readonly T[]): T | undefined =>
    values.find((value) => value === query.get(name));
  const all = (name: string, limit: number): string[] => [...new Set(query.getAll(name))].slice(0, limit);
  const [view, panel] = [oneOf('view', ['overview', 'panels', 'present']), oneOf('panel', VIEW_IDS)];
  // A lesson takes the overview's place, and chooses its own panel.
  const layout = view ?? (panel && !query.has('lesson') && !query.has('demo') ? 'panels' : 'overview');
  return {
    at: momentOf(query),
    layout,
    panel: layout === 'overview' ? undefined : (panel ?? (layout === 'panels' ? 'messages' : undefined)),
    section: oneOf('section', SECTIONS),
    selection: all('select', SELECTED_MAX).flatMap(selectionOf),
    curves: all('curve', CURVES_MAX),
    focus: oneOf('focus', FOCUSES),
    options: Object.fromEntries(
      OPTION_NAMES.flatMap((name) => (query.get(name) ? [[name, query.get(name)]] : [])),
    ),
  };
}

/** Return the query `base` with this view in place of the one that it named. It is "" or starts with `?`. */
export function viewSearch(view: ViewDescription, base = ''): string {
  const query = new URLSearchParams(base);
  const { at, layout, selection = [], options } = view;
  const values = {
    at_us: at && 'us' in at ? Math.floor(at.us) : undefined,
    at: at && ('us' in at ? at.lastSeq : at.seq),
    // Without a layout, a talk opens in presenter mode.
    view: layout === 'overview' && !query.has('demo') ? undefined : layout,
    panel: view.panel,
    section: view.section,
    select: selection.slice(0, SELECTED_MAX).map(({ kind, id }) => `${kind}:${id}`),
    curve: view.curves,
    focus: view.focus,
    ...Object.fromEntries(OPTION_NAMES.map((name) => [name, options?.[name]?.slice(0, OPTION_MAX_CHARS)])),
  };
  for (const name of FORMER_PARAMETERS) query.delete(name);
  for (const [name, value] of Object.entries(values)) {
    query.delete(name);
    for (const one of [value ?? []].flat()) if (one !== '') query.append(name, String(one));
  }
  return `?${query}`.replace(/\?$/, '');
}

/** The same for an embed, whose `view` names the panel. Checks needs more than an embed's token may read. */
export function embedSearch({ panel, ...view }: ViewDescription, base: string): string {
  const query = new URLSearchParams(viewSearch({ ...view, layout: undefined }, base));
  query.set('view', panel === undefined || panel === 'checks' ? 'overview' : panel);
  return `?${query}`;
}
