/** Interprets clicks, drawn lines and lassos on the map. */
import { intersection, distance, distanceToSegment, inRect, type Point, type Rect } from '../../geometry/plane';
import { otherSide } from '../../model/test_run';
import type { Command } from '../../wire/socket';
import type { Layout, NodePlace } from './layout';
import type { Flight } from './scene';

/** The hit target size, generous enough for touch. */
const HIT = 28;

export function nodeAt(layout: Layout, p: Point): NodePlace | null {
  let best: NodePlace | null = null;
  let bestDistance = Infinity;
  for (const place of layout.places.values()) {
    const halfW = Math.max(place.w, place.shape === 'square' ? place.w : HIT) / 2;
    const halfH = Math.max(place.h, place.shape === 'square' ? place.h : HIT) / 2;
    if (Math.abs(p.x - place.x) > halfW + 2 || Math.abs(p.y - place.y) > halfH + 2) continue;
    const away = distance(p, place);
    if (away < bestDistance) [best, bestDistance] = [place, away];
  }
  return best;
}

/** The hit radius multiplier for messages that are still in flight at the end of the log. */
const IN_FLIGHT_HIT_FACTOR = 1.6;

/**
 * Return the nearest message to a point. Messages still in flight at the end of the log take priority over those that have arrived since
 * the last render.
 */
export function flightAt(flights: readonly Flight[], p: Point, unit: number, headUs: number): Flight | null {
  const reach = (HIT / 2) * Math.max(1, unit);
  const hasArrived = ({ held, arrivesUs }: Flight) => !held && arrivesUs <= headUs;
  const near = flights.map((flight) => ({ flight, away: distance(flight.at, p) })).filter(({ flight, away }) => away <= (hasArrived(flight) ? reach : reach * IN_FLIGHT_HIT_FACTOR));
  near.sort((a, b) => Number(hasArrived(a.flight)) - Number(hasArrived(b.flight)) || a.away - b.away);
  return near[0]?.flight ?? null;
}

export interface Link {
  a: string;
  b: string;
}

/** Return the links that the map draws: every pair of storage nodes. */
export function linksOf(layout: Layout): Link[] {
  const storage = [...layout.places.values()].filter((place) => place.role === 'storage');
  return storage.flatMap((a, i) => storage.slice(i + 1).map((b) => ({ a: a.id, b: b.id })));
}

export function linkAt(layout: Layout, p: Point, within = 7): Link | null {
  let best: Link | null = null;
  let bestDistance = within * layout.unit;
  for (const link of linksOf(layout)) {
    const away = distanceToSegment(p, layout.places.get(link.a)!, layout.places.get(link.b)!);
    if (away < bestDistance) [best, bestDistance] = [link, away];
  }
  return best;
}

export function crossedLinks(layout: Layout, from: Point, to: Point): Link[] {
  return linksOf(layout).filter((link) => {
    const [a, b] = [layout.places.get(link.a)!, layout.places.get(link.b)!];
    return intersection(from, to, a, b) !== null;
  });
}

/** What a drawn line would do. */
export type Stroke = { kind: 'nothing' } | { kind: 'zone'; zone: string } | { kind: 'links'; links: Link[] };

/**
 * Interpret a drawn line. If it crosses every link between a zone and the rest, it isolates the whole zone, including compute nodes.
 * Otherwise it cuts the crossed links in both directions.
 */
export function strokeOf(layout: Layout, from: Point, to: Point): Stroke {
  const links = crossedLinks(layout, from, to);
  if (links.length === 0) return { kind: 'nothing' };
  const crossed = new Set(links.map(keyOf));
  for (const zone of layout.zones) {
    const inside = new Set(zone.nodes);
    const bridges = linksOf(layout).filter((link) => inside.has(link.a) !== inside.has(link.b));
    const exact = bridges.length > 0 && bridges.length === links.length && bridges.every((link) => crossed.has(keyOf(link)));
    if (exact) return { kind: 'zone', zone: zone.zone };
  }
  return { kind: 'links', links };
}

const keyOf = (link: Link): string => `${link.a} ${link.b}`;

export function strokeCommands(layout: Layout, stroke: Stroke): Command[] {
  if (stroke.kind === 'links') return stroke.links.map(({ a, b }) => ({ type: 'cut-link', src: a, dst: b, both: true }));
  if (stroke.kind === 'nothing') return [];
  const zone = layout.zones.find((one) => one.zone === stroke.zone);
  return zone === undefined ? [] : [isolation(layout, zone.nodes)];
}

/** Return the command that partitions these nodes from all others. */
export function isolation(layout: Layout, nodes: readonly string[]): Command {
  const inside = new Set(nodes);
  const zone = layout.zones.find((one) => one.nodes.length === nodes.length && one.nodes.every((id) => inside.has(id)));
  const label = zone !== undefined ? `zone ${zone.zone}` : nodes.length <= 4 ? nodes.join(', ') : `${nodes.length} nodes`;
  return { type: 'partition', groups: [[...nodes], otherSide(layout.places, nodes)], label };
}

export function nodesInLasso(layout: Layout, area: Rect): string[] {
  return [...layout.places.values()].filter((place) => inRect(place, area)).map((place) => place.id);
}
