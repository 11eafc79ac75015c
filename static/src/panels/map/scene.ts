/** Computes the map's animated scene from the cluster state, recent drops and virtual time. */
import type { MessageEntity } from '../../contract/entities.gen';
import type { Fields, WireEntry } from '../../history/types';
import { intersection, overlaps, type Point, type Rect } from '../../geometry/plane';
import { messageStyle, type Family, type MessageStyle } from '../../model/message_styles';
import type { NodePlace } from './layout';
import { pointOn, type Path, type Paths } from './paths';

export interface Flight {
  id: string;
  style: MessageStyle;
  path: Path;
  progress: number;
  at: Point;
  src: string;
  dst: string;
  label: readonly unknown[];
  /** Held by the user. */
  held: boolean;
  arrivesUs: number;
}

export interface Drop {
  id: string;
  style: MessageStyle;
  path: Path;
  at: Point;
  /** The progress of the drop animation, from 0 to 1. */
  age: number;
}

export interface Plate extends Rect {
  text: string;
  style: MessageStyle;
}

/** How messages are drawn: as glyphs, streaks or glowing links depending on speed, or as counts for reduced motion. */
export type RenderMode = 'glyphs' | 'streaks' | 'glow' | 'counts';

export interface MovingScene {
  mode: RenderMode;
  flights: Flight[];
  drops: Drop[];
  /** Counts of the messages not drawn individually, by sorted node pair ("s1 s4"). */
  glow: Map<string, number>;
  plates: Plate[];
}

export interface FrameOptions {
  nowUs: number;
  /** The ratio of virtual to real time, or 0 while paused. */
  speed: number;
  /** The last non-zero speed, which scales the drop animation. */
  pace: number;
  hidden: ReadonlySet<Family>;
  reducedMotion: boolean;
  /** Show message labels. */
  labels: boolean;
  /** Areas that labels must avoid: the partition badges. */
  keepClear: readonly Rect[];
  labelText: (label: readonly unknown[]) => string;
  /** The outlines of partitions, and whether the network blocks a link. Blocked messages stop at the first outline. */
  barriers?: { outlines: readonly (readonly Point[])[]; blocks: (src: string, dst: string) => boolean };
  /** A node whose messages are labelled whatever the speed. */
  hover: string | null;
}

export const DROP_MS = 600;
/** The network drops a blocked message at this share of its delay. */
const DROP_SHARE = 0.5;
const CROWDED_ABOVE = 400;
const STREAKS_ABOVE = 5;
const GLOW_ABOVE = 20;
const PLATES_MAX = 10;
/** Label priority when space is short. Lower comes first. */
const RANK: Readonly<Record<Family, number>> = { nack: 0, prepare: 1, promise: 1, accept: 2, program: 2, accepted: 3, client: 4, kube: 5, heartbeat: 6 };

export function renderModeOf(speed: number, reducedMotion: boolean): RenderMode {
  if (reducedMotion) return 'counts';
  return speed > GLOW_ABOVE ? 'glow' : speed > STREAKS_ABOVE ? 'streaks' : 'glyphs';
}

export function movingScene(
  paths: Paths, messages: ReadonlyMap<string, Fields>, drops: readonly WireEntry[], options: FrameOptions,
): MovingScene {
  const mode = renderModeOf(options.speed, options.reducedMotion);
  const scene: MovingScene = { mode, flights: [], drops: [], glow: new Map(), plates: [] };
  const crowded = messages.size > CROWDED_ABOVE;
  const roleOf = (id: string) => paths.layout.places.get(id)?.role ?? '';
  for (const [id, fields] of messages) {
    const message = fields as unknown as MessageEntity;
    const style = messageStyle(message.kind, roleOf(message.src), roleOf(message.dst), message.label);
    const held = typeof message.held_us === 'number';
    if (options.hidden.has(style.family) && !held) continue;
    const path = paths.of(message.src, message.dst);
    if (path === null) continue;
    if (!held && (mode === 'glow' || mode === 'counts' || (crowded && style.faint))) {
      brighten(scene.glow, mode === 'counts' ? `${message.src} ${message.dst}` : pairOf(message.src, message.dst));
      if (mode !== 'counts') continue;
    }
    const { src, dst, label, arrives_us: arrivesUs } = message;
    const progress = shareOfPath(progressOf(message, options.nowUs), path, src, dst, options);
    scene.flights.push({ id, style, path, progress, at: pointOn(path, progress), src, dst, label, held, arrivesUs });
  }
  for (const drop of drops) {
    const animation = dropOf(paths, drop, options);
    if (animation !== null) scene.drops.push(animation);
  }
  if (mode !== 'counts' && (options.labels || options.hover !== null || scene.flights.some((flight) => flight.held))) scene.plates = platesOf(scene.flights, paths, options);
  return scene;
}

/** Return the fraction of its delay that a message has travelled, without easing. A held message stays where it was stopped. */
export function progressOf(message: Pick<MessageEntity, 'sent_us' | 'arrives_us' | 'held_us'>, nowUs: number): number {
  const delay = message.arrives_us - message.sent_us;
  const us = message.held_us ?? nowUs;
  return delay <= 0 ? 1 : Math.min(1, Math.max(0, (us - message.sent_us) / delay));
}

/** Convert the progress of a blocked message to a share of its link, so that it is dropped at `barrier`, if there is one. */
export const blockedShare = (progress: number, barrier = DROP_SHARE): number => Math.min(1, progress / DROP_SHARE) * barrier;

function shareOfPath(progress: number, path: Path, src: string, dst: string, { barriers }: FrameOptions): number {
  if (barriers === undefined || barriers.outlines.length === 0 || !barriers.blocks(src, dst)) return progress;
  const crossings = barriers.outlines.flatMap((outline) => outline.flatMap((corner, at) => intersection(path.from, path.to, corner, outline.at(at - 1)!) ?? []));
  return blockedShare(progress, crossings.length === 0 ? undefined : Math.min(...crossings));
}

/** Position a dropped message from `message-dropped` [tag, id, kind, src, dst, reason, sent_us, arrives_us]. */
function dropOf(paths: Paths, drop: WireEntry, options: FrameOptions): Drop | null {
  const [, id, kind, src, dst, , sentUs, arrivesUs] = drop[3] as [string, number, string, string, string, string, number, number];
  const path = paths.of(src, dst);
  if (path === null) return null;
  const role = (id: string) => paths.layout.places.get(id)?.role ?? '';
  const ageMs = (options.nowUs - drop[1]) / 1000 / options.pace;
  const durationMs = options.reducedMotion ? 1000 : DROP_MS;
  if (ageMs < 0 || ageMs > durationMs) return null;
  const at = pointOn(path, shareOfPath(progressOf({ sent_us: sentUs, arrives_us: arrivesUs }, drop[1]), path, src, dst, options));
  return { id: String(id), style: messageStyle(kind, role(src), role(dst)), path, at, age: options.reducedMotion ? 0 : ageMs / durationMs };
}

export const pairOf = (a: string, b: string): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

function brighten(glow: Map<string, number>, key: string): void {
  glow.set(key, (glow.get(key) ?? 0) + 1);
}

/** At most one label per kind and link, none over a node or another label. */
function platesOf(flights: readonly Flight[], paths: Paths, options: FrameOptions): Plate[] {
  const unit = paths.layout.unit;
  const taken: Rect[] = [...paths.layout.places.values()].map((place) => ({
    x: place.x - place.w / 2 - 2, y: place.y - place.h / 2 - 2, w: place.w + 4, h: place.h + 4,
  }));
  for (const place of paths.layout.places.values()) if (place.shape === 'disc') taken.push(labelArea(place, unit));
  for (const flight of flights) taken.push(box(flight.at, 14 * unit, 14 * unit));
  taken.push(...options.keepClear);
  const plates: Plate[] = [];
  const labelled = new Set<string>();
  for (const flight of [...flights].sort((a, b) => RANK[a.style.family] - RANK[b.style.family])) {
    if (plates.length >= PLATES_MAX) break;
    const touched = flight.held || (options.hover !== null && (flight.src === options.hover || flight.dst === options.hover || flight.id === options.hover));
    if (!(touched || (options.labels && !flight.style.faint))) continue;
    const key = `${flight.style.family} ${pairOf(flight.src, flight.dst)}`;
    if (labelled.has(key)) continue;
    const plate = freePlate(flight, options.labelText(flight.label), taken, paths);
    if (plate === null) continue;
    labelled.add(key);
    taken.push(plate);
    plates.push(plate);
  }
  return plates;
}

/** Return the area covered by a storage node, its label and its crown. */
function labelArea(place: NodePlace, unit: number): Rect {
  if (place.label === 'below') return { x: place.x - 50 * unit, y: place.y - place.h / 2 - 26 * unit, w: 100 * unit, h: place.h + 62 * unit };
  const w = 108 * unit;
  const x = place.label === 'left' ? place.x - place.w / 2 - w : place.x - place.w / 2;
  return { x, y: place.y - place.h / 2 - 26 * unit, w: w + place.w, h: place.h / 2 + 46 * unit };
}

function freePlate(flight: Flight, text: string, taken: readonly Rect[], paths: Paths): Plate | null {
  const { unit, width, height } = paths.layout;
  const w = (text.length * 7.3 + 12) * unit;
  const h = 18 * unit;
  const away = 18 * unit;
  for (const [dx, dy] of [[0, -away], [0, away], [w / 2 + away / 1.4, 0], [-w / 2 - away / 1.4, 0]] as const) {
    const spot = { ...box({ x: flight.at.x + dx, y: flight.at.y + dy }, w, h), text, style: flight.style };
    const inside = spot.x >= 2 && spot.y >= 2 && spot.x + w <= width - 2 && spot.y + h <= height - 2;
    if (inside && !taken.some((other) => overlaps(spot, other))) return spot;
  }
  return null;
}

const box = (centre: Point, w: number, h: number): Rect => ({ x: centre.x - w / 2, y: centre.y - h / 2, w, h });
