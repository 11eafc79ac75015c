/** Positions the cursor at a story step. */
import type { Timeline } from '../../history/timeline';

/** Seek to the end of an entry's instant. Midway, the state can be inconsistent: a node may lead before the leadership tally shows it. */
export async function seekToEndOfInstant(
  timeline: Pick<Timeline, 'seekSeq' | 'seekUs' | 'nowUs' | 'headUs'>,
  seq: number,
): Promise<void> {
  await timeline.seekSeq(seq);
  if (timeline.nowUs < timeline.headUs) await timeline.seekUs(timeline.nowUs);
}
