import { expect, it } from 'vitest';
import { placeMenu } from './menu_position';

const MENU = { w: 200, h: 100 };

it.each([
  ['to the right of its anchor', { x: 50, y: 50 }, 1000, { x: 96, y: 50 }],
  ['to the left at the right edge', { x: 900, y: 50 }, 1000, { x: 694, y: 50 }],
  ['higher at the bottom edge', { x: 50, y: 550 }, 1000, { x: 96, y: 492 }],
  ['below in a narrow window', { x: 160, y: 50 }, 360, { x: 152, y: 96 }],
  ['above at the bottom of a narrow window', { x: 160, y: 550 }, 360, { x: 152, y: 444 }],
])('a menu opens %s', (_, anchor, width, expected) => {
  expect(placeMenu({ ...anchor, w: 40, h: 40 }, MENU, { w: width, h: 600 })).toEqual(expected);
});
