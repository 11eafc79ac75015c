/** Keeps a menu or popover beside its anchor and inside the window, with Floating UI. */
import {
  autoUpdate,
  computePosition,
  flip,
  offset,
  shift,
  type Placement,
  type ReferenceElement,
} from '@floating-ui/dom';

const [GAP, MARGIN] = [6, 8];

/** Return an anchor for a point in the window. */
export const pointAt = (x: number, y: number): ReferenceElement => ({
  getBoundingClientRect: () => new DOMRect(x, y, 0, 0),
});

/** Show an element in the top layer, where no ancestor can clip, cover or dim it. Return a function that stops following the anchor. */
export function float(element: HTMLElement, anchor: ReferenceElement, placement: Placement): () => void {
  if ('showPopover' in element && !element.popover) {
    element.popover = 'manual';
    element.showPopover();
  }
  const middleware = [
    offset(GAP),
    flip({ padding: MARGIN, crossAxis: false, fallbackAxisSideDirection: 'end' }),
    shift({ padding: MARGIN, crossAxis: true }),
  ];
  return autoUpdate(anchor, element, async () => {
    const { x, y } = await computePosition(anchor, element, { strategy: 'fixed', placement, middleware });
    Object.assign(element.style, { left: `${x}px`, top: `${y}px` });
  });
}
