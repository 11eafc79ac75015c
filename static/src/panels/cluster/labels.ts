/** Finds free places for the labels of messages and groups. Pure geometry. */
import { labelWidth } from '../../geometry/label_width';
import { overlaps, type Point, type Rect } from '../../geometry/plane';
import { pointAlong } from './ring';
import type { Packet } from './traffic';

export interface Label extends Rect {
  text: string;
}

/** The size of a drawing, the size of its text, and what labels must not cover. */
export interface Space {
  width: number;
  height: number;
  fontPx: number;
  obstacles: readonly Rect[];
}

/** The shares of a link at which a label is tried if it does not fit next to its message. */
const SHARES = Array.from({ length: 19 }, (_, index) => (index + 1) / 20);

/** Place a label at the first of `centres` where it covers no obstacle and none of `placed`. It is moved sideways into the drawing. */
export function freeLabel(text: string, centres: readonly Point[], space: Space, placed: readonly Rect[]): Label | undefined {
  const taken = [...space.obstacles, ...placed];
  const [w, h] = [Math.min(space.width, labelWidth(text, space.fontPx)), 1.6 * space.fontPx];
  for (const { x, y } of centres) {
    const label = { text, x: Math.max(0, Math.min(space.width - w, x - w / 2)), y: y - h / 2, w, h };
    if (label.y >= 0 && label.y + h <= space.height && !taken.some((other) => overlaps(label, other))) return label;
  }
  return undefined;
}

/** Label one message for each distinct text (all, with `repeats`), on its link if there is room, and otherwise beside it. `textOf` returns "" for a message that needs no label. */
export function messageLabels(packets: readonly Packet[], textOf: (packet: Packet) => string, space: Space, repeats = false): (Label & { packet: Packet })[] {
  const labels: (Label & { packet: Packet })[] = [];
  const half = 0.6 * space.fontPx;
  const glyphs = packets.map(({ x, y }) => ({ x: x - half, y: y - half, w: 2 * half, h: 2 * half }));
  // Longer texts say more and are harder to place, so they come first.
  const wanted = packets.map((packet) => ({ packet, text: textOf(packet) })).filter(({ text }) => text !== '').sort((a, b) => b.text.length - a.text.length);
  for (const { packet, text } of wanted) {
    if (!repeats && labels.some((label) => label.text === text)) continue;
    const shares = [packet.share, ...SHARES.toSorted((a, b) => Math.abs(a - packet.share) - Math.abs(b - packet.share))];
    const onLink = shares.map((share) => pointAlong(packet.link, share));
    const beside = (): Point[] => onLink.flatMap(({ x, y }) => [-1.5, 1.5].map((lines) => ({ x, y: y + lines * space.fontPx })));
    // A label may stand in for its own message and cover heartbeats.
    const others = glyphs.filter((_, index) => packets[index] !== packet && !packets[index]!.style.faint);
    const label = freeLabel(text, onLink, space, [...labels, ...others]) ?? freeLabel(text, beside(), space, [...labels, ...others]) ?? freeLabel(text, beside(), space, labels);
    if (label !== undefined) labels.push({ ...label, packet });
  }
  return labels;
}
