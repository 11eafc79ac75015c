import type { Point, Rect } from '../../geometry/plane';
import { byName } from '../../model/state';
import { placeTest } from './test_layout';

export type Shape = 'disc' | 'box' | 'square' | 'pill';

export interface NodePlace extends Point {
  id: string;
  role: string;
  zone: string;
  shape: Shape;
  /** The size, used for line endpoints and hit testing. */
  w: number;
  h: number;
  /** The label's position. It is below if the zone's other machines need the space beside it. */
  label: 'left' | 'right' | 'below';
}

export interface ZonePlace extends Rect {
  zone: string;
  side: 'left' | 'top' | 'right';
  nodes: string[];
}

export interface Layout {
  width: number;
  height: number;
  /** The scale relative to the 820 px reference map. */
  unit: number;
  /** Too narrow for "promised 7.s4", so only the ballot is shown. */
  compact: boolean;
  zones: ZonePlace[];
  places: ReadonlyMap<string, NodePlace>;
}

export interface Machine {
  id: string;
  role: string;
  zone: string;
}

/** The reference map size, excluding the hints bar. */
const REF = { w: 820, h: 440 };
/** In a zone with more compute nodes than this, the boxes become small squares. */
export const BOXES_MAX = 12;

export const RADIUS = 27.5;
const BOX = { w: 66, h: 44 };
const SQUARE = 14;
const PILL = { w: 50, h: 28 };
const BOX_GAP = 8;
/** From the edge of a zone to its first box. */
const SIDE_INSET = 17;
const TOP_INSET = 29;
/** The horizontal position of the storage nodes in a side zone, as a fraction of its width. */
const INNER = 0.8;
/** The minimum width of a replica's label. */
const MIN_LABEL_WIDTH = 72;

type Side = ZonePlace['side'];

/** Lay out machines by zone: a on the left, b on top, c on the right, and further zones along the top. Clients and the API server go below. */
export function layoutOf(machines: readonly Machine[], width: number, height: number, onRing = false): Layout {
  const unit = Math.min(4.8, Math.max(0.9, Math.min(width / 760, height / REF.h)));
  if (onRing) return { width, height, unit, compact: width < 720, zones: [], places: placeTest(machines, width, height, unit) };
  const scale = { x: width / REF.w, y: height / REF.h };
  const names = [...new Set(machines.filter((one) => one.zone !== '').map((one) => one.zone))].sort(byName);
  const places = new Map<string, NodePlace>();
  const zones = names.map((zone, i) => zonePlace(zone, i, names.length, scale));
  for (const zone of zones) {
    const inside = machines.filter((one) => one.zone === zone.zone).sort((a, b) => byName(a.id, b.id));
    zone.nodes = inside.map((one) => one.id);
    placeZone(zone, inside, unit, places);
  }
  placeRest(machines.filter((one) => one.zone === ''), scale, unit, places);
  return { width, height, unit, compact: width < 720, zones, places };
}

function zonePlace(zone: string, i: number, count: number, scale: Point): ZonePlace {
  const at = (x: number, y: number, w: number, h: number, side: Side): ZonePlace => ({
    zone, side, nodes: [], x: x * scale.x, y: y * scale.y, w: w * scale.x, h: h * scale.y,
  });
  const left = () => at(16, 176, 302, 248, 'left');
  const right = () => at(502, 176, 302, 248, 'right');
  if (count === 1) return at(16, 100, 788, 290, 'top');
  if (i === 0) return left();
  if (i === count - 1) return right();
  const tops = count - 2;
  // On a phone, the top zone takes all the width beside the intruder.
  if (tops === 1) return scale.x < 0.6 ? at(136, 12, 668, 118, 'top') : at(164, 12, 492, 118, 'top');
  const w = (788 - 16 * (tops - 1)) / tops;
  return at(16 + (i - 1) * (w + 16), 12, w, 118, 'top');
}

function placeZone(zone: ZonePlace, machines: readonly Machine[], unit: number, places: Map<string, NodePlace>): void {
  const storage = machines.filter((one) => one.role === 'storage');
  const others = machines.filter((one) => one.role !== 'storage');
  const grid = boxGrid(zone, storage.length, unit);
  const boxes = others.length <= Math.min(BOXES_MAX, grid.columns * grid.rows * grid.sides);
  const crowded = (zone.side === 'top' ? others.length > 2 || storage.length > 2 : others.length > grid.rows) || (others.length > 0 && isNarrow(zone, unit));
  placeStorage(zone, storage, crowded, unit, places);
  if (boxes) placeBoxes(zone, others, grid, unit, places);
  else placeSquares(zone, others, storage.length > 0, unit, places);
}

/** Place a zone's storage nodes. They form a clockwise ring through all zones, so the left zone is ordered bottom to top. */
function placeStorage(
  zone: ZonePlace, storage: readonly Machine[], crowded: boolean, unit: number, places: Map<string, NodePlace>,
): void {
  const n = storage.length;
  storage.forEach((machine, i) => {
    const share = n === 1 ? 0.5 : i / (n - 1);
    let x = zone.x + zone.w * (n === 1 ? 0.48 : 0.28 + 0.44 * share);
    let y = zone.y + zone.h * (crowded ? 0.4 : 0.51);
    if (zone.side !== 'top') {
      const inner = zone.side === 'left' ? INNER : 1 - INNER;
      const bow = 0.031 * (1 - share * 2) * (n > 1 ? 1 : 0);
      const up = zone.side === 'left' ? 1 - share : share;
      x = zone.x + zone.w * (inner + bow);
      // Three or more nodes use the zone's full height. With two, the lower one's label must stay inside the zone.
      const [from, span] = n > 2 ? [0.15, 0.7] : crowded ? [0.24, 0.44] : [0.28, 0.495];
      y = zone.y + zone.h * (n === 1 ? 0.5 : from + span * up);
    }
    // Many replicas in one zone are drawn smaller, so that they do not overlap.
    const pitch = n <= 2 ? Infinity : (zone.side === 'top' ? 0.44 * zone.w : 0.7 * zone.h) / (n - 1);
    const size = Math.min(RADIUS * 2 * unit, 0.95 * pitch);
    const label = crowded ? 'below' : zone.side === 'left' ? 'left' : 'right';
    places.set(machine.id, { ...machine, shape: 'disc', x, y, w: size, h: size, label });
  });
}

/** Return whether a storage node's label does not fit between its disc and the adjacent box. */
function isNarrow(zone: ZonePlace, unit: number): boolean {
  const middle = zone.side === 'top' ? zone.w / 2 : zone.w * INNER;
  return middle - (RADIUS + BOX.w + (zone.side === 'top' ? TOP_INSET : SIDE_INSET)) * unit < MIN_LABEL_WIDTH * unit;
}

interface BoxGrid {
  columns: number;
  rows: number;
  /** A zone on top has boxes on both sides of its storage nodes. */
  sides: 1 | 2;
}

/** Return how many boxes fit beside the storage nodes. */
function boxGrid(zone: ZonePlace, storage: number, unit: number): BoxGrid {
  const [w, h, gap] = [BOX.w * unit, BOX.h * unit, BOX_GAP * unit];
  const taken = storage > 0 ? (RADIUS + 4) * unit : 0;
  const fit = (length: number) => Math.max(0, Math.floor((length + gap) / (w + gap)));
  if (zone.side === 'top') {
    const edge = zone.w * (storage === 0 ? 0.5 : storage === 1 ? 0.48 : 0.28);
    return { columns: fit(edge - taken - TOP_INSET * unit), rows: zone.h >= 2 * h + 25 * unit ? 2 : 1, sides: 2 };
  }
  const columns = fit(zone.w * (storage > 0 ? INNER - 0.031 : 1) - taken - SIDE_INSET * unit);
  return { columns, rows: Math.max(1, Math.floor((zone.h - 36 * unit + gap) / (h + gap))), sides: 1 };
}

function placeBoxes(
  zone: ZonePlace, machines: readonly Machine[], grid: BoxGrid, unit: number, places: Map<string, NodePlace>,
): void {
  const [w, h, gap] = [BOX.w * unit, BOX.h * unit, BOX_GAP * unit];
  machines.forEach((machine, i) => {
    const place = zone.side === 'top' ? topBox(i) : sideBox(i);
    places.set(machine.id, { ...machine, shape: 'box', ...place, w, h, label: 'right' });
  });

  function topBox(i: number): Point {
    const half = Math.ceil(machines.length / 2);
    const onLeft = i < half;
    const rank = onLeft ? i : machines.length - 1 - i;
    const rows = half > grid.columns || machines.length > 2 ? grid.rows : 1;
    // Leave space above for the zone's name.
    const below = Math.min(27 * unit, Math.max(21 * unit, zone.h - 2 * h - 7 * unit));
    const inset = TOP_INSET * unit + w / 2 + Math.floor(rank / rows) * (w + gap);
    const y = rows === 1 ? zone.y + zone.h * 0.51 : zone.y + below + h / 2 + (rank % rows) * (h + 4 * unit);
    return { x: onLeft ? zone.x + inset : zone.x + zone.w - inset, y };
  }

  function sideBox(i: number): Point {
    const rows = Math.min(grid.rows, machines.length);
    const [column, row] = [Math.floor(i / rows), i % rows];
    const share = rows === 1 ? 0.5 : row / (rows - 1);
    const inset = SIDE_INSET * unit + w / 2 + column * (w + gap);
    const y = zone.y + 10 * unit + h / 2 + (zone.h - h - 36 * unit) * share;
    return { x: zone.side === 'left' ? zone.x + inset : zone.x + zone.w - inset, y };
  }
}

function placeSquares(zone: ZonePlace, machines: readonly Machine[], besideStorage: boolean, unit: number, places: Map<string, NodePlace>): void {
  const pad = 12 * unit;
  const area: Rect = { x: zone.x + pad, y: zone.y + pad, w: zone.w - 2 * pad, h: zone.h - 2 * pad - 16 * unit };
  if (zone.side === 'top') area.y += 14 * unit;
  if (besideStorage) {
    area.w *= zone.side === 'top' ? 0.36 : 0.6;
    if (zone.side === 'right') area.x = zone.x + zone.w - pad - area.w;
  }
  const pitch = Math.min((SQUARE + 3) * unit, Math.sqrt((area.w * area.h) / machines.length));
  const columns = Math.max(1, Math.floor(area.w / pitch));
  const rows = Math.ceil(machines.length / columns);
  const step = Math.min(pitch, area.h / rows);
  const size = Math.max(4, step - Math.min(3, step * 0.2));
  machines.forEach((machine, i) => {
    const x = area.x + ((i % columns) + 0.5) * pitch;
    const y = area.y + (Math.floor(i / columns) + 0.5) * step;
    places.set(machine.id, { ...machine, shape: 'square', x, y, w: size, h: size, label: 'right' });
  });
}

/** Place clients and the API server in a row between the side zones, an intruder outside, and the rest in a grid. */
function placeRest(machines: readonly Machine[], scale: Point, unit: number, places: Map<string, NodePlace>): void {
  const intruders = machines.filter((one) => one.role === 'intruder');
  const bottom = machines.filter((one) => one.role === 'client' || one.role === 'api').sort(rowOrder);
  const rest = machines.filter((one) => !intruders.includes(one) && !bottom.includes(one));
  const gap = Math.min(62 * unit, Math.max((178 * scale.x) / bottom.length, 46));
  const pill = (machine: Machine, x: number, y: number) => {
    const w = Math.min(PILL.w * unit, gap - 5);
    places.set(machine.id, { ...machine, shape: 'pill', x, y, w, h: PILL.h * unit, label: 'right' });
  };
  bottom.forEach((machine, i) => pill(machine, 410 * scale.x + (i - (bottom.length - 1) / 2) * gap, 414 * scale.y));
  intruders.forEach((machine, i) => pill(machine, 62 * scale.x, (60 + 40 * i) * scale.y));
  if (rest.length === 0) return;
  const area: ZonePlace = {
    zone: '', side: 'left', nodes: [], x: 16 * scale.x, y: 176 * scale.y, w: 302 * scale.x, h: 248 * scale.y,
  };
  placeZone(area, [...rest].sort((a, b) => byName(a.id, b.id)), unit, places);
}

/** w1, api1, w2: the API server between the clients. */
function rowOrder(a: Machine, b: Machine): number {
  const rank = (one: Machine) => (one.role === 'api' ? 1.5 : Number(/\d+$/.exec(one.id)?.[0] ?? 0));
  return rank(a) - rank(b) || byName(a.id, b.id);
}
