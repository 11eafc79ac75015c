/** Copies the result of a What if comparison into a talk's step. */
import type {
  ComparisonChart,
  DraftSides,
  NewRepetition,
  RunChange,
  RunComparison,
  RunPair,
  StepComparison,
  TestedChange,
} from '../contract/rest.gen';
import { runUs, type Gaps } from '../geometry/gaps';
import { firstSeeds } from '../page/repeat';
import { deleteJson, getJson, postJson, runPath } from '../wire/rest';
import { poll, retryWithBackoff } from '../wire/retry';
import { sessionStore } from '../wire/storage';

const RECENT_KEY = 'synod-recent-comparisons';
const [RECENT_MAX, POLL_MS] = [5, 400];

/** A chart's healthy time before the first action is at least this long, and otherwise half of the time after it. */
const LEAD_IN_US = 5_000_000;

/** What a chart needs to know of a comparison. It is JSON, so that a tab can keep it. */
export interface ChartRequest {
  runs: readonly string[];
  names: readonly string[];
  /** The second run repeats the first with a change. */
  isChange: boolean;
  /** The name of the figure that the comparison is about. */
  figure: string;
  gaps: readonly Gaps[];
  fromUs: number;
  toUs: number;
}

export function chartRequest(
  result: RunComparison,
  runs: readonly string[],
  { actions, gaps }: Pick<RunComparison, 'actions' | 'gaps'> = result,
): ChartRequest {
  const { names, change, main_figure: figure, until_us: toUs } = result;
  const firstUs = Math.min(...actions.flat().map(({ at_us }) => at_us));
  const fromUs = firstUs < toUs ? Math.max(0, firstUs - Math.max(LEAD_IN_US, (toUs - firstUs) / 2)) : 0;
  return { runs, names, isChange: Boolean(change), figure, gaps, fromUs, toUs };
}

async function chartOf(request: ChartRequest): Promise<ComparisonChart | undefined> {
  const { loadChart } = await import('./comparison_chart');
  return retryWithBackoff(() => loadChart(request));
}

const copyOf = (result: RunComparison): StepComparison => ({
  names: result.names,
  sentence: result.sentence,
  price: result.price,
  verdict: result.actions.flat().some(({ problem }) => problem) ? '' : (result.verdict ?? ''),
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

/** A result, the run that it repeats with a change, and the route of its recorded states or its chart, which are fetched only for a step. */
type Seen = StepComparison & { source?: string; sidesPath?: string; chartRequest?: ChartRequest };

function seenOf(result: RunComparison, runs: readonly string[]): Seen {
  const figure = result.figures[0]?.name ?? '';
  const [atUs, otherUs] = [0, 1].map((side) => runUs(result.gaps[side] ?? [], result.parts_us));
  const opening = `&at_us=${atUs}&other_us=${otherUs}&has_pods=${result.has_pods}`;
  const query = `until_us=${result.until_us}&figure=${figure}${opening}`;
  return {
    ...copyOf(result),
    source: result.change ? result.source : '',
    ...(result.looks_alike && { chartRequest: chartRequest(result, runs) }),
    sidesPath: `${runPath(runs[0]!)}/sides/${encodeURIComponent(runs[1]!)}?${query}`,
  };
}

/** Add the chart, or else the state of each side. If a run has been deleted, the step shows its figure alone. */
export async function withSides({
  sidesPath,
  chartRequest: request,
  ...comparison
}: Seen): Promise<StepComparison> {
  delete comparison.source;
  const chart = request && (await chartOf(request).catch(() => undefined));
  if (chart) return { ...comparison, chart };
  if (sidesPath === undefined) return comparison;
  const found = await retryWithBackoff(() => getJson<DraftSides>(sidesPath)).catch(() => undefined);
  return found?.sides ? { ...comparison, sides: found.sides } : comparison;
}

/** Return the comparisons that this tab has seen, the latest first. */
export const recentComparisons = (): Seen[] => JSON.parse(sessionStore.get(RECENT_KEY) ?? '[]');

export function rememberComparison(result: RunComparison, runs: readonly string[]): void {
  const others = recentComparisons().filter(({ sentence }) => sentence !== result.sentence);
  sessionStore.set(RECENT_KEY, JSON.stringify([seenOf(result, runs), ...others].slice(0, RECENT_MAX)));
}

/** Return the request that reuses the seeds of a tested change. */
export const asTested = ({
  change,
  until_us,
  episode,
}: TestedChange): RunChange & Partial<NewRepetition> => ({
  ...change,
  until_us,
  episode,
});

/** Repeat a run with a change, and wait for the verdict. Return undefined once it is no longer wanted. */
export async function compareChange(
  run: string,
  change: RunChange,
  onProgress: (result: RunComparison) => void = () => undefined,
  isWanted: () => boolean = () => true,
): Promise<StepComparison | undefined> {
  const { runs } = await postJson<RunPair>(`${runPath(run)}/repeat`, { ...change, settle: true });
  const path = `${runPath(runs[0]!)}/comparison/${encodeURIComponent(runs[1]!)}`;
  const first = await retryWithBackoff(() =>
    postJson<RunComparison>(path, { seeds: firstSeeds(), add_seeds: true }),
  );
  const isDone = (result: RunComparison): boolean => (onProgress(result), result.state !== 'running');
  const result = await poll(() => getJson<RunComparison>(path), isDone, POLL_MS, { first, isWanted });
  if (result === undefined) await deleteJson(path);
  else if (result.error) throw new Error(result.error);
  return result && withSides(seenOf(result, runs));
}
