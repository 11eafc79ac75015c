import { encode } from '@msgpack/msgpack';
import { afterEach, expect, it, vi } from 'vitest';
import { emptyKeyframe, ToyRun } from '../history/testing';
import type { WireEntry, WireEvent } from '../history/types';
import { can } from './backend';
import { earlierMarks, loadOfflineRun, offlineHistory } from './offline';
import { fetchRuns, getJson } from './rest';

const run = new ToyRun();
run.until(5_000_000);
const keyframe = { ...emptyKeyframe(), at_us: 0 };
const recording = { meta: { ...run.meta(), state: 'stored' as const, now_us: 5_000_000, answers: { '/checks': { checks: [] } } }, keyframe, entries: run.entries };

/** Embed values in the page, as `app/history/exports/replay.py` does. */
async function embed(id: string, values: unknown[]): Promise<void> {
  const parts = values.map((part) => new Uint8Array(encode(part)));
  const packed = await new Response(new Blob(parts).stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer();
  const script = Object.assign(document.createElement('script'), { id, type: 'application/octet-stream' });
  script.textContent = btoa(Array.from(new Uint8Array(packed), (byte) => String.fromCharCode(byte)).join(''));
  document.body.append(script);
}

const embedInPage = () => embed('enclosed-run', [recording.meta, keyframe, ...run.entries]);

/** Embed entries 10 to 39, one a second, in three parts. Entry 12 is a command, and entry 13 a kill. */
async function embedInParts(): Promise<void> {
  const events: Record<number, WireEvent> = { 12: ['command-taken'], 13: ['node-killed', 's1'] };
  const entryOf = (seq: number): WireEntry => [seq, seq * 1e6, null, events[seq] ?? ['timer-fired', `n${seq}`], []];
  const partAfter = (seq: number) => [{ ...keyframe, seq, at_us: seq * 1e6 }, ...Array.from({ length: 10 }, (_, at) => entryOf(seq + 1 + at))];
  const earlier = { starts: [[9, 9e6], [19, 19e6]], marks: [12, 13].map(entryOf), leadership: { leader: 's1', since_us: 1e6 } };
  await embed('enclosed-part-0', partAfter(9));
  await embed('enclosed-part-1', partAfter(19));
  await embed('enclosed-run', [{ ...recording.meta, now_us: 40e6, earlier }, ...partAfter(29)]);
}

afterEach(() => document.querySelectorAll('[id^=enclosed-]').forEach((element) => element.remove()));

it('reads the embedded run and makes no requests', async () => {
  const requests = vi.spyOn(globalThis, 'fetch');
  expect(can('simulation')).toBe(true);
  await embedInPage();
  expect(can('simulation')).toBe(false);
  expect(await loadOfflineRun()).toEqual(recording);
  await expect(fetchRuns()).rejects.toThrow('This is an offline page, so it cannot contact a server.');
  expect(await getJson('/checks')).toEqual({ checks: [] });
  expect(requests).not.toHaveBeenCalled();
});

it('returns the requested entries that it has', async () => {
  const late = offlineHistory({ ...recording, keyframe: { ...keyframe, seq: 9 }, entries: run.entries.slice(10) });
  const seqs = async (from: number, to: number) => (await late.entries(from, to)).map(([seq]) => seq);
  expect(await seqs(0, 11)).toEqual([10, 11]);
  expect(await seqs(12, 13)).toEqual([12, 13]);
  expect(await seqs(0, 5)).toEqual([]);
});

it('reads keyframes and entries across the parts of a long run', async () => {
  await embedInParts();
  const source = offlineHistory(await loadOfflineRun());
  const positions = [{ seq: 0 }, { seq: 18 }, { seq: 19 }, { atUs: 28e6 }, { atUs: 99e6 }];
  const keyframes = await Promise.all(positions.map((at) => source.keyframe(at)));
  expect(keyframes.map(({ seq }) => seq)).toEqual([9, 9, 19, 19, 29]);
  const seqs = async (from: number, to: number) => (await source.entries(from, to)).map(([seq]) => seq);
  expect([await seqs(19, 20), await seqs(0, 9), await seqs(39, 50)]).toEqual([[19, 20], [], [39]]);
  expect(await seqs(0, 99)).toHaveLength(30);
});

it('has the key events and the start of a long run without decoding its middle', async () => {
  await embedInParts();
  const { earlier, ...rest } = await loadOfflineRun();
  document.getElementById('enclosed-part-1')!.remove();
  const [landmarks, leaderChanges] = earlierMarks(earlier!);
  expect([landmarks.map(({ seq }) => seq), leaderChanges.at(-1)]).toEqual([[13], { seq: -1, atUs: 1e6, leader: 's1' }]);
  expect(await offlineHistory({ earlier, ...rest }).entries(10, 19)).toHaveLength(10);
});

it('finds commands and text in the parts that are not in memory', async () => {
  await embedInParts();
  await loadOfflineRun();
  const search = (query: string) => getJson(`/runs/r1/entries?${query}`);
  expect(await search('type=command-taken&to_seq=30&from_seq=0')).toMatchObject({ entries: [{ seq: 12 }], next: null });
  expect(await search('type=command-taken&to_seq=11')).toEqual({ entries: [], next: null });
  expect(await search('text=N25&from_seq=0')).toMatchObject({ entries: [{ seq: 25, node: 'n25' }], next: null });
});
