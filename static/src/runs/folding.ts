/** Folds a run's comparisons and talks under it. */
import type { ListedRun } from '../contract/rest.gen';

export interface Fold {
  key: string;
  source: string;
  kind: 'comparisons' | 'talks';
  count: number;
}

/** Return whether a run is the changed side of a comparison. Its parent is the other side. A name or a note makes it an ordinary run. */
export const isComparison = (run: ListedRun): boolean =>
  run.origin_code === 'repeat' && Boolean(run.parent) && !run.name && !run.note_count;

const kindOf = (run: ListedRun): Fold['kind'] => (run.is_talk ? 'talks' : 'comparisons');
const keyOf = (run: ListedRun): string => `${run.source} ${kindOf(run)}`;

/** Return the folds, and the runs outside the closed ones. A run whose source is not listed is never folded. */
export function fold(
  runs: readonly ListedRun[],
  isOpen: (key: string) => boolean,
): { shown: ListedRun[]; folds: Fold[] } {
  const [byId, folds] = [new Map(runs.map((one) => [one.run, one])), new Map<string, Fold>()];
  for (const run of runs) {
    const [key, source] = [keyOf(run), run.source ?? ''];
    if (byId.has(source) && (run.is_talk || isComparison(run)))
      folds.set(key, { key, source, kind: kindOf(run), count: (folds.get(key)?.count ?? 0) + 1 });
  }
  const isShown = (run: ListedRun): boolean =>
    Boolean(run.name || run.note_count) ||
    !folds.has(keyOf(run)) ||
    (isOpen(keyOf(run)) && isShown(byId.get(run.source!)!));
  return { shown: runs.filter(isShown), folds: [...folds.values()] };
}
