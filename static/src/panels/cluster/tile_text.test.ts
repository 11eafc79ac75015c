import { expect, it } from 'vitest';
import type { Tile } from './tasks';
import { fitText, textsOf } from './tile_text';

const note = { kind: 'failure', lines: ['still “Ready”', 'noticed in 2 s'] };
const crashed = { label: 'crashed', free: '', note } as Tile;

it.each([
  [400, 400, ['crashed, still “Ready” · noticed in 2 s'], true],
  [200, 400, ['crashed, still “Ready”', 'noticed in 2 s'], true],
  [0, 400, ['crashed, still “Ready” · noticed in 2 s'], false],
  [0, 170, ['crashed · noticed in 2 s'], false],
  [0, 60, ['crashed'], false],
])('with %i px in the bar and %i px outside, a crashed node says %j', (inBar, outside, lines, isInBar) => {
  expect(fitText(textsOf(crashed, false), { inBar, barLines: 2, outside }, 1)).toMatchObject({
    lines,
    inBar: isInBar,
  });
});
