/** The names of the views of Details. */

/** `events` is the Log view, because released links and lessons use `log` for the replicated log. */
export const VIEW_IDS = ['messages', 'charts', 'state', 'events', 'checks'] as const;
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
  'kubectl',
] as const;
/** A section of the State view. */
export type Section = (typeof SECTIONS)[number];

export const FOCUSES = ['consensus', 'both', 'kubernetes'] as const;
/** The stage's emphasis. */
export type Focus = (typeof FOCUSES)[number];

export interface Place {
  /** Without one, the panel has become part of the stage. */
  view?: ViewId;
  section?: Section;
  focus?: Focus;
  /** The half of the stage that replaces the panel in a lesson, an embed or presenter mode. */
  half?: 'pods' | 'votes';
  /** The background messages that the panel drew, in a range that followed the cursor. */
  also?: readonly ('heartbeats' | 'traffic' | 'kubernetes')[];
}

/** The values of an embed's `view`, with the default first. */
export const EMBED_VIEWS = ['overview', 'messages', 'charts', 'state', 'events'];
