/** The only translation of the panels that the views of Details replaced. Pure. */
import { VIEW_IDS, type Place } from './view_names';

/** Released links, embeds and lessons name these panels. */
const FORMER_PANELS = new Map<string, Place>([
  ['map', {}],
  ['log', { half: 'votes' }],
  ['spacetime', { view: 'messages', also: ['heartbeats', 'traffic', 'kubernetes'] }],
  ['operations', { view: 'messages', also: ['traffic'] }],
  ['inspector', { view: 'state' }],
  ['nodes', { view: 'state', section: 'nodes', focus: 'kubernetes', half: 'pods' }],
  ['workloads', { view: 'state', section: 'workloads', focus: 'kubernetes', half: 'pods' }],
  ['why', { view: 'state', section: 'pods', focus: 'kubernetes' }],
  ['tasks', { view: 'state', section: 'pods', focus: 'kubernetes' }],
  ['clients', { view: 'state', section: 'kubectl' }],
  ['bugs', { view: 'checks' }],
  ['breakit', { view: 'checks' }],
]);

export const FORMER_EMBED_VIEWS = ['map', 'nodes', 'workloads', 'why', 'spacetime', 'log', 'operations'];
export const FORMER_PARAMETERS = ['side', 'pod'];

/** Return where a view or a former panel is. */
export function placeOf(name: string, isTest: boolean): Place {
  // In a test, `log` was the programs' input.
  const view = name === 'log' && isTest ? 'events' : VIEW_IDS.find((id) => id === name);
  return view === undefined ? (FORMER_PANELS.get(name) ?? {}) : { view };
}

/** The former narrow panel of faults is a dialog. */
export const namesFaults = (search: string): boolean => new URLSearchParams(search).get('side') === 'faults';

/** Return a query with the current names for the wide `panel`, the narrow `side` and `pod`. */
export function withCurrentNames(search: string, isTest: boolean): URLSearchParams {
  const query = new URLSearchParams(search);
  const [pod, isPresented] = [query.get('pod'), query.get('view') === 'present'];
  const named = query.get('panel') ?? (pod ? 'why' : query.has('heat') ? 'nodes' : null);
  // Presenter mode never had the narrow panel.
  const side = isPresented ? null : query.get('side');
  const [wide, narrow] = [placeOf(named ?? '', isTest), placeOf(side ?? '', isTest)];
  const { view, section } = wide.view === undefined || (isPresented && wide.half) ? narrow : wide;
  const focus =
    (query.has('panel') ? wide.focus : undefined) ?? (side === 'tasks' ? narrow.focus : undefined);
  // The charts were a section of State.
  query.set('panel', view === 'state' && query.get('section') === 'charts' ? 'charts' : (view ?? ''));
  if (view === undefined && (named ?? side) && query.get('view') === 'panels') query.set('view', 'overview');
  for (const [name, value] of Object.entries({ section, focus, select: pod && `Pod:${pod}` }))
    if (value && !query.has(name)) query.set(name, value);
  return query;
}
