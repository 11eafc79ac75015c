/** Takes from a run's summary what its entries lack: a report of the current version, and old episodes. Pure. */
import type { RunSummary } from '../../contract/rest.gen';
import { number, record, type Entities } from '../state';
import { hasReport, UNKNOWN_REPORT, type Episode, type Outage, type Report } from '.';
import type { Outcome } from './outcomes';

export interface Summary extends Pick<RunSummary, 'complete' | 'lines' | 'outages'> {
  episodes: readonly Episode[];
  outcomes?: readonly Outcome[];
  services?: RunSummary['services'];
  downtime_us: number;
  omitted_episodes: number;
  partial: boolean;
}

/** The cluster state keeps this many outages and ended episodes. */
const KEPT_MAX = 100;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function outagesAt({ outages }: Summary, seq: number, nowUs: number): Outage[] {
  return outages.flatMap((line) => {
    const endUs = line.at_us + number(line.length_us);
    return line.seq > seq ? [] : { from_us: line.at_us, to_us: line.ongoing || endUs > nowUs ? null : endUs };
  });
}

/** Return an episode as it was at an entry before its end. downUs: since when the cluster was down then. */
function asOngoing(episode: Episode, state: Entities, seq: number, downUs: number | null): Episode {
  const isDown = episode.severity === 'outage' && episode.kind !== 'election-loop' && downUs !== null;
  const down_since_us = isDown ? Math.max(downUs, episode.from_us) : null;
  // Only the faults that sustained it last are stored. They may have come later, or have been repaired by then.
  const sustained_by = episode.sustained_by.every((action) => action.seq <= seq) ? episode.sustained_by : [];
  const activeUs = [...state.kind('problem').values()].map(({ cause }) => record(cause).at_us);
  const is_recovering = hasReport(state) && !sustained_by.some(({ at_us }) => activeUs.includes(at_us));
  const origins = episode.origins.filter((action) => action.seq <= seq);
  const ongoing = { down_since_us, to_us: null, end_seq: null, cost: {} };
  return { ...episode, ...ongoing, sustained_by, is_recovering, origins };
}

/** Return the election in progress, if a loop has since taken over its episode. */
function electionInLoop(
  { episodes }: Summary,
  nowUs: number,
  downUs: number | null,
  known: Episode[],
): Episode[] {
  const loop = episodes.find(
    ({ kind, from_us, to_us }) => kind === 'election-loop' && from_us <= nowUs && nowUs < (to_us ?? Infinity),
  );
  if (!loop || downUs === null || known.some(({ down_since_us }) => down_since_us !== null)) return [];
  const ongoing = { from_us: downUs, down_since_us: downUs, to_us: null, end_seq: null, cost: {} };
  return [{ ...loop, ...ongoing, kind: 'no-leader' }];
}

/** Return the report as of an entry. An episode that was ongoing then has no cost, because only its total is stored. */
export function reportFromSummary(summary: Summary, state: Entities, seq: number, nowUs: number): Report {
  if (summary.lines.some((line) => line.code === 'stopped' && line.seq <= seq)) return UNKNOWN_REPORT;
  const outages = outagesAt(summary, seq, nowUs);
  const downUs = outages.find(({ to_us }) => to_us === null)?.from_us ?? null;
  const begun = summary.episodes.filter((one) => one.seq <= seq);
  const hasEnded = ({ end_seq }: Episode): boolean => end_seq !== null && end_seq <= seq;
  const episodes = begun.map((one) => (hasEnded(one) ? one : asOngoing(one, state, seq, downUs)));
  episodes.push(...electionInLoop(summary, nowUs, downUs, episodes));
  let isLowerBound = summary.partial || summary.omitted_episodes > 0;
  const count = (name: keyof Episode['cost']): number => {
    const counted = begun.filter(({ cost }) => cost[name]);
    isLowerBound ||= !counted.every(hasEnded);
    return sum(counted.map((one) => (hasEnded(one) ? one.cost[name]! : 1)));
  };
  const isWhole =
    !summary.partial && sum(summary.outages.map((line) => number(line.length_us))) >= summary.downtime_us;
  const first = summary.lines.find((line) => ['leader', 'outage'].includes(line.kind) && line.seq <= seq);
  // The summary does not say for how long delivery was manual.
  const isTimed = !summary.lines.some((line) => line.code === 'set-delivery' && line.seq <= seq);
  const switched = record(state.get('fault', 'authentication')?.detail).on;
  const figures = {
    measured_from_us: isWhole && isTimed && first ? first.at_us : null,
    downtime_us: sum(outages.map(({ from_us, to_us }) => (to_us ?? from_us) - from_us)),
    down_since_us: downUs,
    authentication: Boolean(switched ?? record(state.get('run', 'run')?.constants).authentication ?? true),
    stale_reads: count('stale_reads'),
    overwritten_writes: count('overwritten_writes'),
    accepted_forgeries: count('accepted_forgeries'),
    rejected_messages: sum([...state.kind('node').values()].map(({ refused }) => number(refused))),
  };
  return { figures, isLowerBound, isFromSummary: true, episodes, outages };
}

/** Return the time up to which the cluster state may have dropped outages or episodes, or -1. */
export function droppedUntilUs({ episodes, outages }: Report): number {
  const until = (kept: readonly Outage[]): number =>
    kept.length < KEPT_MAX ? -1 : Math.min(...kept.map(({ to_us }) => to_us ?? Infinity));
  return Math.max(until(outages), until(episodes.filter(({ to_us }) => to_us !== null)));
}

/** Add the ended outages and episodes that the cluster state has dropped. */
export function withDropped(report: Report, summary: Summary): Report {
  const kept = new Set(report.episodes.map((one) => one.number));
  const firstUs = Math.min(...report.outages.map(({ from_us }) => from_us));
  const episodes = summary.episodes.filter((one) => one.to_us !== null && !kept.has(one.number));
  const outages = outagesAt(summary, Infinity, firstUs).filter(({ to_us }) => to_us !== null);
  return { ...report, episodes: [...episodes, ...report.episodes], outages: [...outages, ...report.outages] };
}
