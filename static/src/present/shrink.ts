const [SCALE_MIN, HALVINGS] = [0.1, 6];
/** Below this, a text slide has less than 24 px at 1920 x 1080. */
const READABLE_SCALE = 0.5;

/**
 * Keep an element's `--scale` at the largest value up to 1 at which its content does not overflow it.
 * If that is too small to read, the element has `data-overflows`.
 */
export function shrinkToFit(element: HTMLElement): () => void {
  const fits = (scale: number): boolean => {
    element.style.setProperty('--scale', String(scale));
    return element.scrollHeight <= element.clientHeight + 1 && element.scrollWidth <= element.clientWidth + 1;
  };
  const shrink = (): void => {
    let [low, high] = [fits(1) ? 1 : SCALE_MIN, 1];
    for (let round = 0; round < HALVINGS && low < 1; round++) {
      const middle = (low + high) / 2;
      [low, high] = fits(middle) ? [middle, high] : [low, middle];
    }
    element.style.setProperty('--scale', String(low));
    element.toggleAttribute('data-overflows', low < READABLE_SCALE);
  };
  const [sizes, content] = [new ResizeObserver(shrink), new MutationObserver(shrink)];
  for (const box of [element, element.parentElement!]) sizes.observe(box);
  content.observe(element, { subtree: true, childList: true, characterData: true });
  // Code has its own font, which loads when it is first shown.
  document.fonts?.addEventListener('loadingdone', shrink);
  shrink();
  return () => {
    sizes.disconnect();
    content.disconnect();
    document.fonts?.removeEventListener('loadingdone', shrink);
  };
}
