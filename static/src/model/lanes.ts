/** Diagram lanes: one per machine, or one per group of similar machines if there are too many. */
import { termName } from '../i18n';
import type { Fields } from '../history/types';
import { byName, text } from './state';

export interface Lane {
  id: string;
  label: string;
  role: string;
  /** The machines in this lane. */
  nodes: readonly string[];
}

export interface Lanes {
  lanes: readonly Lane[];
  /** node -> position of its lane */
  indexOf: ReadonlyMap<string, number>;
  laneHeight: number;
}

/** The minimum lane height at which labels do not overlap. */
export const LANE_MIN = 15;
const LANE_MAX = 72;
/** Lane order, top to bottom. */
const ORDER = ['client', 'api', 'storage', 'service', 'compute', 'intruder'];

export function lanesOf(nodes: ReadonlyMap<string, Fields>, height: number): Lanes {
  const singleLanes = [...nodes].map(([id, fields]): Lane & { zone: string } => ({
    id, label: id, role: text(fields.role), nodes: [id], zone: text(fields.zone),
  }));
  const maxLanes = Math.max(4, Math.floor(height / LANE_MIN));
  let lanes: (Lane & { zone: string })[] = singleLanes;
  // Merge the largest role's lanes first: by zone, then into a single lane.
  for (const merge of [mergeByZone, mergeByRole]) {
    while (lanes.length > maxLanes) {
      const merged = merge(lanes);
      if (merged.length === lanes.length) break;
      lanes = merged;
    }
  }
  lanes.sort((a, b) => rank(a.role) - rank(b.role) || byName(a.role, b.role) || byName(a.id, b.id));
  const indexOf = new Map(lanes.flatMap((lane, at) => lane.nodes.map((node) => [node, at] as const)));
  return { lanes, indexOf, laneHeight: Math.min(LANE_MAX, height / Math.max(1, lanes.length)) };
}

const rank = (role: string): number => (ORDER.includes(role) ? ORDER.indexOf(role) : 2.5);

type Zoned = Lane & { zone: string };

function mergeByZone(lanes: readonly Zoned[]): Zoned[] {
  return mergeLanes(lanes, (lane) => `${lane.role} ${lane.zone}`, (lane) => (lane.zone === '' ? termName(lane.role) : `${termName('zone')} ${lane.zone}`));
}

function mergeByRole(lanes: readonly Zoned[]): Zoned[] {
  return mergeLanes(lanes, (lane) => lane.role, (lane) => termName(lane.role));
}

/** Merge the lanes with equal keys in the role that has the most lanes. */
function mergeLanes(lanes: readonly Zoned[], keyOf: (lane: Zoned) => string, nameOf: (lane: Zoned) => string): Zoned[] {
  const counts = new Map<string, number>();
  for (const { role } of lanes) counts.set(role, (counts.get(role) ?? 0) + 1);
  const role = [...counts].reduce((a, b) => (b[1] > a[1] ? b : a))[0];
  const groups = new Map<string, Zoned[]>();
  for (const lane of lanes) if (lane.role === role) groups.set(keyOf(lane), [...(groups.get(keyOf(lane)) ?? []), lane]);
  const mergedLanes = [...groups.values()].map((group): Zoned => {
    if (group.length === 1) return group[0]!;
    const nodes = group.flatMap((lane) => lane.nodes);
    const name = nameOf(group[0]!);
    return { id: `${role} ${name}`, label: `${name}: ${nodes.length}`, role, nodes, zone: group[0]!.zone };
  });
  return [...lanes.filter((lane) => lane.role !== role), ...mergedLanes];
}
