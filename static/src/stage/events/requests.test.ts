import { expect, it, vi } from 'vitest';
import { ClusterState } from '../../history/state';
import type { WireEntry } from '../../history/types';
import { UserRequests } from './requests.svelte';

const ROWS = ['put-key', 'kill-node', 'set-rate'].map((type, seq) => ({ seq, command: { type } }));

it.each([
  ['in memory', 0, true, [0, 2], 0],
  ['on the server', 1, true, [0, 2], 1],
  ['in memory if the server fails', 1, false, [2], 1],
])('finds each write and change of load once, %s', async (_, firstLoaded, responds, seqs, fetches) => {
  const fetch = vi.fn(async () => Response.json({ entries: ROWS }, { status: responds ? 200 : 500 }));
  vi.stubGlobal('fetch', fetch);
  const entry = (seq: number): WireEntry | undefined =>
    seq < firstLoaded ? undefined : [seq, 0, null, ['command-taken', seq, ROWS[seq]?.command], []];
  const timeline = { entry, cursorSeq: 2, state: ClusterState.of({ run: { run: { commands: 3 } } }) };
  const requests = new UserRequests(timeline, 'run');
  await requests.update();
  timeline.cursorSeq += 1;
  await requests.update();
  expect(requests.found.map(({ seq }) => seq)).toEqual(seqs);
  expect(fetch).toHaveBeenCalledTimes(fetches);
});
