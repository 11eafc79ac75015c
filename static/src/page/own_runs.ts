/** Which runs are the viewer's own. A class server knows; any other has no owners, so the browser remembers the runs that it created. */
import type { ListedRun } from '../contract/rest.gen';
import type { RunMeta } from '../history/types';
import type { Access } from '../wire/socket';
import { localStore } from '../wire/storage';

const KEY = 'synod-own-runs';
const REMEMBERED_MAX = 200;

const createdHere = (): string[] => (localStore.get(KEY) ?? '').split(' ').filter(Boolean);

export const rememberOwnRun = (run: string): void => localStore.set(KEY, [...createdHere(), run].slice(-REMEMBERED_MAX).join(' '));

export const wasCreatedHere = (run: string): boolean => createdHere().includes(run);

export const isOwnRun = (meta: RunMeta, access: Access | null): boolean => (access?.role === 'student' ? meta.owner === access.student : !access?.in_class && wasCreatedHere(meta.run));

/** Return whether a run was recorded for a lesson or demo, or improvised during one. Naming it makes it an ordinary run. */
export const isTeachingRun = ({ origin_code, name, note_count }: Pick<ListedRun, 'origin_code' | 'name' | 'note_count'>): boolean => !note_count && ['lesson', 'demo', 'detour'].includes(origin_code) && name === '';

/** Split runs into the viewer's own and the others, keeping their order. */
export function splitByOwner<Run extends RunMeta>(runs: readonly Run[], access: Access | null): [own: Run[], others: Run[]] {
  const own = new Set(runs.filter((run) => isOwnRun(run, access)));
  return [[...own], runs.filter((run) => !own.has(run))];
}
