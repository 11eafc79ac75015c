/** Copies the result of a What if comparison into a talk's step. */
import type { RunChange, RunComparison, RunPair, StepComparison } from '../contract/rest.gen';
import { firstSeeds } from '../page/repeat';
import { deleteJson, getJson, postJson, runPath } from '../wire/rest';
import { poll, retryWithBackoff } from '../wire/retry';
import { sessionStore } from '../wire/storage';

const RECENT_KEY = 'synod-recent-comparisons';
const [RECENT_MAX, POLL_MS] = [5, 400];

const copyOf = (result: RunComparison): StepComparison => ({
  names: result.names,
  sentence: result.sentence,
  seeds: result.done,
  simulation_version: result.simulation_version,
  remarks: result.notes.join(' '),
  figures: result.figures.map(({ label, texts, values, trend, remark }) => ({
    label,
    texts,
    values,
    trend: trend ?? null,
    remark: remark ?? '',
  })),
});

/** Return the comparisons that this tab has seen, the latest first. */
export const recentComparisons = (): StepComparison[] => JSON.parse(sessionStore.get(RECENT_KEY) ?? '[]');

export function rememberComparison(result: RunComparison): void {
  const others = recentComparisons().filter(({ sentence }) => sentence !== result.sentence);
  sessionStore.set(RECENT_KEY, JSON.stringify([copyOf(result), ...others].slice(0, RECENT_MAX)));
}

/** Repeat a run with a change, and wait for the verdict. Return undefined once it is no longer wanted. */
export async function compareChange(
  run: string,
  change: RunChange,
  onProgress: (result: RunComparison) => void,
  isWanted: () => boolean,
): Promise<StepComparison | undefined> {
  const { runs } = await postJson<RunPair>(`${runPath(run)}/repeat`, { ...change, settle: true });
  const path = `${runPath(runs[0]!)}/comparison/${encodeURIComponent(runs[1]!)}`;
  const first = await retryWithBackoff(() => postJson<RunComparison>(path, { seeds: firstSeeds() }));
  const isDone = (result: RunComparison): boolean => (onProgress(result), result.state !== 'running');
  const result = await poll(() => getJson<RunComparison>(path), isDone, POLL_MS, { first, isWanted });
  if (result === undefined) await deleteJson(path);
  else if (result.error) throw new Error(result.error);
  return result && copyOf(result);
}
