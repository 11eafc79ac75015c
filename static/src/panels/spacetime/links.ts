/** Maps the page's selection to entries in the diagram. */
import { FIELDS } from '../../contract/events.gen';
import type { Timeline } from '../../history/timeline';
import type { Target } from './chart_model.svelte';
import type { Lanes } from '../../model/lanes';
import { CHUNK, type EntryIndex } from './entry_index';

/** Find a message in the index by its ID. */
export function targetOf(index: EntryIndex, id: number): Target | null {
  for (const chunk of index.chunks.values()) {
    for (let i = 0; i < chunk.messages; i++) if (chunk.id[i] === id) return { message: chunk.no * CHUNK + i };
  }
  return null;
}

/** The position of the `slot` field in each event that has one. */
const SLOT_AT = new Map(Object.entries(FIELDS).flatMap(([tag, names]) => (names.includes('slot') ? [[tag, names.indexOf('slot') + 1] as const] : [])));

/** Return the seqs of a slot's entries in memory, with the decision first. */
export function slotSeqs(timeline: Pick<Timeline, 'ranges' | 'entry'>, slot: number): number[] {
  const found: number[] = [];
  for (const run of timeline.ranges()) {
    for (let seq = run.first; seq <= run.last; seq++) {
      const event = timeline.entry(seq)?.[3];
      const at = event === undefined ? undefined : SLOT_AT.get(event[0]);
      if (at === undefined || event![at] !== slot) continue;
      if (event![0].endsWith('-chosen')) found.unshift(seq);
      else found.push(seq);
    }
  }
  return found;
}

/** Return a lane's machine, or null if several share it. */
export function nodeOfLane(lanes: Lanes, lane: number): string | null {
  const nodes = lanes.lanes[lane]?.nodes;
  return nodes?.length === 1 ? nodes[0]! : null;
}
