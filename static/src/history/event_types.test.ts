import { expect, it } from 'vitest';
import { Timeline } from './timeline';
import type { Frame, WireEntry } from './types';

const declaring = (tag: string) => ({ events: { [tag]: { fields: ['node', 'count'], key: true } } });
const frameOf = (entries: WireEntry[]): Frame => ({ run: 'r', first_seq: 0, head_seq: 1, head_us: 5, speed: 1, playing: true, true_speed: 1, viewers: 1, entries });

it("names a plugin's events after a keyframe declares them", () => {
  const timeline = new Timeline();
  timeline.reset({ seq: 0, at_us: 0, digest: '', view: { run: { run: declaring('greeted') } } }, null, 0);
  timeline.receive(frameOf([[1, 5, 0, ['greeted', 'p1', 7], []]]), 0);
  expect(timeline.landmarks).toEqual([{ seq: 1, atUs: 5, tag: 'greeted', fields: { node: 'p1', count: 7 } }]);
});

it("names a plugin's events after the first entry declares them", () => {
  const timeline = new Timeline();
  timeline.receive(frameOf([[0, 0, null, ['run-started'], [['run', 'run', declaring('welcomed')]]], [1, 5, 0, ['welcomed', 'p1', 7], []]]), 0);
  expect(timeline.landmarks.at(-1)?.fields).toEqual({ node: 'p1', count: 7 });
});
