/** Finds runs by the texts of their rows, which the page composes and the server's search does not know. */
import { ownerText } from '../class/ownership';
import type { ListedRun, RunSummary } from '../contract/rest.gen';
import { ui } from '../i18n';
import type { AppState } from '../page/app.svelte';
import { ownCluster } from '../page/own_cluster.svelte';
import type { Fold } from './folding';
import { isPlaying, outcomeOf, titleOf } from './outline';
import { factsOf, startedText } from './scene';

const normalized = (text: string): string => text.trim().toLowerCase().replace(/\s+/g, ' ');

interface RowContext {
  app: Pick<AppState, 'isStudent' | 'access'>;
  /** The folds below this run. */
  folds: readonly Fold[];
  now: Date;
}

/** Return what a run's row says. */
export function rowTexts(
  run: ListedRun,
  summary: RunSummary | undefined,
  { app, folds, now }: RowContext,
): string[] {
  const facts = [
    run.run === ownCluster.run && ui('runs-own-cluster'),
    isPlaying(run) && `● ${ui('runs-live')}`,
    ...factsOf(run),
    app.isStudent && ownerText(run, app.access),
    ...folds.map(({ kind, count }) => ui(`runs-fold-${kind}`, { count })),
    run.replay_warnings && ui('replay-warnings', { count: run.replay_warnings }),
  ];
  return [
    titleOf(run, summary),
    run.default_name ?? '',
    facts.filter(Boolean).join(' · '),
    summary ? outcomeOf(run, summary).text : '',
    startedText(run.created_at, now, document.documentElement.lang || undefined),
  ];
}

/** Return whether a text contains a phrase that does not begin inside a number: "5 s" is not in "15 s". */
function contains(text: string, phrase: string): boolean {
  const before = text.split(phrase).slice(0, -1);
  return before.some((part) => !(/^\d/.test(phrase) && /\d[.,]?$/.test(part)));
}

/** Return the server's results, followed by the other `runs` whose row says `query`. */
export function withRowMatches(
  found: readonly ListedRun[],
  runs: readonly ListedRun[],
  query: string,
  textsOf: (run: ListedRun) => string[],
): ListedRun[] {
  const [phrase, known] = [normalized(query), new Set(found.map(({ run }) => run))];
  const says = (one: ListedRun): boolean =>
    phrase === '' || textsOf(one).some((text) => contains(normalized(text), phrase));
  return [...found, ...runs.filter((one) => !known.has(one.run) && says(one))];
}
