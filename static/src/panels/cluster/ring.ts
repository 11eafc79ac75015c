/** Places the storage nodes on a ring, and finds where a partition crosses it. Pure geometry. */
import { distance, intersection, type Point } from '../../geometry/plane';
import { canReach, type Entities } from '../../model/state';

export type Segment = readonly [from: Point, to: Point];

export interface Ring {
  places: ReadonlyMap<string, Point>;
  /** The lines that separate the sides of a partition. */
  barriers: readonly Segment[];
  /** The side with the most nodes, which has no line around it. */
  largest?: number | undefined;
}

export interface Links {
  cuts: readonly Segment[];
  open: readonly Segment[];
}

export interface Ellipse extends Point {
  rx: number;
  ry: number;
}

/** How far a barrier extends beyond the ring, in pixels. */
const OVERHANG = 30;
/** The largest distance of a barrier's tip from the centre, as a share of the radius. */
const TIP_MAX = 0.6;
/** Text is then 11 px. */
const SCALE_MIN = 0.79;
const OPEN_LINKS_MAX = 21;

/** Place nodes clockwise from the top. They keep their places: a barrier surrounds each arc outside the largest side. */
export function ringOf(nodes: readonly string[], sideOf: (node: string) => number, { x, y, rx, ry }: Ellipse): Ring {
  const pointAt = (position: number, scale = 1): Point => {
    const angle = (2 * Math.PI * position) / nodes.length;
    return { x: x + scale * rx * Math.sin(angle), y: y - scale * ry * Math.cos(angle) };
  };
  const sides = nodes.map(sideOf);
  const sizeOf = (side: number): number => sides.filter((other) => other === side).length;
  const largest = sides.toSorted((a, b) => sizeOf(b) - sizeOf(a))[0];
  const starts = [...sides.keys()].filter((index) => sides[index] !== sides.at(index - 1));
  const barriers = starts.flatMap((start, index): Segment[] => {
    if (sides[start] === largest) return [];
    const length = (starts[(index + 1) % starts.length]! - start + nodes.length) % nodes.length;
    // The tip lies between the arc and the link that joins its two neighbours.
    const depthOf = (count: number): number => Math.cos((Math.PI * count) / nodes.length);
    const tip = pointAt(start + (length - 1) / 2, Math.min(TIP_MAX, 0.8 * depthOf(length + 1) + 0.2 * depthOf(length - 1)));
    return [pointAt(start - 0.5), pointAt(start + length - 0.5)].map((end) => [tip, pointAlong([tip, end], 1 + OVERHANG / (distance(tip, end) || 1))]);
  });
  return { places: new Map(nodes.map((node, index) => [node, nodes.length === 1 ? { x, y } : pointAt(index)])), barriers, largest };
}

export const pointAlong = ([from, to]: Segment, share: number): Point => ({ x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share });

/** Return the share of a link at which it first meets a barrier, or undefined if it meets none. */
export function firstCrossing([a, b]: Segment, barriers: readonly Segment[]): number | undefined {
  const shares = barriers.flatMap(([c, d]) => intersection(a, b, c, d) ?? []).filter((share) => share > 0 && share < 1);
  return shares.length === 0 ? undefined : Math.min(...shares);
}

/** Return the scale, at most 1, at which replicas, their roles and the clients do not overlap in a drawing of this size. */
export function scaleToFit(replicas: number, clients: number, width: number, height: number): number {
  const clientRow = clients > 2 || (clients > 0 && replicas > 5) ? 60 : 0;
  const needed = clientRow + (replicas <= 3 ? 250 : replicas <= 5 ? 320 : replicas <= 7 ? 330 : 90 + 14 * replicas);
  return Math.max(SCALE_MIN, Math.min(1, width / 320, height / needed));
}

export const pairsOf = (nodes: readonly string[]): (readonly [string, string])[] => nodes.flatMap((a, index) => nodes.slice(index + 1).map((b) => [a, b] as const));

/** Return the blocked links that no partition line explains and, if there are any, the links that still work. */
export function linksOf(state: Entities, ring: Ring, pairs: readonly (readonly [string, string])[]): Links {
  const all = pairs.filter(([a, b]) => ring.places.has(a) && ring.places.has(b)).map(([a, b]) => {
    const link: Segment = [ring.places.get(a)!, ring.places.get(b)!];
    return { link, open: canReach(state, a, b) && canReach(state, b, a), crosses: firstCrossing(link, ring.barriers) !== undefined };
  });
  const cuts = all.filter(({ open, crosses }) => !open && !crosses);
  const open = all.filter(({ open }) => open && cuts.length > 0 && all.length <= OPEN_LINKS_MAX);
  return { cuts: cuts.map(({ link }) => link), open: open.map(({ link }) => link) };
}
