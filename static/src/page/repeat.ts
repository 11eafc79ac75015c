/** Repeats a run with a change, or runs a built-in experiment, and opens the comparison. */
import type { RepeatOptions, RunChange, RunPair } from '../contract/rest.gen';
import { formatMessage, type FieldsOf } from '../i18n';
import { can } from '../wire/backend';
import { getJson, postJson, runPath } from '../wire/rest';
import { retryWithBackoff } from '../wire/retry';
import { navigate, pageUrl } from '../wire/root';
import { sideBySideLink } from './address';
import { rememberOwnRun } from './own_runs';

export const SEEDS = 20;
/** A server decides by itself. A browser simulates several times more slowly, so it settles for ten. */
export const firstSeeds = (): number | undefined => (can('network') ? undefined : 10);

export const compareText = (code: string, fields?: FieldsOf): string =>
  formatMessage('compare', code, fields);

/** `untilUs` defaults to the run's end, and `episode` to its worst. */
export interface Question {
  run: string;
  untilUs?: number | undefined;
  episode?: number | undefined;
}

function searchOf(options: Record<string, string | number | undefined>): string {
  const given = Object.entries(options).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)]],
  );
  return given.length > 0 ? `?${new URLSearchParams(given)}` : '';
}

export const fetchRepeatOptions = (run: string, untilUs?: number): Promise<RepeatOptions> =>
  retryWithBackoff(() => getJson<RepeatOptions>(`${runPath(run)}/repeat${searchOf({ until_us: untilUs })}`));

/** Return the URL of a question's list of changes. `cursor` is an earlier end, which the user may choose there. */
export const remediesUrl = ({ run, untilUs: until, episode }: Question, cursor?: number): string =>
  pageUrl(`/what-if/${encodeURIComponent(run)}`, searchOf({ until, episode, cursor, back: returnRun() }));

export const openRemedies = (question: Question, cursor?: number): void =>
  navigate(remediesUrl(question, cursor));

/** Return the run from which the user came. An experiment repeats another one. */
export const returnRun = (): string | undefined =>
  new URLSearchParams(location.search).get('back') ?? undefined;

function show({ runs }: RunPair, source: string, back = returnRun() ?? source): void {
  for (const run of runs) if (run !== source) rememberOwnRun(run);
  navigate(sideBySideLink(runs[0]!, runs[1]!, back === source ? '' : `?back=${encodeURIComponent(back)}`));
}

export const repeatRun = async ({ run, untilUs, episode }: Question, change: RunChange): Promise<void> =>
  show(
    await postJson(`${runPath(run)}/repeat`, { ...change, until_us: untilUs, episode, settle: true }),
    run,
  );

export const openExperiment = async (property: string, from?: string): Promise<void> =>
  show(await postJson(`/experiments/${property}/open`), '', from);
