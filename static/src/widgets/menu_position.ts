/** Positions a menu beside the thing that it belongs to. Pure. */
import type { Point, Rect } from '../geometry/plane';

type Size = Pick<Rect, 'w' | 'h'>;

const GAP = 6;
const MARGIN = 8;

/** Return the menu's top left corner: to the right of `anchor`, else to its left, else below or above it. It stays inside the window. */
export function placeMenu(anchor: Rect, menu: Size, window: Size, preferAbove = false): Point {
  const clamp = ({ x, y }: Point): Point => ({
    x: Math.max(MARGIN, Math.min(x, window.w - menu.w - MARGIN)),
    y: Math.max(MARGIN, Math.min(y, window.h - menu.h - MARGIN)),
  });
  const above = { x: anchor.x, y: anchor.y - GAP - menu.h };
  if (preferAbove) return clamp(above);
  const beside = [anchor.x + anchor.w + GAP, anchor.x - GAP - menu.w].find((x) => clamp({ x, y: 0 }).x === x);
  if (beside !== undefined) return clamp({ x: beside, y: anchor.y });
  const below = { x: anchor.x, y: anchor.y + anchor.h + GAP };
  return clamp(clamp(below).y === below.y || anchor.y < window.h - below.y ? below : above);
}
