/** Takes from a run's summary what its entries lack: a report of the current version, and old episodes. Pure. */
import type { RunSummary } from '../../contract/rest.gen';
import { number, record, type Entities } from '../state';
import { UNKNOWN_REPORT, type Episode, type Outage, type Report } from '.';

export interface Summary extends Pick<RunSummary, 'complete' | 'lines' | 'outages'> {
  episodes: readonly Episode[];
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

/** Return the report as of an entry. An episode that was ongoing then has no cost, because only its total is stored. */
export function reportFromSummary(summary: Summary, state: Entities, seq: number, nowUs: number): Report {
  if (summary.lines.some((line) => line.code === 'stopped' && line.seq <= seq)) return UNKNOWN_REPORT;
  const outages = outagesAt(summary, seq, nowUs);
  const downUs = outages.find(({ to_us }) => to_us === null)?.from_us ?? null;
  const begun = summary.episodes.filter((one) => one.seq <= seq);
  const hasEnded = ({ end_seq }: Episode): boolean => end_seq !== null && end_seq <= seq;
  const episodes = begun.map((one): Episode => {
    if (hasEnded(one)) return one;
    const sinceUs = one.severity === 'outage' && downUs !== null ? Math.max(downUs, one.from_us) : null;
    // Only the faults that sustained it last are stored, and they may have come later.
    const sustained_by = one.sustained_by?.every((action) => action.seq <= seq) ? one.sustained_by : [];
    return { ...one, sustained_by, to_us: null, end_seq: null, cost: {}, down_since_us: sinceUs };
  });
  let isLowerBound = summary.partial || summary.omitted_episodes > 0;
  const count = (name: keyof Episode['cost']): number => {
    const counted = begun.filter(({ cost }) => cost[name]);
    isLowerBound ||= !counted.every(hasEnded);
    return sum(counted.map((one) => (hasEnded(one) ? one.cost[name]! : 1)));
  };
  const isWhole =
    !summary.partial && sum(summary.outages.map((line) => number(line.length_us))) >= summary.downtime_us;
  const first = summary.lines.find((line) => ['leader', 'outage'].includes(line.kind) && line.seq <= seq);
  const switched = record(state.get('fault', 'authentication')?.detail).on;
  const figures = {
    measured_from_us: isWhole && first ? first.at_us : null,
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
