import { expect, it } from 'vitest';
import type { WireEntry } from '../history/types';
import { fieldAt, SlidingWindow } from './window';

it('reads a paused run as soon as its entries arrive, and older entries later', () => {
  const entries = new Map<number, WireEntry>();
  const log = { cursorSeq: 4, nowUs: 50, entry: (seq: number) => entries.get(seq) };
  const receive = (...seqs: number[]): void =>
    seqs.forEach((seq) => entries.set(seq, [seq, seq * 10, null, ['operation-ended', 'w1', 1, 'ok'], []]));
  const recent = new SlidingWindow(1_000, 99);
  const read = (): number[] => recent.read(log).entries.map(([seq]) => seq);
  expect(read()).toEqual([]);
  receive(3, 4);
  expect(read()).toEqual([3, 4]);
  receive(0, 1, 2);
  expect(read()).toEqual([0, 1, 2, 3, 4]);
});

it('counts the replication messages of the commits in the window', () => {
  const round = (slot: number) => [
    ...['accept', 'accept', 'heartbeat', 'accepted', 'accepted'].map((kind) =>
      Object.assign(['message-sent'], { [fieldAt('message-sent', 'kind')]: kind, [fieldAt('message-sent', 'label')]: [kind, slot] })),
    Object.assign(['value-chosen'], { [fieldAt('value-chosen', 'slot')]: slot }),
  ];
  const entries = [1, 2, 3].flatMap(round).map(
    (event, seq) => [seq, seq, null, event as unknown as WireEntry[3], []] as WireEntry,
  );
  const log = { cursorSeq: 0, nowUs: 0, entry: (seq: number) => entries[seq] };
  const recent = new SlidingWindow(10, 99);
  const at = (seq: number): number => (
    recent.read(Object.assign(log, { cursorSeq: seq, nowUs: seq })),
    recent.costs().messages
  );
  // The first commit has left the window at 17. The last position is a rewind.
  expect([4, 5, 11, 17, 5].map(at)).toEqual([0, 4, 8, 8, 4]);
});
