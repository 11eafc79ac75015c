import type { Layout, PageView, Theme } from './app.svelte';
import { localStore, sessionStore } from '../wire/storage';
import { languageOf, type Language } from '../i18n';
import { pageUrl, routePath, runUrl, setUrl } from '../wire/root';
import { DEMO_PREFIX, isDemo } from '../wire/catalog';
import type { Destination, LessonPlace, Moment } from './navigation';
import { SECTIONS, type Section, type ViewId } from './view_names';

export interface Route {
  run?: string;
  at?: Moment;
  view: PageView;
  layout: Layout;
  /** The view of Details, or a former panel. */
  panel?: string;
  /** A former narrow panel. */
  side?: string;
  section?: Section;
}

const PAGES: Readonly<Record<string, PageView>> = { '/runs': 'runs', '/measure': 'measure', '/learn': 'learn', '/practice': 'practice' };

/** Parse the URL: `/r/<run>?at=<seq>` or `?at_us=<us>`, and `view=overview`, `view=panels`, `view=present` or `view=demos`. */
export function parseRoute(url: Pick<Location, 'pathname' | 'search'>): Route {
  const run = /^\/r\/([^/]+)/.exec(routePath(url))?.[1];
  const query = new URLSearchParams(url.search);
  const seq = wholeNumber(query.get('at'));
  const us = wholeNumber(query.get('at_us'));
  return {
    run: run === undefined ? undefined : decodeURIComponent(run),
    at: seq !== undefined ? { seq } : us !== undefined ? { us } : undefined,
    view: PAGES[routePath(url)] ?? (['present', 'demos'] as const).find((view) => view === query.get('view')) ?? 'dash',
    layout: layoutOf(query),
    panel: query.get('panel') ?? (query.has('pod') ? 'why' : query.has('heat') ? 'nodes' : undefined),
    side: query.get('side') ?? undefined,
    section: SECTIONS.find((section) => section === query.get('section')),
  };
}

export const showsRun = (view: PageView): boolean => view === 'dash' || view === 'present';

const POSITION_PARAMETERS = ['lesson', 'demo', 'step', 'try', 'at', 'at_us'];

/** Return a query whose position is a place in a lesson, or none. Steps in the URL start at 1. */
export function withLesson(search: string, place?: (Omit<LessonPlace, 'model'> & { model: { id: string } }) | null): string {
  const query = new URLSearchParams(search);
  for (const name of POSITION_PARAMETERS) query.delete(name);
  if (place) {
    const { model, step, mode } = place;
    query.set(isDemo(model.id) ? 'demo' : 'lesson', model.id.replace(DEMO_PREFIX, ''));
    // A reload while a lesson plays must not skip to the outcome.
    query.set('step', String(mode === 'playing' && !isDemo(model.id) ? step : step + 1));
    if (mode === 'branch') query.set('try', 'on');
  }
  return `?${query}`.replace(/\?$/, '');
}

/** Write a destination to the URL, which has so far named the run `from`. */
export function storeDestination({ run, lesson, history, search }: Destination, from: string | undefined): void {
  if (history === 'keep') return;
  const query = search !== undefined && !lesson ? search : withLesson(search ?? location.search, lesson);
  if (history !== undefined || run !== from) setUrl(run === undefined ? pageUrl('/', query) : runUrl(run, query), history === 'replace' ? 'replaceState' : 'pushState');
  else if (query !== location.search && showsRun(parseRoute(location).view)) setUrl(Object.assign(new URL(location.href), { search: query }));
}

/** Record the moment of a rewound run in the URL, or that the run is live. */
export function storeMoment(moment: { seq: number } | { us: number } | undefined): void {
  if (JSON.stringify(parseRoute(location).at) === JSON.stringify(moment)) return;
  const query = new URLSearchParams(withLesson(location.search));
  if (moment && 'seq' in moment) query.set('at', String(moment.seq));
  else if (moment) query.set('at_us', String(moment.us));
  setUrl(Object.assign(new URL(location.href), { search: String(query) }));
}

/** Parameters that refer to a view, so that a link with one of them opens Details. */
export const VIEW_PARAMETERS = ['panel', 'side', 'section', 'pod', 'heat'];

function layoutOf(query: URLSearchParams): Layout {
  const view = query.get('view');
  if (view === 'overview' || view === 'panels') return view;
  // The lesson view takes the overview's place.
  if (query.has('lesson') || query.has('demo')) return 'overview';
  return view !== 'present' && VIEW_PARAMETERS.some((name) => query.has(name)) ? 'panels' : 'overview';
}

/** Add a history entry for another `view`. */
export function pushView(to: Layout | 'present'): void {
  const url = new URL(location.href);
  url.searchParams.set('view', to);
  setUrl(url, 'pushState');
}

function wholeNumber(text: string | null): number | undefined {
  return text !== null && /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

/** Record the open view of Details in the URL, or that there is none. */
export function storeView(id: ViewId | undefined, method: 'replaceState' | 'pushState'): void {
  const url = new URL(location.href);
  const query = url.searchParams;
  if (query.get('panel') === (id ?? null) && !query.has('side') && (id === undefined) === (layoutOf(query) === 'overview')) return;
  for (const name of VIEW_PARAMETERS) query.delete(name);
  if (query.get('view') !== 'present') {
    if (id === undefined) query.delete('view');
    else query.set('view', 'panels');
  }
  if (id !== undefined) query.set('panel', id);
  if (url.href !== location.href) setUrl(url, method);
}

/** Return a panel option from the URL, defaulting to the first allowed value. */
export function urlOption<Choice extends string>(name: string, allowed: readonly Choice[]): Choice {
  const requested = new URLSearchParams(location.search).get(name);
  return allowed.find((option) => option === requested) ?? allowed[0]!;
}

/** Store a panel option in the URL, unless it is the default. */
export function storeUrlOption(name: string, choice: string, defaultValue: string): void {
  storeUrlOptions(name, choice === defaultValue ? [] : [choice]);
}

/** Return a multi-valued option from the URL. */
export function urlOptions(name: string, limit: number): readonly string[] {
  return [...new Set(new URLSearchParams(location.search).getAll(name))].slice(0, limit);
}

export function storeUrlOptions(name: string, choices: readonly string[]): void {
  const url = new URL(location.href);
  url.searchParams.delete(name);
  for (const choice of choices) url.searchParams.append(name, choice);
  if (urlOptions(name, Infinity).join() !== choices.join()) setUrl(url);
}

/** A link to one moment of one run. */
export function momentLink(origin: string, run: string, seq: number): string {
  return `${origin}/r/${encodeURIComponent(run)}?at=${seq}`;
}

/** Return the link that shows two runs side by side. */
export function sideBySideLink(one: string, other: string, search = ''): string {
  return pageUrl(`/beside/${encodeURIComponent(one)}/${encodeURIComponent(other)}`, search);
}

/** Reload the current page in another language. */
export function switchLanguage(language: Language): void {
  localStore.set(LANGUAGE_KEY, language);
  const url = new URL(location.href);
  url.searchParams.set('lang', language);
  location.assign(url);
}

const THEME_KEY = 'synod-theme';
const LANGUAGE_KEY = 'synod-lang';

export const preferences = {
  theme(): Theme {
    const requested = new URLSearchParams(location.search).get('theme');
    if (requested === 'light' || requested === 'dark') return requested;
    const last = localStore.get(THEME_KEY);
    if (last === 'light' || last === 'dark') return last;
    return matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark';
  },
  saveTheme(theme: Theme): void {
    localStore.set(THEME_KEY, theme);
  },
  /** Return the language: from the URL (remembered for this tab), else that of an offline talk's captions, else the last one chosen, else the browser's preference. */
  language(): Language {
    const requested = new URLSearchParams(location.search).get('lang');
    if (requested !== null) sessionStore.set(LANGUAGE_KEY, requested);
    return languageOf([requested, sessionStore.get(LANGUAGE_KEY), document.documentElement.dataset.captions ?? null, localStore.get(LANGUAGE_KEY), ...navigator.languages]);
  },
};
