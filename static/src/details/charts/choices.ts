/** Chooses what the Charts view shows: its charts, their scopes, and the episode that they are about. Pure. */
import type { Episode } from '../../model/report';
import { servicesOf } from '../../model/services';
import { nodesOf, type Entities } from '../../model/state';
import type { Series } from '../../wire/series';
import { scopeKindsOf, type ChartSpec } from './catalog';

const SEVERITIES = ['outage', 'error', 'warning'];

/** Return a chart's possible scopes: "" for the cluster, machines and Services. */
export const scopesOf = (state: Entities, name: string): string[] =>
  scopeKindsOf(name).flatMap((kind) =>
    kind === 'all'
      ? ''
      : kind === 'service'
        ? servicesOf(state, 0).map(({ key }) => key)
        : nodesOf(state, kind),
  );

/** Return the worst episode at the cursor, or else the worst in the range. Among equals, the latest. */
export function episodeOf(
  episodes: readonly Episode[],
  [fromUs, toUs]: readonly [number, number],
  cursorUs: number,
): Episode | undefined {
  const during = (startUs: number, endUs: number): Episode[] =>
    episodes.filter(({ from_us, to_us }) => from_us <= endUs && (to_us ?? Infinity) >= startUs);
  const current = cursorUs >= fromUs && cursorUs <= toUs ? during(cursorUs, cursorUs) : [];
  return (current.length > 0 ? current : during(fromUs, toUs)).sort(
    (a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity) || b.from_us - a.from_us,
  )[0];
}

/** Beyond this many charts, each is too low to read on a laptop. */
const ROOMY_MAX = 3;
const POINTS_MIN = 3;

/** Where room is short, leave out the charts of the clients' operations if almost none are in the range. */
export function withoutIdle(series: Series, charts: readonly ChartSpec[]): readonly ChartSpec[] {
  const isIdle = ({ name }: ChartSpec): boolean => {
    const kind = /^(write|read)/.exec(name)?.[0];
    const counts = (metric: string): number => series.metrics[metric]?.values.filter(Boolean).length ?? 0;
    return (
      kind !== undefined &&
      counts(`${kind}s`) < POINTS_MIN &&
      counts(`${kind}s-lost`) + counts('unsent') === 0
    );
  };
  const busy = charts.filter((chart) => !isIdle(chart));
  return charts.length > ROOMY_MAX && busy.length > 1 ? busy : charts;
}
