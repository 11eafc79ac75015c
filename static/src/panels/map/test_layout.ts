/** Lays out a neutral run: the nodes on a ring, with the clients on its left and the services on its right. */
import { byName } from '../../model/state';
import type { Machine, NodePlace } from './layout';

const DISC = 55;
const PILL = { w: 76, h: 28 };
const MARGIN = 12;
/** The height of a label below a node. */
const LABEL = 22;
/** The space above the ring, for a partition's outline and badge. */
const TOP = 14;
const SAMPLES = 720;

export function placeTest(machines: readonly Machine[], width: number, height: number, unit: number): Map<string, NodePlace> {
  const nodes = machines.filter(({ role }) => role === 'storage').sort((a, b) => byName(a.id, b.id));
  // On a narrow map, the clients and the services go below the ring.
  const narrow = width < 1.4 * height || width < 520;
  const [pillW, pillH, margin] = [PILL.w * unit, PILL.h * unit, MARGIN * unit];
  const area = { w: width - 2 * margin - (narrow ? 0 : 2 * (pillW + margin)), h: height - 2 * margin - (LABEL + TOP) * unit - (narrow ? pillH / 2 : 0) };
  const size = Math.max(8, Math.min(DISC * unit, (1.15 * (area.w + area.h)) / (nodes.length + 3)));
  const radii = { x: Math.max(1, Math.min(area.w - size, 1.8 * area.h) / 2), y: Math.max(1, Math.min(area.h - size, 1.3 * area.w) / 2) };
  const centre = { x: width / 2, y: margin + TOP * unit + area.h / 2 };
  const places = new Map<string, NodePlace>();
  evenAngles(nodes.length, radii.x, radii.y).forEach((angle, at) => {
    const reach = nodes.length === 1 ? 0 : 1;
    const point = { x: centre.x + reach * radii.x * Math.sin(angle), y: centre.y - reach * radii.y * Math.cos(angle) };
    places.set(nodes[at]!.id, { ...nodes[at]!, ...point, shape: 'disc', w: size, h: size, label: 'below' });
  });
  for (const machine of machines.filter(({ role }) => role !== 'storage')) {
    const x = machine.role === 'client' ? margin + pillW / 2 : width - margin - pillW / 2;
    places.set(machine.id, { ...machine, x, y: narrow ? height - pillH / 2 - 4 : centre.y, shape: 'pill', w: pillW, h: pillH, label: 'below' });
  }
  return places;
}

/** Return the angles, clockwise from the top, that divide an ellipse into arcs of equal length. */
function evenAngles(count: number, radiusX: number, radiusY: number): number[] {
  const angleOf = (sample: number): number => (2 * Math.PI * sample) / SAMPLES;
  const lengths = [0];
  for (let at = 0; at < SAMPLES; at++) lengths.push(lengths[at]! + Math.hypot(radiusX * Math.cos(angleOf(at)), radiusY * Math.sin(angleOf(at))));
  return Array.from({ length: count }, (_, at) => angleOf(lengths.findIndex((length) => length >= (lengths[SAMPLES]! * at) / count)));
}
