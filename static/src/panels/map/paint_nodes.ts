import type { Rect } from '../../geometry/plane';
import { termName, ui } from '../../i18n';
import type { NodeView } from './cluster';
import type { Colours } from '../../widgets/colours';
import { drawCrown } from './glyphs';
import { RADIUS, type NodePlace } from './layout';

export interface NodeMarks {
  selected: boolean;
  hover: boolean;
  highlighted: boolean;
}

interface Brush {
  g: CanvasRenderingContext2D;
  colours: Colours;
  unit: number;
  compact: boolean;
  /** The map's width. */
  width: number;
}

export function paintNode(brush: Brush, place: NodePlace, view: NodeView, marks: NodeMarks): void {
  const { g } = brush;
  g.save();
  g.translate(place.x, place.y);
  g.lineCap = 'butt';
  if (marks.hover) paintHover(brush, place);
  if (marks.selected) paintSelection(brush, place);
  if (marks.highlighted) paintHighlight(brush, place);
  if (place.shape === 'disc') paintDisc({ ...brush, unit: place.w / (2 * RADIUS) }, place, view);
  else if (place.shape === 'box') paintComputeBox(brush, place, view);
  else if (place.shape === 'square') paintSquareNode(brush, place, view);
  else paintPill(brush, place, view);
  g.restore();
}

function outline(g: CanvasRenderingContext2D, place: NodePlace, grow: number, unit: number): void {
  g.beginPath();
  if (place.shape === 'disc') g.arc(0, 0, place.w / 2 + grow, 0, 2 * Math.PI);
  else {
    const corner = place.shape === 'pill' ? place.h / 2 : place.shape === 'box' ? 8 * unit : Math.min(3, place.w / 4);
    g.roundRect(-place.w / 2 - grow, -place.h / 2 - grow, place.w + 2 * grow, place.h + 2 * grow, corner + grow);
  }
}

function paintHover({ g, colours, unit }: Brush, place: NodePlace): void {
  outline(g, place, place.shape === 'square' ? 3 : 6 * unit, unit);
  g.fillStyle = colours['surface-3'];
  g.fill();
}

function paintSelection({ g, colours, unit }: Brush, place: NodePlace): void {
  outline(g, place, place.shape === 'square' ? 3 : place.shape === 'disc' ? 7.5 * unit : 5 * unit, unit);
  g.strokeStyle = colours.ink;
  g.lineWidth = 2.2 * Math.sqrt(unit);
  g.stroke();
}

/** Paint a lesson's dashed highlight outside the selection outline, so that both can be shown. */
function paintHighlight({ g, colours, unit }: Brush, place: NodePlace): void {
  outline(g, place, place.shape === 'square' ? 5 : place.shape === 'disc' ? 8 * unit : 7 * unit, unit);
  g.strokeStyle = colours.ink;
  g.lineWidth = 2.5 * Math.sqrt(unit);
  g.setLineDash([7 * unit, 5 * unit]);
  g.stroke();
  g.setLineDash([]);
}

function paintDisc(brush: Brush, place: NodePlace, view: NodeView): void {
  const { g, colours, unit } = brush;
  const radius = place.w / 2;
  if (view.leader && view.health === 'up') {
    fillAndStroke(brush, place, colours.accent, colours['accent-ink'], 2.2);
    drawCrown(g, colours['accent-ink'], 0, -radius - 16.5 * unit, 1.2 * unit);
  } else if (view.health === 'down') {
    fillAndStroke(brush, place, colours.bg, colours.bad, 2.4, [2.6, 4.6]);
    paintCross(brush, 16.5);
  } else if (view.health === 'paused') {
    fillAndStroke(brush, place, colours['surface-3'], colours['line-strong'], 2.4);
    paintPauseBars(brush);
  } else if (view.claim === 'stale-leader') {
    fillAndStroke(brush, place, colours.node, colours['accent-ink'], 2.8, [8.6, 5.8]);
  } else if (view.cutOff) {
    const quarter = (2 * Math.PI * radius) / 4;
    fillAndStroke(brush, place, colours.node, colours.bad, 2.6, [quarter * 0.68, quarter * 0.32], quarter * 0.34, true);
  } else if (view.candidate || view.claim === 'elected') {
    fillAndStroke(brush, place, colours.node, colours.p1, 2.8, [8.6, 5.8]);
  } else if (view.spare) {
    fillAndStroke(brush, place, colours.bg, colours['line-strong'], 1.2);
  } else fillAndStroke(brush, place, colours.node, colours['line-strong'], 2.4);
  if (view.health === 'up') name(brush, view, 17.6, view.leader ? colours['on-accent'] : view.spare ? colours['ink-3'] : colours.ink);
}

function fillAndStroke(
  { g, unit }: Brush, place: NodePlace, fill: string, line: string, width: number, dash: number[] = [], offset = 0, absolute = false,
): void {
  outline(g, place, 0, unit);
  g.fillStyle = fill;
  g.fill();
  g.strokeStyle = line;
  g.lineWidth = width * unit;
  g.setLineDash(absolute ? dash : dash.map((part) => part * unit));
  g.lineDashOffset = offset;
  g.lineCap = dash[0] !== undefined && dash[0] < 3 ? 'round' : 'butt';
  g.stroke();
  g.setLineDash([]);
}

function paintCross({ g, colours, unit }: Brush, half: number): void {
  const h = half * unit;
  g.beginPath();
  g.moveTo(-h, -h);
  g.lineTo(h, h);
  g.moveTo(h, -h);
  g.lineTo(-h, h);
  g.strokeStyle = colours.bad;
  g.lineWidth = 3.7 * unit;
  g.lineCap = 'round';
  g.stroke();
}

function paintPauseBars({ g, colours, unit }: Brush): void {
  g.beginPath();
  for (const x of [-5, 5]) {
    g.moveTo(x * unit, -8.5 * unit);
    g.lineTo(x * unit, 8.5 * unit);
  }
  g.strokeStyle = colours.ink;
  g.lineWidth = 5 * unit;
  g.lineCap = 'round';
  g.stroke();
}

function name({ g, colours, unit }: Brush, view: NodeView, size: number, colour: string): void {
  g.font = `700 ${size * unit}px ${colours['font-ui']}`;
  g.textAlign = 'center';
  g.textBaseline = 'middle';
  g.fillStyle = colour;
  g.fillText(view.id, 0, 1 * unit);
}

function paintComputeBox(brush: Brush, place: NodePlace, view: NodeView): void {
  const { g, colours, unit } = brush;
  const [left, top] = [-place.w / 2, -place.h / 2];
  if (view.health === 'down') {
    fillAndStroke(brush, place, colours.bg, colours.bad, 1.8, [2, 4.4]);
    const { wide, lines } = paintBoxName(brush, left, top, view.id, colours.bad);
    g.translate(18 * unit, (lines.length > 1 ? 11 : wide ? 5 : 0) * unit);
    return paintCross(brush, lines.length > 1 ? 5 : 8);
  }
  const paused = view.health === 'paused';
  if (view.cutOff) fillAndStroke(brush, place, colours.node, colours.bad, 1.8, [10, 5]);
  else fillAndStroke(brush, place, paused ? colours['surface-3'] : colours.node, colours['line-strong'], 1.8);
  const { wide, lines } = paintBoxName(brush, left, top, view.id, colours.ink);
  if (paused && view.waiting > 0) {
    g.font = `400 ${12 * unit}px ${colours['font-ui']}`;
    g.fillStyle = colours['ink-2'];
    g.fillText(ui('node-queued', { count: view.waiting }), left + 9 * unit, top + 36 * unit);
  } else paintTaskSlots(brush, left + 9 * unit, top + 29 * unit, view.running);
  if (paused) {
    g.translate(20 * unit, (lines.length > 1 ? 11 : wide ? 5 : 0) * unit);
    const size = lines.length > 1 ? 0.6 : 0.8;
    g.scale(size, size);
    return paintPauseBars(brush);
  }
  const [from, high] = lines.length > 1 ? [27, 10] : wide ? [18, 18] : [8, 28];
  paintUsageBar(brush, left + 48 * unit, top + from * unit, view.cpu, high);
  paintUsageBar(brush, left + 57 * unit, top + from * unit, view.memory, high);
}

function paintBoxName({ g, colours, unit }: Brush, left: number, top: number, id: string, colour: string): FittedName {
  const fontOf = (px: number): string => `700 ${px * unit}px ${colours['font-ui']}`;
  const name = fitName(id, [37 * unit, 57 * unit], (px, text) => {
    g.font = fontOf(px);
    return g.measureText(text).width;
  });
  g.font = fontOf(name.px);
  g.textAlign = 'left';
  g.textBaseline = 'alphabetic';
  g.fillStyle = colour;
  const first = name.lines.length > 1 ? 12 : name.wide ? 13 : 18;
  name.lines.forEach((line, at) => g.fillText(line, left + (name.wide ? 5 : 9) * unit, top + (first + 11 * at) * unit));
  return name;
}

/** Paint four task slots, or a number if there are more than four tasks. */
function paintTaskSlots({ g, colours, unit }: Brush, x: number, y: number, running: number): void {
  if (running > 4) {
    g.font = `600 ${12 * unit}px ${colours['font-ui']}`;
    g.fillStyle = colours['ink-2'];
    g.fillText(`×${running}`, x, y + 7.5 * unit);
    return;
  }
  for (let i = 0; i < 4; i++) {
    const at = x + i * 8.5 * unit;
    g.beginPath();
    if (i < running) {
      g.roundRect(at, y, 6.4 * unit, 6.4 * unit, 1.2 * unit);
      g.fillStyle = colours['ink-2'];
      g.fill();
    } else {
      g.roundRect(at + 0.6 * unit, y + 0.6 * unit, 5.2 * unit, 5.2 * unit, unit);
      g.strokeStyle = colours['line-strong'];
      g.lineWidth = 1.1 * unit;
      g.stroke();
    }
  }
}

function paintUsageBar({ g, colours, unit }: Brush, x: number, y: number, share: number, high: number): void {
  const [w, h] = [5.5 * unit, high * unit];
  g.beginPath();
  g.roundRect(x, y, w, h, 1.5 * unit);
  g.fillStyle = colours['surface-3'];
  g.fill();
  if (share <= 0) return;
  const filled = Math.max(2 * unit, h * share);
  g.beginPath();
  g.roundRect(x, y + h - filled, w, filled, 1.5 * unit);
  g.fillStyle = colours['ink-3'];
  g.fill();
}

/** Paint a node in a large cluster as a square that fills upwards with load. Shape and hue mark failures. */
function paintSquareNode(brush: Brush, place: NodePlace, view: NodeView): void {
  const { g, colours } = brush;
  const small = { ...brush, unit: 1 };
  if (view.health === 'down') {
    fillAndStroke(small, place, colours.bg, colours.bad, 1.2, [2, 2]);
    paintCross({ ...brush, unit: place.w / 44 }, 11);
    return;
  }
  const line = view.cutOff ? colours.bad : colours['line-strong'];
  fillAndStroke(small, place, view.health === 'paused' ? colours['surface-3'] : colours.node, line, 1.2, view.cutOff ? [3, 2] : []);
  g.translate(-place.x, -place.y);
  fillSquare(g, colours, place, loadOf(view));
}

/** Return a square's fill level, 0..1. Tasks without requests still show a minimum. */
export const loadOf = (view: NodeView): number => Math.max(view.cpu, view.running > 0 ? 0.15 : 0);

/** Repaint only the inside of a healthy square. Use whole pixels, or each repaint would leave residue at the edges. */
export function paintLoad(g: CanvasRenderingContext2D, colours: Colours, place: NodePlace, load: number): void {
  const { x, y, w, h } = insideOf(g, place);
  g.fillStyle = colours.node;
  g.fillRect(x, y, w, h);
  fillSquare(g, colours, place, load);
}

function fillSquare(g: CanvasRenderingContext2D, colours: Colours, place: NodePlace, load: number): void {
  if (load <= 0) return;
  const { x, y, w, h, pixel } = insideOf(g, place);
  const filled = Math.max(pixel, Math.round((h * load) / pixel) * pixel);
  g.fillStyle = colours['ink-3'];
  g.fillRect(x, y + h - filled, w, filled);
}

/** Return the inside of a square, aligned to device pixels. */
function insideOf(g: CanvasRenderingContext2D, place: NodePlace): Rect & { pixel: number } {
  const pixel = 1 / (g.getTransform().a || 1);
  const half = place.w / 2 - 1.5;
  const from = (middle: number) => Math.ceil((middle - half) / pixel) * pixel;
  const length = (middle: number) => Math.max(pixel, Math.floor((middle + half) / pixel) * pixel - from(middle));
  return { x: from(place.x), y: from(place.y), w: length(place.x), h: length(place.y), pixel };
}

function paintPill(brush: Brush, place: NodePlace, view: NodeView): void {
  const { colours } = brush;
  if (view.health === 'down') {
    fillAndStroke(brush, place, colours.bg, colours.bad, 2, [2.4, 4]);
    paintCross(brush, 7);
    return;
  }
  const hue = view.role === 'client' ? colours.client : view.role === 'intruder' ? colours['ink-3'] : colours.kube;
  const dash = view.cutOff ? [8, 5] : view.role === 'intruder' ? [4, 3] : [];
  const fill = view.health === 'paused' ? colours['surface-3'] : colours.node;
  fillAndStroke(brush, place, fill, view.cutOff ? colours.bad : hue, 2, dash);
  name(brush, view, 14, view.health === 'paused' ? colours['ink-3'] : colours.ink);
}

/** Paint a node's label. `reserve` takes a rectangle if it is free. A line without room is shortened, or else left out. */
export function paintNodeLabel(brush: Brush, place: NodePlace, view: NodeView, reserve: (rect: Rect) => boolean = () => true): void {
  const lines = labelLines(view, brush.compact, place.shape);
  const shortLines = labelLines(view, true, place.shape);
  if (lines.length === 0) return;
  const { g, colours, unit } = brush;
  const away = place.w / 2 + (place.shape === 'disc' ? 13 : 6) * unit;
  const [align, x, top] = {
    left: ['right', place.x - away, place.y - (lines.length - 1) * 7.5 * unit],
    right: ['left', place.x + away, place.y - (lines.length - 1) * 7.5 * unit],
    below: ['center', place.x, place.y + place.h / 2 + 10 * unit],
  }[place.label] as [CanvasTextAlign, number, number];
  g.textAlign = align;
  g.textBaseline = 'alphabetic';
  lines.forEach((line, i) => {
    g.font = `${line.weight} ${12 * unit}px ${colours[line.plain ? 'font-ui' : 'font-data']}`;
    const y = top + (7.5 + 15.5 * i) * unit;
    for (const { text } of [line, shortLines[i] ?? line]) {
      const { width } = g.measureText(text);
      const at = clampToMap(x, align, width, brush.width);
      const left = align === 'right' ? at - width : align === 'left' ? at : at - width / 2;
      const needsRoom = place.shape === 'disc' || place.label === 'below';
      if (needsRoom && !reserve({ x: left, y: y - 10 * unit, w: width, h: 12 * unit })) continue;
      paintPlate(brush, text, at, y, align);
      g.fillStyle = colours[line.colour];
      g.fillText(text, at, y);
      return;
    }
  });
}

const EDGE = 3;

/** Clamp a text's anchor so that the text stays inside the map. */
export function clampToMap(x: number, align: CanvasTextAlign, length: number, width: number): number {
  const [before, after] = align === 'right' ? [length, 0] : align === 'left' ? [0, length] : [length / 2, length / 2];
  return Math.max(EDGE + before, Math.min(width - EDGE - after, x));
}

/** Paint a backing plate, so that lines do not run through the text. */
function paintPlate({ g, colours, unit }: Brush, text: string, x: number, y: number, align: CanvasTextAlign): void {
  const width = g.measureText(text).width + 6 * unit;
  const left = align === 'right' ? x - width + 3 * unit : align === 'left' ? x - 3 * unit : x - width / 2;
  g.globalAlpha = 0.8;
  g.fillStyle = colours.zone;
  g.fillRect(left, y - 11 * unit, width, 14 * unit);
  g.globalAlpha = 1;
}

interface LabelLine {
  text: string;
  colour: 'ink-2' | 'ink-3' | 'bad' | 'accent-ink';
  weight: number;
  plain?: boolean;
}

/** The layout of a name in its box. `wide` puts it above the usage bars instead of beside them. */
export interface FittedName {
  lines: string[];
  px: number;
  wide: boolean;
}

/**
 * Fit a name into its box. Try, in order: beside the bars, above them, smaller fonts and two lines. As a last resort, truncate the start,
 * because names differ at the end.
 */
export function fitName(name: string, [beside, above]: readonly [number, number], widthOf: (px: number, text: string) => number): FittedName {
  for (const px of [14, 12]) if (widthOf(px, name) <= beside) return { lines: [name], px, wide: false };
  for (const px of [12, 11, 10]) if (widthOf(px, name) <= above) return { lines: [name], px, wide: true };
  const fits = (text: string): boolean => widthOf(10, text) <= above;
  for (let from = 0; ; from++) {
    const text = from === 0 ? name : `…${name.slice(from)}`;
    const lines = widthOf(10, text) <= 2 * above ? splitInTwo(text, fits) : undefined;
    if (lines !== undefined || text.length <= 4) return { lines: lines ?? [text], px: 10, wide: true };
  }
}

/** Split a text into two lines that fit, preferably after a hyphen or dot. Return undefined if that is impossible. */
function splitInTwo(text: string, fits: (text: string) => boolean): [string, string] | undefined {
  const cuts = [...text].map((_, at) => at).filter((at) => at > 0 && fits(text.slice(0, at)) && fits(text.slice(at)));
  const cut = cuts.findLast((at) => '-.'.includes(text[at - 1]!)) ?? cuts.at(-1);
  return cut === undefined ? undefined : [text.slice(0, cut), text.slice(cut)];
}

export function labelLines(view: NodeView, compact: boolean, shape: NodePlace['shape']): LabelLine[] {
  if (shape === 'square') return [];
  if (view.health === 'down') {
    const down: LabelLine = { text: ui('node-down', { node: view.id }), colour: 'bad', weight: 700, plain: true };
    if (shape === 'box') return [];
    if (shape !== 'disc') return [{ ...down, text: view.id }];
    return view.promised === 'none' ? [down] : [down, { text: ui('node-last-promised', { ballot: view.promised }), colour: 'ink-3', weight: 400 }];
  }
  if (view.health === 'paused') {
    const waits: LabelLine[] = view.waiting > 0 ? [{ text: ui('node-queued', { count: view.waiting }), colour: 'ink-3', weight: 400 }] : [];
    if (shape === 'box') return [];
    if (shape !== 'disc') return waits;
    return [{ text: ui('node-paused', { node: view.id }), colour: 'ink-2', weight: 600, plain: true }, ...waits];
  }
  if (shape !== 'disc' || view.neutral) return [];
  if (view.lines.length > 0) {
    const short = (text: string) => (compact ? text.replace(/^(promised|term|ballot|saved|voted) /, '') : text);
    return view.lines.map(short).map((text, i): LabelLine => (i % 2 === 0 ? { text, colour: 'ink-2', weight: 500 } : { text, colour: 'ink-3', weight: 400 }));
  }
  const log = `${termName('log')} ${view.chosen}${view.open > 0 ? `+${view.open}` : ''}`;
  if (view.spare) {
    const [name, detail] = view.learner ? [ui('mark-learner'), log] : [ui('mark-spare'), ui('no-vote')];
    return [{ text: name, colour: 'ink-2', weight: 600, plain: true }, { text: detail, colour: 'ink-3', weight: 400, plain: true }];
  }
  const ballot = view.promised;
  const first: LabelLine = view.leader
    ? { text: compact ? ballot : `${termName('leads')} ${ballot}`, colour: 'accent-ink', weight: 700 }
    : { text: compact ? ballot : `${termName('promised')} ${ballot}`, colour: 'ink-2', weight: 500 };
  return [first, { text: log, colour: 'ink-3', weight: 400 }];
}
