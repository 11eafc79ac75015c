/** Repeats a run with a change, or runs a built-in experiment, and opens the comparison. */
import type { RepeatOptions, RunChange, RunPair } from '../contract/rest.gen';
import { formatMessage, type FieldsOf } from '../i18n';
import { can } from '../wire/backend';
import { getJson, postJson, runPath } from '../wire/rest';
import { retryWithBackoff } from '../wire/retry';
import { navigate } from '../wire/root';
import { sideBySideLink } from './address';
import { rememberOwnRun } from './own_runs';

export const SEEDS = 20;
/** A browser simulates several times more slowly. Fewer than ten seeds would rarely support a verdict. */
export const firstSeeds = (): number => (can('network') ? SEEDS : 10);

export const compareText = (code: string, fields?: FieldsOf): string =>
  formatMessage('compare', code, fields);

export function fetchRepeatOptions(run: string, untilUs?: number, episode?: number): Promise<RepeatOptions> {
  const query = new URLSearchParams({
    ...(untilUs !== undefined && { until_us: String(untilUs) }),
    ...(episode !== undefined && { episode: String(episode) }),
  });
  return retryWithBackoff(() => getJson<RepeatOptions>(`${runPath(run)}/repeat?${query}`));
}

/** Return the run from which the user came. An experiment repeats another one. */
export const returnRun = (): string | undefined =>
  new URLSearchParams(location.search).get('back') ?? undefined;

function show({ runs }: RunPair, source: string, back = returnRun() ?? source): void {
  for (const run of runs) if (run !== source) rememberOwnRun(run);
  navigate(sideBySideLink(runs[0]!, runs[1]!, back === source ? '' : `?back=${encodeURIComponent(back)}`));
}

export const repeatRun = async (run: string, untilUs: number, change: RunChange): Promise<void> =>
  show(await postJson(`${runPath(run)}/repeat`, { ...change, until_us: untilUs, settle: true }), run);

export const openExperiment = async (property: string, from?: string): Promise<void> =>
  show(await postJson(`/experiments/${property}/open`), '', from);
