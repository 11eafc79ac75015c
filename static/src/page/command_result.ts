import type { CommandStatus } from '../contract/rest.gen';
import type { Timeline } from '../history/timeline';
import { getJson, runPath } from '../wire/rest';
import { sleep } from '../wire/retry';

const FIRST_POLL_MS = 250;
const POLL_MAX_MS = 4000;

/** Poll a pending command until it has a result. Resolve with undefined once `isWanted` turns false. */
export async function finalResult(timeline: Timeline, run: string, seq: number, isWanted: () => boolean): Promise<CommandStatus | undefined> {
  let polledAtSeq = -1;
  for (let waitMs = FIRST_POLL_MS; ; ) {
    await sleep(waitMs);
    if (!isWanted()) return undefined;
    // The result cannot change unless the log grows.
    if (timeline.headSeq === polledAtSeq) continue;
    const { headSeq } = timeline;
    const result = await getJson<CommandStatus>(`${runPath(run)}/commands/${seq}`).catch(() => undefined);
    if (result !== undefined && result.status !== 'pending') return result;
    if (result !== undefined) polledAtSeq = headSeq;
    waitMs = Math.min(POLL_MAX_MS, waitMs * 1.5);
  }
}
