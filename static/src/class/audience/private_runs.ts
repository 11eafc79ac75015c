/** The runs that this tab has had open without showing them to its class. Returning to one must not show it. */
import { sessionStore } from '../../wire/storage';

const KEY = 'synod-private-runs';

const privateRuns = (): (string | undefined)[] => sessionStore.get(KEY)?.split(' ') ?? [];

export const wasSeenInPrivate = (run: string | undefined): boolean => privateRuns().includes(run);

export function markSeenInPrivate(...runs: (string | undefined)[]): void {
  sessionStore.set(KEY, [...new Set([...privateRuns(), ...runs])].filter(Boolean).join(' '));
}
