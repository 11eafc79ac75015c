/** What the viewer can chart on this cluster, and which episode the charts are about. Pure. */
import type { Episode } from '../../model/report';
import { servicesOf } from '../../model/services';
import { nodesOf, type Entities } from '../../model/state';
import { scopeKindsOf } from './catalog';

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
