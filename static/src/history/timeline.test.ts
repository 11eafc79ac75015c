import { describe, expect, it } from 'vitest';
import { fold, type Kinds } from './fold';
import { Timeline } from './timeline';
import { ToyRun } from './testing';
import type { HistorySource, View, WireEntry } from './types';

const SECOND = 1_000_000;

function foldUpTo(entries: readonly WireEntry[], lastSeq: number): View {
  const kinds: Kinds = new Map();
  for (const entry of entries.slice(0, lastSeq + 1)) fold(kinds, entry[4]);
  return Object.fromEntries([...kinds].filter(([, ids]) => ids.size > 0).map(([kind, ids]) => [kind, Object.fromEntries(ids)]));
}

function keyframeAt(run: ToyRun, seq: number) {
  return { seq, at_us: run.entries[seq]?.[1] ?? 0, digest: `d${seq}`, view: foldUpTo(run.entries, seq) };
}

/** Return a live timeline that has received `untilS` seconds of a toy run in 50 ms frames. */
function live(untilS = 20, maxEntries?: number) {
  const run = new ToyRun();
  const requests: string[] = [];
  const source: HistorySource = {
    keyframe: async (at) => {
      requests.push(`keyframe ${JSON.stringify(at)}`);
      const entry = run.entries.findLast((one) => ('seq' in at ? one[0] <= at.seq : one[1] <= at.atUs));
      return keyframeAt(run, Math.floor(entry![0] / 100) * 100);
    },
    entries: async (from, to) => {
      requests.push(`entries ${from}..${to}`);
      return run.entries.slice(from, to + 1);
    },
  };
  const timeline = new Timeline(source, maxEntries);
  timeline.reset({ seq: -1, at_us: 0, digest: '', view: {} }, run.meta(), 0);
  let ms = 0;
  let next = 0;
  while (run.nowUs < untilS * SECOND) {
    ms += 50;
    run.until(run.nowUs + 50_000);
    timeline.receive(run.frame(next), ms);
    next = run.entries.length;
    timeline.advance(ms);
  }
  timeline.receive(run.frame(next, { playing: false }), ms);
  timeline.advance(ms);
  return { run, timeline, requests };
}

describe('the cursor', () => {
  it('live: is at the head when the run is paused, with the state folded from the log', () => {
    const { run, timeline } = live();
    expect(timeline.live).toBe(true);
    expect(timeline.cursorSeq).toBe(run.entries.length - 1);
    expect(timeline.nowUs).toBe(run.nowUs);
    expect(timeline.state.view()).toEqual(foldUpTo(run.entries, timeline.cursorSeq));
  });

  it('seekWithin: stops between the entries of one instant, and ignores an entry of another time', async () => {
    const { run, timeline } = live();
    const [lastSeq, us] = run.entries.find(([seq, atUs]) => atUs > SECOND && run.entries[seq + 1]![1] === atUs)!;
    await timeline.seekWithin({ us, lastSeq });
    expect([timeline.cursorSeq, timeline.nowUs]).toEqual([lastSeq, us]);
    expect(timeline.state.view()).toEqual(foldUpTo(run.entries, lastSeq));
    await timeline.seekWithin({ us: us + SECOND, lastSeq });
    expect(timeline.cursorSeq).toBe(run.entries.findLastIndex(([, atUs]) => atUs <= us + SECOND));
  });

  it.each([0, 1, 17, 400, 1023, 1024, 1025, 1500])('seekSeq(%i): the state is the fold up to that entry', async (seq) => {
    const { run, timeline } = live(40);
    await timeline.seekSeq(seq);
    expect(timeline.live).toBe(false);
    expect(timeline.cursorSeq).toBe(seq);
    expect(timeline.nowUs).toBe(run.entries[seq]![1]);
    expect(timeline.state.view()).toEqual(foldUpTo(run.entries, seq));
  });

  it('seekUs: the last entry at or before the time, and the time itself', async () => {
    const { run, timeline } = live();
    await timeline.seekUs(7_123_456);
    const expected = run.entries.findLast((entry) => entry[1] <= 7_123_456)!;
    expect(timeline.nowUs).toBe(7_123_456);
    expect(timeline.cursorSeq).toBe(expected[0]);
    expect(timeline.state.view()).toEqual(foldUpTo(run.entries, expected[0]));
  });

  it('stepping back and forth gives the same states as jumping', async () => {
    const { run, timeline } = live(5);
    await timeline.seekSeq(60);
    for (const by of [1, 1, 1, -1, -1, 1, -1, -1, -1] as const) {
      await timeline.stepEntry(by);
      expect(timeline.state.view()).toEqual(foldUpTo(run.entries, timeline.cursorSeq));
    }
  });

  it('the run continues while the cursor is in the past, and goLive catches up', async () => {
    const { run, timeline } = live(5);
    await timeline.seekUs(2 * SECOND);
    const before = timeline.state.view();
    const next = run.entries.length;
    run.until(8 * SECOND);
    timeline.receive(run.frame(next, { playing: false }), 9000);
    timeline.advance(9000);
    expect(timeline.state.view()).toEqual(before);
    expect(timeline.headUs).toBe(8 * SECOND);
    timeline.goLive();
    expect(timeline.state.view()).toEqual(foldUpTo(run.entries, run.entries.length - 1));
  });

  it('steps by message stop where a message ends', async () => {
    const { timeline } = live(5);
    await timeline.seekSeq(40);
    await timeline.stepMessage(1);
    expect(timeline.entry(timeline.cursorSeq)![3][0]).toMatch(/^message-(delivered|dropped|held)$/);
    const position = timeline.cursorSeq;
    await timeline.stepMessage(1);
    await timeline.stepMessage(-1);
    expect(timeline.cursorSeq).toBe(position);
  });

  it('replay plays the recording and ends live', async () => {
    const { run, timeline } = live(5);
    await timeline.seekUs(3 * SECOND);
    timeline.replay(true, 10);
    timeline.advance(20_000);
    for (let ms = 20_010; ms < 20_100; ms += 10) timeline.advance(ms);
    expect(timeline.nowUs).toBeGreaterThan(3.8 * SECOND);
    expect(timeline.state.view()).toEqual(foldUpTo(run.entries, timeline.cursorSeq));
    for (let ms = 20_100; ms < 20_400; ms += 10) timeline.advance(ms);
    expect(timeline.live).toBe(true);
  });
});

describe('entries that are not in memory', () => {
  it('are fetched as the nearest keyframe and the entries after it', async () => {
    const { run, timeline, requests } = live(60, 500);
    expect(timeline.entry(100)).toBeUndefined();
    await timeline.seekSeq(250);
    expect(requests[0]).toBe('keyframe {"seq":250}');
    expect(timeline.cursorSeq).toBe(250);
    expect(timeline.state.view()).toEqual(foldUpTo(run.entries, 250));
  });

  it('are also fetched by time', async () => {
    const { run, timeline } = live(60, 500);
    await timeline.seekUs(3 * SECOND);
    expect(timeline.nowUs).toBe(3 * SECOND);
    expect(timeline.state.view()).toEqual(foldUpTo(run.entries, timeline.cursorSeq));
  });

  it('a gap is recorded, and the live state comes from the keyframe after it', () => {
    const { run, timeline } = live(5);
    const head = timeline.headSeq;
    run.until(9 * SECOND);
    const seq = run.entries.length - 1;
    timeline.reset({ ...keyframeAt(run, seq), at_us: run.nowUs, gap: [head + 1, seq] }, null, 9000);
    timeline.advance(9000);
    expect(timeline.gaps).toEqual([[head + 1, seq]]);
    expect(timeline.live).toBe(true);
    expect(timeline.state.view()).toEqual(foldUpTo(run.entries, seq));
  });

  it('leadership is unknown in a gap in which it changed, until the history has loaded', () => {
    const { run, timeline } = live(5);
    const [head, headUs] = [timeline.headSeq, timeline.headUs];
    run.until(9 * SECOND);
    const seq = run.entries.length - 1;
    const view = { tally: { leadership: { leader: 's2', since_us: 8 * SECOND } } };
    timeline.reset({ ...keyframeAt(run, seq), view, at_us: run.nowUs, gap: [head + 1, seq] }, null, 9000);
    const changes = () => timeline.leaderChanges.filter((change) => change.seq > head).map(({ atUs, leader }) => [atUs, leader]);
    expect(changes()).toEqual([[headUs, '?'], [8 * SECOND, 's2']]);
    timeline.mergeHistory([], [{ seq: head + 1, atUs: 6 * SECOND, leader: '' }, { seq, atUs: 8 * SECOND, leader: 's2' }]);
    expect(changes()).toEqual([[6 * SECOND, ''], [8 * SECOND, 's2']]);
  });

  it('a time inside a trailing gap is fetched, not mistaken for the end of the known log', async () => {
    const { run, timeline } = live(5);
    const head = timeline.headSeq;
    run.until(9 * SECOND);
    const seq = run.entries.length - 1;
    timeline.reset({ ...keyframeAt(run, seq), at_us: run.nowUs, gap: [head + 1, seq] }, null, 9000);
    await timeline.seekUs(7 * SECOND);
    const position = run.entries.findLast((one) => one[1] <= 7 * SECOND)![0];
    expect(timeline.cursorSeq).toBe(position);
    expect(timeline.state.view()).toEqual(foldUpTo(run.entries, position));
  });

  it('a keyframe without a gap discards the known history', () => {
    const { run, timeline } = live(5);
    timeline.reset({ ...keyframeAt(run, 100) }, run.meta(), 9000);
    expect(timeline.landmarks).toEqual([]);
    expect(timeline.entry(50)).toBeUndefined();
    expect(timeline.cursorSeq).toBe(100);
  });

  it('a failed fetch leaves the cursor unchanged and rejects', async () => {
    const { run, timeline } = live(60, 500);
    const source = new Timeline(undefined, 10);
    source.reset(keyframeAt(run, 1000), run.meta(), 0);
    await expect(source.seekSeq(5)).rejects.toThrow();
    expect(source.cursorSeq).toBe(1000);
    expect(source.loading).toBe(false);
    expect(timeline.live).toBe(true);
  });
});

describe('frames', () => {
  it('duplicate entries count once', () => {
    const { run, timeline } = live(3);
    const before = timeline.state.view();
    timeline.receive({ ...run.frame(10), playing: false }, 10_000);
    timeline.advance(10_000);
    expect(timeline.state.view()).toEqual(before);
  });

  it('key events from the server and from frames merge without duplicates', () => {
    const { run, timeline } = live(3);
    const own = [...timeline.landmarks];
    timeline.mergeHistory(own.slice(0, 1), []);
    expect(timeline.landmarks).toEqual(own);
    run.kill('s2');
    const from = timeline.headSeq + 1;
    timeline.receive(run.frame(from), 5000);
    expect(timeline.landmarks.map((mark) => mark.tag)).toContain('node-killed');
  });

  it('key events fetched before they are streamed appear once', () => {
    const { run, timeline } = live(3);
    const own = [...timeline.landmarks];
    timeline.mergeHistory([...own, { seq: timeline.headSeq + 5, atUs: run.nowUs, tag: 'node-killed', fields: { node: 's2' } }], []);
    expect(timeline.landmarks).toEqual(own);
  });

  it('lists recent drops, newest first', () => {
    const { run, timeline } = live(3);
    const from = timeline.headSeq + 1;
    run.until(run.nowUs + 120_000);
    run.cutZone('b');
    timeline.receive(run.frame(from, { playing: false }), 10_000);
    timeline.advance(10_000);
    const drops = timeline.recentDrops(timeline.nowUs, 600_000);
    expect(drops.length).toBeGreaterThan(0);
    expect(drops.every((entry) => entry[3][0] === 'message-dropped')).toBe(true);
  });
});

describe('playback requests', () => {
  /** Return a timeline that is 40 seconds of log behind its head. */
  function floodedTimeline() {
    const run = new ToyRun();
    const timeline = new Timeline();
    timeline.reset({ seq: -1, at_us: 0, digest: '', view: {} }, run.meta(), 0);
    run.until(60 * SECOND);
    timeline.receive(run.frame(0, { playing: true, speed: 5, true_speed: 5 }), 100);
    timeline.advance(200);
    return { run, timeline, before: timeline.nowUs };
  }

  it('a pause stops the clock at once despite a backlog, and the page catches up after the response', () => {
    const { run, timeline, before } = floodedTimeline();
    const settle = timeline.requestPlayback({ playing: false });
    expect(timeline.playing).toBe(false);
    for (let ms = 216; ms < 3000; ms += 16) timeline.advance(ms);
    expect(timeline.nowUs).toBe(before);
    timeline.receive({ ...run.frame(0, { playing: true }), entries: [] }, 3000);
    expect(timeline.playing).toBe(false);
    settle({ playing: false, speed: 5 });
    for (let ms = 3016; ms < 4000; ms += 16) timeline.advance(ms);
    expect([timeline.playing, timeline.nowUs, timeline.cursorSeq]).toEqual([false, 60 * SECOND, run.entries.length - 1]);
    expect(timeline.state.view()).toEqual(foldUpTo(run.entries, timeline.cursorSeq));
  });

  it('a rejected request restores the run\'s playback state', () => {
    const { timeline } = floodedTimeline();
    const settle = timeline.requestPlayback({ playing: false, speed: 100 });
    settle();
    expect([timeline.playing, timeline.speed]).toEqual([true, 5]);
  });

  it('a frame from before an acknowledged change does not restore the old speed', () => {
    const { run, timeline } = floodedTimeline();
    const frame = { ...run.frame(0, { playing: true }), entries: [] };
    timeline.requestPlayback({ speed: 10 })({ playing: true, speed: 10, now_us: frame.head_us });
    timeline.receive({ ...frame, speed: 5 }, 3000);
    expect(timeline.speed).toBe(10);
    timeline.receive({ ...frame, speed: 20, head_us: frame.head_us + 1 }, 3016);
    expect(timeline.speed).toBe(20);
  });

  it('the later of two requests wins, whatever the response to the first', () => {
    const { timeline } = floodedTimeline();
    const first = timeline.requestPlayback({ playing: false });
    const second = timeline.requestPlayback({ playing: true });
    first({ playing: false, speed: 5 });
    expect(timeline.playing).toBe(true);
    second({ playing: true, speed: 5 });
    expect(timeline.playing).toBe(true);
  });
});

describe('a large backlog', () => {
  it('is folded in batches, and the time shown follows the folded entries', () => {
    const run = new ToyRun();
    const timeline = new Timeline();
    timeline.reset({ seq: -1, at_us: 0, digest: '', view: {} }, run.meta(), 0);
    run.until(200 * SECOND);
    timeline.receive(run.frame(0, { playing: false }), 0);
    const seqs: number[] = [];
    for (let ms = 1; timeline.cursorSeq < run.entries.length - 1 && ms < 2000; ms++) {
      timeline.advance(ms);
      seqs.push(timeline.cursorSeq);
      expect(timeline.nowUs).toBe(timeline.cursorSeq === run.entries.length - 1 ? 200 * SECOND : run.entries[timeline.cursorSeq]![1]);
    }
    expect(seqs.length).toBeGreaterThan(2);
    expect(Math.max(...seqs.map((seq, at) => seq - (seqs[at - 1] ?? -1)))).toBe(1500);
    expect(timeline.state.view()).toEqual(foldUpTo(run.entries, run.entries.length - 1));
  });
});

describe('a run whose oldest entries were removed', () => {
  it('shows the oldest remaining moment instead of a removed one', async () => {
    const run = new ToyRun();
    run.until(20 * SECOND);
    const oldest = keyframeAt(run, 100);
    const timeline = new Timeline({
      keyframe: async () => oldest,
      entries: async (from, to) => run.entries.slice(Math.max(from, oldest.seq), to + 1),
    });
    for (const seek of [() => timeline.seekSeq(5), () => timeline.seekUs(1)]) {
      timeline.reset(keyframeAt(run, run.entries.length - 1), run.meta(), 0);
      await seek();
      expect([timeline.live, timeline.cursorSeq, timeline.nowUs]).toEqual([false, oldest.seq, oldest.at_us]);
    }
  });
});

it('is not ready until an old keyframe has been folded up to the present', () => {
  const run = new ToyRun().until(5 * SECOND);
  const timeline = new Timeline();
  const headSeq = run.entries.length - 1;
  timeline.reset({ ...keyframeAt(run, 3), head_seq: headSeq }, run.meta(), 0);
  timeline.advance(16);
  expect(timeline.ready).toBe(false);
  timeline.receive(run.frame(4, { playing: false }), 20);
  expect(timeline.ready).toBe(false);
  timeline.advance(32);
  expect([timeline.ready, timeline.cursorSeq]).toEqual([true, headSeq]);
});

describe('a long run', () => {
  const entryAt = (seq: number, stepUs: number): WireEntry => [seq, seq * stepUs, null, ['tick'], [['count', 'seq', { seq }]]];

  /** Return a live timeline that has received and folded `count` entries, and a function that continues the run. */
  function longRun(count: number, stepUs = 10_000) {
    const run = new ToyRun();
    const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, index) => entryAt(from + index, stepUs));
    const timeline = new Timeline({
      keyframe: async (at) => {
        const seq = Math.floor(('seq' in at ? at.seq : at.atUs / stepUs) / 4096) * 4096;
        return { seq, at_us: seq * stepUs, digest: '', view: { count: { seq: { seq } } } };
      },
      entries: async (from, to) => range(from, to),
    });
    timeline.reset({ seq: -1, at_us: 0, digest: '', view: {} }, run.meta(), 0);
    const extend = (added: number, isFolded = true) => {
      for (const end = timeline.headSeq + added; timeline.headSeq < end; ) {
        const entries = range(timeline.headSeq + 1, timeline.headSeq + 1000);
        const headUs = entries.at(-1)![1];
        timeline.receive(run.frame(0, { entries, head_us: headUs, playing: false }), headUs);
        if (isFolded) timeline.advance(headUs + SECOND);
      }
    };
    extend(count);
    return { timeline, extend };
  }

  it('keeps only its latest entries and their checkpoints', () => {
    const { timeline } = longRun(190_000);
    expect(timeline.cursorSeq).toBe(189_999);
    expect(timeline.ranges()[0]!.first).toBeGreaterThan(135_000);
    expect(timeline.checkpointBefore(135_000 * 10_000)?.seq).toBe(-1);
    expect(timeline.checkpointBefore(145_000 * 10_000)?.seq).toBeGreaterThan(143_000);
  });

  it('keeps more entries if they are recent, or have not been folded', () => {
    expect(longRun(100_000, 1000).timeline.entry(0)).toBeDefined();
    const { timeline, extend } = longRun(1000);
    extend(100_000, false);
    extend(1000);
    expect(timeline.state.get('count', 'seq')).toEqual({ seq: 101_999 });
  });

  it('keeps what a panel has loaded for a while', async () => {
    const { timeline, extend } = longRun(100_000);
    await timeline.loadRange(20_000, 60_000);
    extend(10_000);
    expect(timeline.entry(20_000)).toBeDefined();
    extend(50_000);
    expect(timeline.entry(100_000)).toBeUndefined();
  });

  it('rewinds to any entry', async () => {
    const { timeline } = longRun(450_000);
    for (const seq of [timeline.ranges()[0]!.first - 1, 5000, 300_000]) {
      await timeline.seekSeq(seq);
      expect(timeline.state.get('count', 'seq')).toEqual({ seq });
    }
  });
});

it.each([undefined, 200])('returns an earlier state without moving the cursor, keeping %s entries', async (maxEntries) => {
  const { run, timeline } = live(60, maxEntries);
  const { cursorSeq } = timeline;
  const state = await timeline.stateAt(150);
  for (const [kind, entities] of Object.entries(foldUpTo(run.entries, 150))) expect(Object.fromEntries(state!.kind(kind))).toEqual(entities);
  expect([timeline.cursorSeq, timeline.entry(151)]).toEqual([cursorSeq, run.entries[151]]);
});

it('hides the key events before the start of a talk, including those that arrive later, and shows them again', () => {
  const { timeline } = live(3);
  const marks = [1, 2, 3].map((seq) => ({ seq, atUs: seq * SECOND, tag: '', fields: {} }));
  timeline.landmarks = [];
  timeline.beginAt(2 * SECOND);
  expect(timeline.landmarks).toEqual([]);
  timeline.mergeHistory(marks, []);
  expect(timeline.landmarks).toEqual(marks.slice(1));
  timeline.beginAt(0);
  expect(timeline.landmarks).toEqual(marks);
});
