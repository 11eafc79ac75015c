import { hasLeaders, nodesOf, text, type Entities } from '../model/state';

/** The fields of a demo that the dashboard uses. See docs/reference/scripts.md. */
export interface Demo {
  id: string;
  title: string;
  about: string;
  shows: 'pods' | 'votes';
  scenario?: string;
  from?: string;
  compute?: number;
  cluster?: object;
  source?: string;
  then?: string;
  subject?: Subject;
  order?: number;
}

const SUBJECTS = ['consensus', 'kubernetes', 'incidents', 'other'] as const;
type Subject = (typeof SUBJECTS)[number];

/** Group demos by subject, easiest first. Subjects without demos are omitted. */
export function groupBySubject<T extends { subject?: string; order?: number }>(demos: readonly T[]): { subject: Subject; demos: T[] }[] {
  const sorted = demos.toSorted((a, b) => (a.order ?? 0) - (b.order ?? 0));
  return SUBJECTS.map((subject) => ({ subject, demos: sorted.filter((demo) => (demo.subject ?? 'other') === subject) })).filter((group) => group.demos.length > 0);
}

/** Return whether to offer a demo to viewers of this cluster. The server starts a new run for it if necessary. */
export function isOffered(demo: Demo, state: Entities): boolean {
  if (demo.cluster) return false;
  const scenario = text(state.get('run', 'run')?.scenario);
  // The default scenario has the classroom's machines.
  if (demo.scenario) return [demo.scenario, demo.from].some((name) => name === scenario || (name === 'classroom' && scenario === 'intro'));
  return hasLeaders(state) && nodesOf(state, 'compute').length >= (demo.compute ?? 0);
}
