/** Positions the messages in flight and the dropped ones in the consensus drawing. Pure. */
import type { MessageEntity } from '../../contract/entities.gen';
import { distance, distanceToSegment, type Point } from '../../geometry/plane';
import type { WireEntry } from '../../history/types';
import { messageStyle, type Family, type MessageStyle } from '../../model/message_styles';
import { canReach, text, type Entities } from '../../model/state';
import { firstCrossing, pointAlong, type Ring, type Segment } from './ring';

export interface Packet extends Point {
  id: string;
  style: MessageStyle;
  /** Its route, and the part of that on which it is. */
  route: readonly Segment[];
  link: Segment;
  /** The direction of travel, in degrees. */
  angle: number;
  /** The share of that part that it has travelled. */
  share: number;
  message: MessageEntity;
}

/** Where messages to and from machines outside the ring start and end. */
export interface Ports {
  client: (node: string, towards?: Point) => Point;
  kubernetes: (towards?: Point) => Point;
}

interface PacketOptions {
  hidden?: ReadonlySet<Family>;
  styleOf?: (message: MessageEntity) => MessageStyle;
}

const PACKETS_MAX = 60;
/** The distances of a route's bend from the straight line, in multiples of the clearance. */
const DETOURS = [0.5, -0.5, 1, -1, 1.5, -1.5, 2, -2, 3, -3, 4, -4, 5, -5];
/** The shares of the straight line at which the bend is tried. */
const BENDS = [0.5, 0.35, 0.65, 0.2, 0.8];

/** The network drops a blocked message at this share of its delay. */
const DROP_SHARE = 0.5;
/** Messages start and end this far from a port, as a share of their distance from a node's centre. */
const PORT_INSET = 0.3;

/** Return the fraction of its delay that a message has travelled, without easing. A held message stays where it was stopped. */
export function progressOf(message: Pick<MessageEntity, 'sent_us' | 'arrives_us' | 'held_us'>, nowUs: number): number {
  const delay = message.arrives_us - message.sent_us;
  const us = message.held_us ?? nowUs;
  return delay <= 0 ? 1 : Math.min(1, Math.max(0, (us - message.sent_us) / delay));
}

/** Convert the progress of a blocked message to a share of its link, so that it is dropped at `barrier`, if there is one. */
export const blockedShare = (progress: number, barrier = DROP_SHARE): number => Math.min(1, progress / DROP_SHARE) * barrier;

const roleOf = (state: Entities, node: string): string => text(state.get('node', node)?.role);

/** Return a straight line or, if that would pass through one of `others`, the smallest detour with one bend. It avoids `barriers` if it can. */
export function routeBetween(from: Point, to: Point, others: readonly Point[], clearance: number, barriers: readonly Segment[] = []): Segment[] {
  const length = distance(from, to) || 1;
  const isClear = (route: readonly Segment[]): boolean => route.every((part) => others.every((other) => distanceToSegment(other, ...part) >= clearance) && firstCrossing(part, barriers) === undefined);
  // The way around the outside of an area would leave the drawing.
  const isAmongNodes = (bend: Point): boolean => (['x', 'y'] as const).every((axis) => [-1, 1].every((sign) => [from, to, ...others].some((at) => sign * (at[axis] - bend[axis]) >= -clearance / 4)));
  if (isClear([[from, to]])) return [[from, to]];
  for (const offset of DETOURS) {
    for (const share of BENDS) {
      const { x, y } = pointAlong([from, to], share);
      const bend = { x: x + (offset * clearance * (to.y - from.y)) / length, y: y - (offset * clearance * (to.x - from.x)) / length };
      const route: Segment[] = [[from, bend], [bend, to]];
      if ((barriers.length === 0 || isAmongNodes(bend)) && isClear(route)) return route;
    }
  }
  return barriers.length > 0 ? routeBetween(from, to, others, clearance) : [[from, to]];
}

/** Return the route between two machines, at least one of which is a client or on the ring. It stays `inset` away from the centres of nodes. */
function routeOf(state: Entities, ring: Ring, ports: Ports, src: string, dst: string, inset: number): Segment[] | undefined {
  const [leaves, arrives] = [ring.places.has(src), ring.places.has(dst)];
  if (src === dst || !(leaves || arrives || [src, dst].some((node) => roleOf(state, node) === 'client'))) return undefined;
  const replica = ring.places.get(leaves ? src : dst);
  const placeOf = (node: string): Point => ring.places.get(node) ?? (['api', 'compute'].includes(roleOf(state, node)) ? ports.kubernetes(replica) : ports.client(node, replica));
  const others = leaves && arrives ? [] : [...ring.places].flatMap(([node, place]) => (node === src || node === dst ? [] : place));
  const avoided = (leaves && arrives) || !canReach(state, src, dst) ? [] : ring.barriers;
  // A request and its response take the same route.
  const route = leaves && !arrives ? routeBetween(placeOf(dst), placeOf(src), others, inset, avoided).map(([a, b]): Segment => [b, a]).reverse() : routeBetween(placeOf(src), placeOf(dst), others, inset, avoided);
  return route.map((part, index) => {
    const margin = Math.min(0.4, inset / (distance(...part) || 1));
    const [start, end] = [index === 0 ? (leaves ? 1 : PORT_INSET) : 0, index === route.length - 1 ? (arrives ? 1 : PORT_INSET) : 0];
    return [pointAlong(part, start * margin), pointAlong(part, 1 - end * margin)];
  });
}

/** Convert a share of a message's delay to a share of its link, so that a blocked message stops at the barrier. */
function travelled(share: number, link: Segment, ring: Ring, blocked: boolean): number {
  return blocked ? blockedShare(share, firstCrossing(link, ring.barriers)) : share;
}

/** Position the messages in flight. They start and end `inset` from a node's centre, so that the node does not hide them. Held ones are never left out. */
export function packetsOf(state: Entities, ring: Ring, ports: Ports, nowUs: number, inset = 0, { hidden, styleOf }: PacketOptions = {}): Packet[] {
  const packets: Packet[] = [];
  for (const [id, fields] of state.kind('message')) {
    const message = fields as unknown as MessageEntity;
    const { kind, src, dst } = message;
    const held = typeof message.held_us === 'number';
    if (packets.length >= PACKETS_MAX && !held) continue;
    const style = styleOf?.(message) ?? messageStyle(kind, roleOf(state, src), roleOf(state, dst), message.label);
    // Leave out routine kubelet traffic, which would hide everything else.
    const route = !held && ((style.family === 'kube' && style.faint) || hidden?.has(style.family)) ? undefined : routeOf(state, ring, ports, src, dst, inset);
    if (route === undefined) continue;
    const [first, second = 0] = route.map((part) => distance(...part) || 1) as [number, number?];
    const [progress, isBlocked] = [progressOf(message, nowUs), !canReach(state, src, dst)];
    const barrier = isBlocked ? firstCrossing(route[0]!, ring.barriers) : undefined;
    const way = (first + second) * (isBlocked ? blockedShare(progress, barrier && (barrier * first) / (first + second)) : progress);
    const [link, share] = way > first && second > 0 ? [route[1]!, (way - first) / second] : [route[0]!, way / first];
    const angle = (Math.atan2(link[1].y - link[0].y, link[1].x - link[0].x) * 180) / Math.PI;
    packets.push({ id, style, route, link, angle, share, message, ...pointAlong(link, share) });
  }
  return packets;
}

/** Move overlapping messages along their links until they are `gap` apart, so that each can be seen and clicked while time stands still. */
export function spread(packets: readonly Packet[], gap: number): Packet[] {
  const placed: Packet[] = [];
  // Heartbeats give way to other messages, and messages on long links to those with less room.
  for (const packet of packets.toSorted((a, b) => Number(a.style.faint) - Number(b.style.faint) || distance(...a.link) - distance(...b.link))) {
    const step = ((packet.share < 0.5 ? 0.25 : -0.25) * gap) / (distance(...packet.link) || 1);
    const shares = Array.from({ length: 25 }, (_, index) => packet.share + index * step).filter((share) => share >= 0 && share <= 1);
    const room = shares.map((one) => Math.min(gap, ...placed.map((other) => distance(other, pointAlong(packet.link, one)))));
    const share = shares[room.indexOf(Math.max(...room))] ?? packet.share;
    placed.push({ ...packet, share, ...pointAlong(packet.link, share) });
  }
  return placed;
}

/** Return where each `message-dropped` entry ended, at least `inset` from a node's centre. Drops outside the ring are left out. */
export function dropsOf(state: Entities, ring: Ring, drops: readonly WireEntry[], inset: number): (Point & { id: number; faint: boolean })[] {
  return drops.slice(-PACKETS_MAX).flatMap(([seq, atUs, , event]) => {
    const [, , kind, src, dst, , sentUs, arrivesUs] = event as [string, number, string, string, string, string, number, number];
    const [from, to] = [ring.places.get(src), ring.places.get(dst)];
    if (from === undefined || to === undefined) return [];
    const share = progressOf({ sent_us: sentUs, arrives_us: arrivesUs }, atUs);
    const margin = Math.min(0.4, inset / (distance(from, to) || 1));
    const reached = travelled(share, [from, to], ring, !canReach(state, src, dst));
    return { id: seq, faint: messageStyle(kind, '', '').faint, ...pointAlong([from, to], Math.min(1 - margin, Math.max(margin, reached))) };
  });
}
