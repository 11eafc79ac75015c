/** Paints the layers that change only with the cluster: zones, links, partition lines, nodes and labels. */
import { ui } from '../../i18n';
import { distance, overlaps, type Point, type Rect } from '../../geometry/plane';
import type { CutEntity } from '../../contract/entities.gen';
import type { CutView, NodeView } from './cluster';
import type { Colours } from '../../widgets/colours';
import { linksOf, type Link } from './gestures';
import { drawScissors } from './glyphs';
import type { Layout, NodePlace, ZonePlace } from './layout';
import { loadOf, paintLoad, paintNode, paintNodeLabel } from './paint_nodes';
import { paintFaultyLinks, paintFaultChips } from './paint_faults';
import type { Boundary } from './paths';
import { zoneNameBox, zoneNameWidth } from './label_boxes';
import type { FaultMarkers } from './faults';

export interface StaticScene {
  layout: Layout;
  nodes: ReadonlyMap<string, NodeView>;
  cuts: { view: CutView; boundary: Boundary | null }[];
  oneWay: readonly CutEntity[];
  faults: FaultMarkers;
  selected: ReadonlySet<string>;
  hover: string | null;
  highlighted: ReadonlySet<string>;
  /** Whether a message would pass, one way. */
  isReachable: (src: string, dst: string) => boolean;
}

/**
 * Repaints the static layer incrementally. With 1,500 nodes, usually only a few squares' loads change, so only those are repainted. Any
 * other change repaints everything.
 */
export class StaticPainter {
  /** The numbers of full repaints and of single-square repaints. */
  fullRepaints = 0;
  squareRepaints = 0;
  #layout: Layout | undefined;
  #colours: Colours | undefined;
  #key = '';
  #loads = new Map<string, number>();

  /** Paint the scene. `canvas` is a key for the canvas's size and pixel ratio. */
  paint(g: CanvasRenderingContext2D, colours: Colours, scene: StaticScene, canvas: string): void {
    const { key, loads } = keyOf(scene, canvas);
    const before = this.#loads;
    const unchanged = key !== '' && key === this.#key && colours === this.#colours && scene.layout === this.#layout;
    [this.#key, this.#loads, this.#colours, this.#layout] = [key, loads, colours, scene.layout];
    if (!unchanged) {
      this.fullRepaints++;
      return paintStatic(g, colours, scene);
    }
    for (const [id, load] of loads) {
      if (before.get(id) === load) continue;
      this.squareRepaints++;
      paintLoad(g, colours, scene.layout.places.get(id)!, load);
    }
  }
}

/** Return the fields that affect `paintNode`. A replica's log position is in its label, so it is excluded. */
function paintedFields({ id, role, health, cutOff, leader, claim, candidate, spare, running, cpu, memory }: NodeView, shape: NodePlace['shape']): unknown[] {
  const drawn = [id, role, health, cutOff, leader, claim, candidate, spare];
  return shape === 'disc' || shape === 'pill' ? drawn : [...drawn, running, cpu, memory];
}

/** Return the healthy squares' loads and a cache key for everything else. The key is "" while a network or link fault is shown. */
function keyOf(scene: StaticScene, canvas: string): { key: string; loads: Map<string, number> } {
  const { layout, nodes, cuts, oneWay, faults, hover, selected, highlighted } = scene;
  const loads = new Map<string, number>();
  const shown: unknown[] = [canvas, hover, [...selected], '|', [...highlighted]];
  for (const [id, place] of layout.places) {
    const view = nodes.get(id);
    if (view !== undefined && place.shape === 'square' && view.health === 'up' && !view.cutOff) loads.set(id, loadOf(view));
    else if (view !== undefined) shown.push(paintedFields(view, place.shape));
  }
  const plain = loads.size > 0 && cuts.length === 0 && oneWay.length === 0 && faults.links.length === 0;
  return { key: plain ? JSON.stringify(shown) : '', loads };
}

/** A larger mesh, as in a test with more than 15 nodes, would hide the messages. */
const THIN_LINKS_ABOVE = 105;

export function paintStatic(g: CanvasRenderingContext2D, colours: Colours, scene: StaticScene): void {
  const { layout } = scene;
  g.clearRect(0, 0, layout.width, layout.height);
  const hatched = new Set(scene.cuts.map((cut) => cut.boundary?.zone).filter((zone) => zone != null));
  for (const zone of layout.zones) paintZone(g, colours, layout, zone, hatched.has(zone.zone));
  const links = linksOf(layout);
  for (const link of links) paintLink(g, colours, scene, link, links.length > THIN_LINKS_ABOVE ? 0.4 : 1.4);
  paintFaultyLinks(g, colours, layout, scene.faults.links);
  for (const cut of scene.cuts) if (cut.boundary !== null) paintCutLine(g, colours, layout, cut.boundary);
  const brush = { g, colours, unit: layout.unit, compact: layout.compact, width: layout.width };
  for (const [id, place] of layout.places) {
    const view = scene.nodes.get(id);
    if (view === undefined) continue;
    paintNode(brush, place, view, { selected: scene.selected.has(id), hover: scene.hover === id, highlighted: scene.highlighted.has(id) });
  }
}

/** Paint the label layer, which is above the messages. */
export function paintLabels(g: CanvasRenderingContext2D, colours: Colours, scene: StaticScene): void {
  const { layout } = scene;
  g.clearRect(0, 0, layout.width, layout.height);
  const brush = { g, colours, unit: layout.unit, compact: layout.compact, width: layout.width };
  const places = [...layout.places.values()];
  const labels: Rect[] = [];
  for (const [id, place] of layout.places) {
    const view = scene.nodes.get(id);
    const reserve = (rect: Rect): boolean => {
      const isFree = !places.some((one) => one !== place && overlaps(rect, boxOf(one))) && !labels.some((label) => overlaps(rect, label));
      if (isFree) labels.push(rect);
      return isFree;
    };
    if (view !== undefined) paintNodeLabel(brush, place, view, reserve);
  }
  paintFaultChips(g, colours, layout, scene.faults);
  for (const cut of scene.oneWay) paintOneWay(g, colours, scene, cut);
  for (const cut of scene.cuts) if (cut.boundary !== null) paintBadge(g, colours, layout, cut.boundary, cut.view.title);
}

const boxOf = ({ x, y, w, h }: NodePlace): Rect => ({ x: x - w / 2, y: y - h / 2, w, h });

function paintZone(g: CanvasRenderingContext2D, colours: Colours, layout: Layout, zone: ZonePlace, hatched: boolean): void {
  const u = layout.unit;
  g.beginPath();
  g.roundRect(zone.x, zone.y, zone.w, zone.h, 14 * u);
  g.fillStyle = colours.zone;
  g.fill();
  if (hatched) hatch(g, colours, zone);
  else {
    g.strokeStyle = colours['zone-line'];
    g.lineWidth = 1;
    g.stroke();
  }
  g.font = `600 ${12 * u}px ${colours['font-ui']}`;
  g.textBaseline = 'alphabetic';
  g.textAlign = zone.side === 'right' ? 'right' : 'left';
  g.fillStyle = colours['ink-3'];
  const x = zone.side === 'right' ? zone.x + zone.w - 16 * u : zone.x + 16 * u;
  const text = zoneText(zone.zone, zoneNameWidth(layout, zone), (one) => g.measureText(one).width);
  g.fillText(text, x, zone.side === 'top' ? zone.y + 20 * u : zone.y + zone.h - 12 * u);
}

/** Fit a zone's label: the full text, else only the name, else the name's end, where the zones of a region differ. */
export function zoneText(zone: string, maxWidth: number, widthOf: (text: string) => number): string {
  const texts = [ui('board-zone', { zone }), zone, ...[...zone].map((_, at) => `…${zone.slice(at + 1)}`)];
  return texts.find((text) => widthOf(text) <= maxWidth) ?? '';
}


/** Diagonals 9 px apart, clipped to the zone's outline, which is the current path. */
function hatch(g: CanvasRenderingContext2D, colours: Colours, zone: ZonePlace): void {
  g.save();
  g.clip();
  g.beginPath();
  const step = 9 * Math.SQRT2;
  for (let x = zone.x - zone.h; x < zone.x + zone.w; x += step) {
    g.moveTo(x, zone.y + zone.h);
    g.lineTo(x + zone.h, zone.y);
  }
  g.globalAlpha = Number(colours.hatch) || 0.2;
  g.strokeStyle = colours.bad;
  g.lineWidth = 1.6;
  g.stroke();
  g.restore();
}

function paintLink(g: CanvasRenderingContext2D, colours: Colours, scene: StaticScene, link: Link, width: number): void {
  const { layout } = scene;
  const [a, b] = [layout.places.get(link.a)!, layout.places.get(link.b)!];
  const down = [link.a, link.b].some((id) => scene.nodes.get(id)?.health === 'down');
  const forward = scene.isReachable(link.a, link.b);
  const back = scene.isReachable(link.b, link.a);
  const touched = scene.hover === link.a || scene.hover === link.b;
  g.strokeStyle = touched ? colours['ink-3'] : colours.link;
  g.lineWidth = width * layout.unit;
  if (forward === back) return stroke(g, a, b, down || !forward, layout.unit);
  // Draw two lanes, and dot only the direction that is cut.
  const full = distance(a, b);
  const offset = { x: (-(b.y - a.y) / full) * 4 * layout.unit, y: ((b.x - a.x) / full) * 4 * layout.unit };
  stroke(g, translate(a, offset, 1), translate(b, offset, 1), down || !forward, layout.unit);
  stroke(g, translate(a, offset, -1), translate(b, offset, -1), down || !back, layout.unit);
}

const translate = (p: Point, by: Point, times: number): Point => ({ x: p.x + by.x * times, y: p.y + by.y * times });

function stroke(g: CanvasRenderingContext2D, a: Point, b: Point, dotted: boolean, unit: number): void {
  g.setLineDash(dotted ? [2 * unit, 5 * unit] : []);
  g.globalAlpha = dotted ? 0.8 : 1;
  g.beginPath();
  g.moveTo(a.x, a.y);
  g.lineTo(b.x, b.y);
  g.stroke();
  g.setLineDash([]);
  g.globalAlpha = 1;
}

/** An arrowhead stopped by a bar, in the lane of the direction that is cut. */
function paintOneWay(g: CanvasRenderingContext2D, colours: Colours, scene: StaticScene, cut: CutEntity): void {
  const { layout } = scene;
  const [a, b] = [layout.places.get(cut.src), layout.places.get(cut.dst)];
  if (a === undefined || b === undefined) return;
  const full = distance(a, b);
  const [dx, dy] = [(b.x - a.x) / full, (b.y - a.y) / full];
  const u = layout.unit;
  const share = 0.62;
  g.save();
  g.translate(a.x + dx * full * share - dy * 7 * u, a.y + dy * full * share + dx * 7 * u);
  g.rotate(Math.atan2(dy, dx));
  g.strokeStyle = colours.bad;
  g.fillStyle = colours.bad;
  g.lineWidth = 2.6 * u;
  g.lineCap = 'round';
  g.beginPath();
  g.moveTo(-30 * u, 0);
  g.lineTo(-8 * u, 0);
  g.moveTo(4 * u, -8 * u);
  g.lineTo(4 * u, 8 * u);
  g.stroke();
  g.beginPath();
  g.moveTo(0, 0);
  g.lineTo(-9 * u, -5.5 * u);
  g.lineTo(-9 * u, 5.5 * u);
  g.closePath();
  g.fill();
  g.restore();
}

function paintCutLine(g: CanvasRenderingContext2D, colours: Colours, layout: Layout, boundary: Boundary): void {
  const u = layout.unit;
  for (const [colour, width, dash] of [[colours.surface, 9, []], [colours.bad, 3.2, [13, 7]]] as const) {
    rounded(g, boundary.polygon, 22 * u);
    g.strokeStyle = colour;
    g.lineWidth = width * u;
    g.setLineDash(dash.map((part) => part * u));
    g.stroke();
  }
  g.setLineDash([]);
}

function rounded(g: CanvasRenderingContext2D, polygon: readonly Point[], corner: number): void {
  const n = polygon.length;
  const [last, first] = [polygon[n - 1]!, polygon[0]!];
  g.beginPath();
  g.moveTo((last.x + first.x) / 2, (last.y + first.y) / 2);
  for (let i = 0; i < n; i++) {
    const [p, next] = [polygon[i]!, polygon[(i + 1) % n]!];
    g.arcTo(p.x, p.y, (p.x + next.x) / 2, (p.y + next.y) / 2, Math.min(corner, distance(p, next) / 2));
  }
  g.closePath();
}

/** Return the rectangle of a partition's badge, for hit testing. */
export function badgeRect(g: CanvasRenderingContext2D, colours: Colours, layout: Layout, boundary: Boundary, title: string): Rect {
  const u = layout.unit;
  g.font = `700 ${12.5 * u}px ${colours['font-ui']}`;
  const w = g.measureText(title).width + 43 * u;
  return badgePlace(layout, boundary, w);
}

/** Return the first candidate position on the boundary that does not cover a zone's name. */
export function badgePlace(layout: Layout, { badges }: Boundary, w: number): Rect {
  const u = layout.unit;
  const names = layout.zones.map((zone) => zoneNameBox(layout, zone));
  const places = badges.map(({ x, y }) => ({ x: Math.min(x, layout.width - w - 8 * u), y: y - 12 * u, w, h: 24 * u }));
  return places.find((place) => !names.some((name) => overlaps(place, name))) ?? places[0]!;
}

function paintBadge(g: CanvasRenderingContext2D, colours: Colours, layout: Layout, boundary: Boundary, title: string): void {
  const u = layout.unit;
  const rect = badgeRect(g, colours, layout, boundary, title);
  g.beginPath();
  g.roundRect(rect.x, rect.y, rect.w, rect.h, rect.h / 2);
  g.fillStyle = colours.bad;
  g.fill();
  drawScissors(g, colours['on-bad'], rect.x + 17 * u, rect.y + rect.h / 2, u);
  g.textAlign = 'left';
  g.textBaseline = 'middle';
  g.fillStyle = colours['on-bad'];
  g.fillText(title, rect.x + 30 * u, rect.y + rect.h / 2 + 0.5 * u);
}
