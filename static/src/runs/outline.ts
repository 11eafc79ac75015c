/** Names a run after what happened in it, and states its outcome in a few words. */
import type { ListedRun, RunSummary, ScoreModel } from '../contract/rest.gen';
import { formatMessage, spanText, ui } from '../i18n';
import { displayName } from '../model/run_name';
import { isComparison } from './folding';

type Episode = RunSummary['episodes'][number];

/** A run's summary, with its score if it is an attempt at a challenge. */
export type ScoredSummary = RunSummary & { score?: ScoreModel | null };

export interface Outcome {
  text: string;
  tone?: 'good' | 'bad';
}

/** Runs of these origins are named after their talk, lesson or challenge. */
const TITLED = ['talk', 'demo', 'lesson', 'challenge'];
/** The report finds no leaders, and therefore no outages, in runs of these protocols. */
const LEADERLESS = ['singledecree', 'external'];

export const isPlaying = ({ state, playing }: ListedRun): boolean => state === 'live' && playing;

const nameOf = ({ kind }: Episode): string => formatMessage('episode', `name-${kind}`);
const costOf = ({ cost }: Episode): number =>
  Object.values<number>({ ...cost }).reduce((sum, one) => sum + one, 0);

/** Return a summary's episodes in the order of its incidents, the worst first. */
function rankedEpisodes({ episodes, incidents }: RunSummary): Episode[] {
  const ranks = new Map(incidents.flatMap(({ effects }) => effects.flat()).map((one, rank) => [one, rank]));
  return episodes.toSorted(
    (a, b) => (ranks.get(a.number) ?? ranks.size) - (ranks.get(b.number) ?? ranks.size),
  );
}

export interface Row extends Pick<RunSummary['lines'][number], 'seq' | 'at_us' | 'text'> {
  kind: string;
  /** The worst episode of an incident. */
  episode?: number | undefined;
}

/** Return a summary's lines, with each incident in place of its episodes, and its outcomes. These follow the lines of their instant. */
export function rowsOf({
  lines,
  incidents,
  outcomes,
}: Pick<RunSummary, 'lines' | 'incidents' | 'outcomes'>): Row[] {
  const others = lines.filter(({ episode }) => !episode).map((line) => ({ ...line, episode: undefined }));
  const rows = incidents.map((one) => ({ ...one, kind: 'incident', episode: one.effects[0]?.[0] }));
  const ends = outcomes.map((one) => ({
    seq: one.changed_seq,
    at_us: one.changed_us,
    kind: 'outcome',
    text: one.sentence,
  }));
  return [...others, ...rows, ...ends].sort((a, b) => a.at_us - b.at_us);
}

/** Return the name that the user gave a run, or else one after its worst episode or its tasks. */
export function titleOf(run: ListedRun, summary: RunSummary | undefined): string {
  if (run.change && !run.name) return ui('runs-title-change', { change: run.change });
  const isTitled =
    run.name || isComparison(run) || TITLED.includes(run.origin_code) || run.scenario.startsWith('lesson-');
  if (isTitled || run.protocol === 'external' || !summary) return displayName(run);
  // The outcome of a run that is down is about its current outage, so the title is too.
  const episodes = rankedEpisodes(summary);
  const worst = episodes.find((one) => one.ongoing && one.severity === 'outage') ?? episodes[0];
  const { performance, fault_tolerance } = summary.figures;
  const count = performance.finished_tasks;
  if (!worst) return count ? ui('runs-title-tasks', { count }) : displayName(run);
  const { code = '', arguments: fields } = worst.sustained_by[0] ?? worst.cause ?? {};
  if (worst.kind === 'no-leader' && ['kill-node', 'node-killed'].includes(code) && fields?.role === 'leader')
    return ui('runs-title-killed', { count: fault_tolerance.leaders_killed });
  const title = ui('runs-title-episode', { episode: nameOf(worst), cause: code });
  const object = worst.affected[0]?.split('/')[2];
  return object && worst.affected.length === 1 ? ui('runs-title-object', { object, title }) : title;
}

/** Return the worst fact about a run. It is good only if the whole run is known and nothing went wrong. */
export function outcomeOf(run: ListedRun, summary: ScoredSummary): Outcome {
  // The goal of a challenge may be an outage, so a win replaces the usual outcome.
  if (summary.score?.state === 'won') {
    const { used, at_us } = summary.score;
    return { text: ui('class-result-won', { count: used, seconds: Math.floor(at_us / 1e6) }), tone: 'good' };
  }
  const { availability, consistency } = summary.figures;
  const episodes = rankedEpisodes(summary);
  const worst = episodes.find((one) => one.ongoing || one.severity !== 'warning' || costOf(one) > 0);
  const ongoing = episodes.find((one) => one.ongoing);
  const bad = [
    consistency.violated_checks && ui('runs-outcome-violated', { count: consistency.violated_checks }),
    availability.is_down && ui(isPlaying(run) ? 'runs-outcome-down-now' : 'runs-outcome-not-recovered'),
    availability.downtime_us && ui('runs-outcome-down', { span: spanText(availability.downtime_us) }),
    availability.failed_requests &&
      formatMessage('episode', 'cost-failed-requests', { count: availability.failed_requests }),
    ongoing && nameOf(ongoing),
    worst && costOf(worst) > 0 && nameOf(worst),
  ].find(Boolean);
  if (bad) return { text: bad, tone: 'bad' };
  if (summary.partial) return { text: ui('runs-outcome-partial') };
  if (worst) return { text: ui('runs-outcome-ended', { problem: nameOf(worst) }) };
  if (summary.leaders.length > 0) return { text: ui('runs-outcome-up'), tone: 'good' };
  return { text: ui(`runs-outcome-no-${LEADERLESS.includes(run.protocol ?? '') ? 'violation' : 'leader'}`) };
}
