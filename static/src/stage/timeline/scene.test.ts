import { describe, expect, it } from 'vitest';
import { TimeScale } from '../../geometry/time_scale';
import type { Landmark, LeaderChange } from '../../history/types';
import { termColour } from '../../model/terms';
import { LABEL_GAP, barScene, spansOf, type BarInput } from './scene';
import {
  actionsWindow,
  firstActionUs,
  stableWindow,
  LIVE_AT,
  liveWindow,
  spanUs,
  zoomWindow,
} from './window';

const S = 1_000_000;
const leaderChanges: LeaderChange[] = [
  { seq: 5, atUs: 4 * S, leader: 's2' },
  { seq: 90, atUs: 12.3 * S, leader: '' },
  { seq: 140, atUs: 17 * S, leader: 's4' },
];
const mark = (seq: number, atS: number, tag: string, fields = {}): Landmark => ({
  seq,
  atUs: atS * S,
  tag,
  fields,
});
const landmarks = [
  mark(4, 4, 'leader-ready', { node: 's2', ballot: [1, 's2'] }),
  mark(89, 12.3, 'node-killed', { node: 's2' }),
  mark(120, 16.2, 'campaign-started', { node: 's4' }),
  mark(139, 17, 'leader-ready', { node: 's4', ballot: [3, 's4'] }),
  mark(150, 17.4, 'network-partitioned', { label: 'zone b' }),
];
const input = (over: Partial<BarInput> = {}): BarInput => ({
  scale: new TimeScale(0, 40 * S, 1000),
  nowUs: 20 * S,
  headUs: 20 * S,
  live: true,
  leaderChanges,
  landmarks,
  name: (one) => `${Object.values(one.fields).join()} ${one.tag}`,
  measure: (text) => text.length * 7,
  ...over,
});

describe('leadership periods', () => {
  it('cover the run without gaps', () => {
    expect(spansOf(leaderChanges, 20 * S)).toEqual([
      { fromUs: 0, toUs: 4 * S, leader: '' },
      { fromUs: 4 * S, toUs: 12.3 * S, leader: 's2' },
      { fromUs: 12.3 * S, toUs: 17 * S, leader: '' },
      { fromUs: 17 * S, toUs: 20 * S, leader: 's4' },
    ]);
  });

  it('before the first leader', () => expect(spansOf([], S)).toEqual([{ fromUs: 0, toUs: S, leader: '' }]));

  it('each has the colour of its term', () => {
    const shown = barScene(input()).blocks.map(({ kind, colour }) => (kind === 'led' ? colour : kind));
    expect(shown).toEqual(['starting', termColour(1), 'leaderless', termColour(3)]);
  });

  it('a period whose election has not loaded has no term colour', () => {
    expect(barScene(input({ landmarks: landmarks.slice(1) })).blocks[1]!.colour).toBe('line-strong');
  });

  it('in the past, later blocks are distinguished', () => {
    const { blocks, cursorX, live } = barScene(input({ nowUs: 8 * S, live: false }));
    expect(blocks.filter((block) => block.kind === 'led' && !block.ahead)).toMatchObject([
      { ahead: false, x: 100, width: 100 },
    ]);
    expect(blocks.filter((block) => block.ahead).map((block) => block.kind)).toEqual([
      'led',
      'leaderless',
      'led',
    ]);
    expect([cursorX, live]).toEqual([200, false]);
  });
});

describe('labels', () => {
  it('no two are ever closer than 6 px, at any width', () => {
    for (let width = 120; width <= 1400; width += 37) {
      const { labels } = barScene(input({ scale: new TimeScale(0, 24 * S, width) }));
      for (const [i, a] of labels.entries()) {
        expect(a.x).toBeGreaterThanOrEqual(0);
        for (const b of labels.slice(i + 1)) {
          if (a.row !== b.row) continue;
          expect(
            a.x + a.width + LABEL_GAP <= b.x || b.x + b.width + LABEL_GAP <= a.x,
            `${a.text} | ${b.text} at ${width}`,
          ).toBe(true);
        }
      }
    }
  });

  it('the most important one stays when space is short', () => {
    const { labels } = barScene(
      input({ scale: new TimeScale(16 * S, 18 * S, 200), landmarks: landmarks.slice(2) }),
    );
    expect(labels.filter((label) => label.row === 'above').map((label) => label.text)).toEqual([
      'zone b network-partitioned',
    ]);
  });

  it('a leadership gap shows its duration', () =>
    expect(barScene(input()).labels.map((label) => label.text)).toContain('unavailable for 4.7 s'));

  it('the time before the first leader is not an outage, as in the uptime', () => {
    const { blocks, labels } = barScene(input());
    expect(blocks[0]!.kind).toBe('starting');
    expect(
      labels.filter((label) => label.row === 'below' && label.tone !== 'faint').map((label) => label.text),
    ).toEqual(['unavailable for 4.7 s', 'no leader yet']);
  });

  it('ticks in one pixel merge into the most severe', () => {
    const { marks } = barScene(
      input({ landmarks: [mark(1, 5, 'pod-bound'), mark(2, 5, 'node-killed'), mark(3, 5.001, 'pod-bound')] }),
    );
    expect(marks).toMatchObject([{ tone: 'bad', seq: 2 }]);
  });
});

describe('the window', () => {
  it('live: the cursor has a fixed position, except near the start of the run', () => {
    const span = spanUs(1, 1);
    const window = liveWindow(100 * S, span);
    expect((100 * S - window.fromUs) / span).toBeCloseTo(LIVE_AT, 9);
    expect(liveWindow(3 * S, span).fromUs).toBe(0);
  });

  it('in the past, it stays while the cursor is inside and follows when it leaves', () => {
    const window = { fromUs: 0, toUs: 40 * S };
    expect(stableWindow(window, 12 * S, 40 * S)).toBe(window);
    expect(stableWindow(window, 90 * S, 40 * S)).toEqual({ fromUs: 70 * S, toUs: 110 * S });
  });

  it.each([45, 100, 1140])('spans a kill at 12.3 s until the head at %i s', (headS) => {
    const { fromUs, toUs } = actionsWindow(firstActionUs(landmarks, [], 0), headS * S, 40 * S)!;
    expect([fromUs < 12.3 * S, toUs > headS * S, toUs < 1.5 * headS * S]).toEqual([true, true, true]);
  });

  it('keeps its usual span while that shows every action', () => {
    expect(actionsWindow(12 * S, 20 * S, 40 * S)).toBeUndefined();
    expect(actionsWindow(firstActionUs(landmarks, [], 30 * S), 900 * S, 40 * S)).toBeUndefined();
  });

  it('zooms around the pointer', () => {
    const window = zoomWindow({ fromUs: 0, toUs: 40 * S }, 10 * S, 20 * S);
    expect(window).toEqual({ fromUs: 5 * S, toUs: 25 * S });
  });

  it.each([
    [0.05, 2 * S],
    [1, 40 * S],
    [10, 400 * S],
    [100, 1000 * S],
  ])('at %dx it spans %i us', (speed, span) => expect(spanUs(speed, 1)).toBe(span));

  it.each([
    [20, 20, 40],
    [20, 83, 100],
    [20, 8300, 800],
    [1, 83, 40],
    [0.05, 83, 2],
  ])('at %dx, over a recording of %i s, it spans %i s', (speed, endS, spanS) =>
    expect(spanUs(speed, 1, endS * S) / S).toBeCloseTo(spanS),
  );
});

it('labels the kill that began an outage before a later one', () => {
  const kills = [landmarks[1]!, mark(95, 12.5, 'node-killed', { node: 'c2' })];
  expect(barScene(input({ landmarks: kills })).labels[0]!.text).toBe('s2 node-killed');
});

it('labels simultaneous kills as a group', () => {
  const kills = ['s5', 'c5', 'c6'].map((node, seq) => mark(seq, 9, 'node-killed', { node }));
  expect(barScene(input({ landmarks: kills })).labels[0]!.text).toBe('s5, c5, c6 node-killed');
});

it.each([
  ['ba', 'b→a'],
  ['ab ba', 'a–b'],
  ['ab ba ac ca', '2 links'],
])('names the simultaneous cuts %s as %s', (cuts, expected) => {
  const marks = cuts.split(' ').map(([src, dst], seq) => mark(seq, 5, 'link-cut', { src, dst }));
  const { labels } = barScene(input({ landmarks: marks, name: ({ fields }) => String(fields.link) }));
  expect(labels.map(({ text }) => text)).toContain(expected);
});

it('labels the longer of two adjacent outages', () => {
  const changes = [1, 10, 14, 14.1, 14.4].map((atS, at) => ({
    ...leaderChanges[0]!,
    atUs: atS * S,
    leader: at % 2 ? '' : 's1',
  }));
  const texts = barScene(input({ leaderChanges: changes })).labels.map(({ text }) => text);
  expect(texts.filter((text) => text.startsWith('unavailable'))).toEqual(['unavailable for 4.0 s']);
});
