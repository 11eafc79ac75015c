/** Lays out the routes from the balancer to the pods, in a gutter to the right of the nodes. Pure. */
import type { Point } from '../../geometry/plane';
import type { Endpoint } from '../../model/services';
import type { PlacedTile } from './task_layout';

export const gutterWidth = (width: number, unit: number): number =>
  Math.max(104 * unit, Math.min(140 * unit, width - 430 * unit));
/** A pod's name and queue are at the end of its route. In units. */
export const QUEUE_WIDTH = 52;

export interface Route extends Endpoint {
  from: Point;
  to: Point;
  /** The room for its name and queue. */
  height: number;
}

export const hasColumns = (tiles: Iterable<PlacedTile>): boolean => [...tiles].some(({ x }) => x > 0);

/** Give each pod an equal part of its node's row or, if nodes share rows, of the gutter. Pods whose node is not drawn have no route. */
export function routesOf(
  pods: readonly Endpoint[],
  tiles: ReadonlyMap<string, PlacedTile>,
  from: Point,
  toX: number,
): Route[] {
  const sorted = pods.toSorted((a, b) => a.pod.localeCompare(b.pod));
  const bottom = Math.max(...[...tiles.values()].map(({ y, h }) => y + h));
  const gutter = hasColumns(tiles.values()) ? { y: from.y, h: bottom - from.y } : undefined;
  return sorted.flatMap((endpoint) => {
    const tile = tiles.get(endpoint.node) && (gutter ?? tiles.get(endpoint.node));
    if (tile === undefined) return [];
    const row = gutter ? sorted : sorted.filter(({ node }) => tiles.get(node)?.y === tile.y);
    const height = tile.h / row.length;
    return { ...endpoint, from, to: { x: toX, y: tile.y + (row.indexOf(endpoint) + 0.5) * height }, height };
  });
}

export const pathOf = ({ from, to }: Route): string =>
  `M${from.x} ${from.y}Q${from.x} ${to.y} ${to.x} ${to.y}`;

export const pointOn = ({ from, to }: Route, share: number): Point => ({
  x: Math.round(from.x + (to.x - from.x) * share ** 2),
  y: Math.round(to.y + (from.y - to.y) * (1 - share) ** 2),
});
