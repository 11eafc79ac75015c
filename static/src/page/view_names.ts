/** The names of the views of Details, and of the panels that they replaced. */

/** `events` is the Log view, because released links and lessons use `log` for the replicated log. */
export const VIEW_IDS = ['messages', 'state', 'events', 'checks'] as const;
export type ViewId = (typeof VIEW_IDS)[number];

export const SECTIONS = [
  'replicas',
  'keys',
  'nodes',
  'pods',
  'workloads',
  'autoscalers',
  'objects',
  'machines',
  'charts',
  'kubectl',
] as const;
/** A section of the State view. */
export type Section = (typeof SECTIONS)[number];

export interface Place {
  view: ViewId;
  section?: Section;
}

/** Former panels that put the stage's emphasis on Kubernetes. */
export const KUBERNETES_PANELS: readonly string[] = ['nodes', 'workloads', 'why'];

/** Released links, embeds and lessons name these panels. */
const FORMER_PANELS = new Map<string, Place>([
  ['spacetime', { view: 'messages' }],
  ['operations', { view: 'messages' }],
  ['inspector', { view: 'state' }],
  ['nodes', { view: 'state', section: 'nodes' }],
  ['workloads', { view: 'state', section: 'workloads' }],
  ['why', { view: 'state', section: 'pods' }],
  ['tasks', { view: 'state', section: 'pods' }],
  ['clients', { view: 'state', section: 'kubectl' }],
  ['bugs', { view: 'checks' }],
  ['breakit', { view: 'checks' }],
]);

/** Return where a view or a former panel is. The others, such as `map`, are on the stage. */
export function placeOf(name: string, isTest: boolean): Place | undefined {
  // In a test, `log` was the programs' input.
  const view = name === 'log' && isTest ? 'events' : VIEW_IDS.find((id) => id === name);
  return view === undefined ? FORMER_PANELS.get(name) : { view };
}
