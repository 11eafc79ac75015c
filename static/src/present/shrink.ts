const [SCALE_MIN, HALVINGS] = [0.1, 6];
/** Below this, a text slide has less than 24 px at 1920 x 1080. */
const READABLE_SCALE = 0.5;
/** Finding the scale takes seven layouts. While typed text still fits, that waits until this much has changed. */
const REFIT_CHARACTERS = 40;

/**
 * Keep an element's `--scale` at the largest value up to 1 at which its content does not overflow it.
 * If that is too small to read, the element has `data-overflows`.
 */
export function shrinkToFit(element: HTMLElement): () => void {
  let [scale, length] = [1, 0];
  const fits = (tried: number): boolean => {
    element.style.setProperty('--scale', String(tried));
    return element.scrollHeight <= element.clientHeight + 1 && element.scrollWidth <= element.clientWidth + 1;
  };
  const shrink = (): void => {
    let [low, high] = [fits(1) ? 1 : SCALE_MIN, 1];
    for (let round = 0; round < HALVINGS && low < 1; round++) {
      const middle = (low + high) / 2;
      [low, high] = fits(middle) ? [middle, high] : [low, middle];
    }
    [scale, length] = [low, element.textContent.length];
    element.style.setProperty('--scale', String(scale));
    element.toggleAttribute('data-overflows', scale < READABLE_SCALE);
  };
  const update = (changes: MutationRecord[]): void => {
    const isTyped = element.matches(':focus-within') && changes.every(({ type }) => type === 'characterData');
    const isSimilar = Math.abs(element.textContent.length - length) < REFIT_CHARACTERS;
    if (!(isTyped && isSimilar && fits(scale))) shrink();
  };
  const [sizes, content] = [new ResizeObserver(shrink), new MutationObserver(update)];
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
