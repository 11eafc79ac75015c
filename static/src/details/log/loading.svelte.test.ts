import { expect, it, vi } from 'vitest';
import { openPage, settle } from '../../page/component.testing';
import { toNamedEntry } from '../../history/entry';
import type { WireEntry } from '../../history/types';
import { Causes } from '../../stage/events/causes.svelte';
import { withMessageType } from '../../stage/events/message_type';
import { historyOf } from '../../wire/rest';
import { RawPages } from './raw.svelte';

const entryOf = (seq: number): WireEntry => [seq, 0, seq === 0 ? null : seq - 1, ['node-killed', 's1'], []];

it.each([
  ['message-delivered', 'message-sent', 'program', 'echo'],
  ['message-delivered', 'message-sent', 'accept', undefined],
  ['message-dropped', 'message-sent', 'program', undefined],
  ['message-delivered', 'timer-fired', 'program', undefined],
])('gives %s after %s of %s the type %s', (tag, causeTag, code, type) => {
  const entry = { ...toNamedEntry(entryOf(1)), tag };
  expect(
    withMessageType(entry, { ...entry, tag: causeTag, fields: { label: [code, 'echo'] } }).fields.body_type,
  ).toBe(type);
});

it('fetches a missing cause once, and again after a failure', async () => {
  const fetchEntry = vi.fn(async (seq: number) => entryOf(seq)).mockRejectedValueOnce(new Error());
  const causes = new Causes({
    entry: (seq: number) => (seq < 2 ? entryOf(seq) : undefined),
    fetchEntry,
  } as never);
  expect([causes.of(0), causes.of(1)?.seq, causes.of(5)]).toEqual([null, 0, undefined]);
  for (let attempt = 0; attempt < 3; attempt++) await causes.fetch(5);
  expect([causes.of(5)?.seq, fetchEntry.mock.calls.flat()]).toEqual([4, [5, 5, 4]]);
});

it('fetches one page for the entries that are not in memory', async () => {
  const { server } = await openPage();
  server.requests.length = 0;
  const pages = new RawPages({
    entry: (seq) => (seq === 1 ? entryOf(1) : undefined),
    readEntries: historyOf('home').entries,
  });
  const read = () => [1, 200, 203].map((seq) => pages.get(seq)?.seq);
  expect(read()).toEqual([1, undefined, undefined]);
  await settle();
  expect([read(), server.requests]).toEqual([
    [1, 200, 203],
    ['/runs/home/entries?from_seq=200&to_seq=399&limit=200'],
  ]);
});
