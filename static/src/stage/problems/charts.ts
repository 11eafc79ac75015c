/** The chart that shows each tile and each problem, and its range, both as in the address. Pure. */
import { incidentKey, type Episode, type Report } from '../../model/report';
import type { Cause } from './causes';

export type ChartLink = [chart: string, range: string];

const LAST_MINUTE = 'last-60';
/** The normal behaviour before a problem, for comparison. */
const MARGIN_S = 15;
const ABOUT_PODS = /^(task|job|pods|workload|rollout|crash|drain|kubernetes)-/;

/** Each has the period over which its tile is computed. */
const TILES: Readonly<Record<string, ChartLink>> = {
  availability: ['writes', ''],
  performance: ['write-latency', LAST_MINUTE],
  consistency: ['commits', ''],
  'fault-tolerance': ['may-fail', LAST_MINUTE],
  scalability: ['sent', LAST_MINUTE],
  security: ['received', ''],
  'load-balance': ['imbalance', LAST_MINUTE],
};
const REQUEST_TILES: Readonly<Record<string, ChartLink>> = {
  availability: ['requests', LAST_MINUTE],
  performance: ['request-latency', LAST_MINUTE],
  'load-balance': ['request-latency', LAST_MINUTE],
};

/** `cursorUs` is undefined while the page follows the run. */
export function tileChart(
  code: string,
  subject: 'reads' | 'requests' | undefined,
  cursorUs?: number,
): ChartLink {
  const [chart, range] = (subject === 'requests' ? REQUEST_TILES : TILES)[code]!;
  const endS = Math.ceil((cursorUs ?? 0) / 1e6);
  const isPast = cursorUs !== undefined && range === LAST_MINUTE;
  return [subject === 'reads' ? 'read-latency' : chart, isPast ? `${Math.max(0, endS - 60)}-${endS}` : range];
}

function episodeChart({ kind, affected }: Episode): string {
  const service = affected.find((id) => id.startsWith('Service/'))?.slice('Service/'.length);
  if (kind === 'requests-failing') return service ? `requests.${service}` : 'requests';
  return ABOUT_PODS.test(kind) ? 'tasks' : 'writes';
}

/** A fault without an episode has at most slowed the cluster. The range stays open while the page follows the run. */
export function problemChart(
  { key, problems, atUs }: Cause,
  { episodes }: Report,
  cursorUs?: number,
): ChartLink {
  const episode =
    problems.find((one) => one.episode)?.episode ??
    episodes.find(({ origins: [origin] }) => origin && incidentKey(origin) === key);
  const startUs = Math.min(atUs ?? Infinity, episode?.origins[0]?.at_us ?? episode?.from_us ?? atUs ?? 0);
  const from = Math.max(0, Math.floor(startUs / 1e6) - MARGIN_S);
  const to = cursorUs === undefined ? '' : Math.ceil(cursorUs / 1e6) + MARGIN_S;
  return [episode ? episodeChart(episode) : 'write-latency', `${from}-${to}`];
}
