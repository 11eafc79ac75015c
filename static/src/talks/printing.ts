/**
 * Prints an offline page as one slide per step.
 *
 * A browser does not wait for a page that is about to be printed. A hidden copy of the page (`shell/Slides.svelte`) therefore draws
 * the slides in advance, at a fixed size.
 */
import { track } from '../activity';
import { ui } from '../i18n';

const FRAME_NAME = 'synod-slides';
const [WIDTH, HEIGHT] = [1280, 720];
const PRINT_STYLE = `
  @page { size: ${WIDTH}px ${HEIGHT}px; margin: 0 }
  @media screen { .printout { display: none } }
  @media print {
    html, body { height: auto; overflow: visible }
    body > :not(.printout) { display: none }
    .printout { color: var(--ink); print-color-adjust: exact }
    .printout * { animation: none !important; transition: none !important }
    .printout > .sheet { width: ${WIDTH}px; height: ${HEIGHT}px; contain: strict; break-inside: avoid }
  }`;

let prepared: Promise<void> | undefined;

/** Return whether this is the hidden copy of the page. */
export const isSlideFrame = (): boolean => window.name === FRAME_NAME && frameElement !== null;

/** Draw the slides, and print them in place of the page from now on. */
export function prepareSlides(): Promise<void> {
  return (prepared ??= track('component', drawSlides()));
}

async function drawSlides(): Promise<void> {
  const style = Object.assign(document.createElement('style'), { textContent: PRINT_STYLE });
  const printout = Object.assign(document.createElement('div'), { className: 'printout' });
  printout.dataset.theme = 'light';
  printout.append(ui('demo-print-unprepared'));
  addEventListener('beforeprint', () => document.body.append(style, printout));
  addEventListener('afterprint', () => [style, printout].forEach((element) => element.remove()));

  const frame = Object.assign(document.createElement('iframe'), { name: FRAME_NAME, inert: true });
  frame.style.cssText = `position: fixed; right: 100%; top: 0; width: ${WIDTH}px; height: ${HEIGHT}px; border: 0`;
  const parts = [...document.querySelectorAll('head > style, body > script')].map(
    ({ outerHTML }) => outerHTML,
  );
  frame.srcdoc = `<!doctype html><div id="app"></div>${parts.join('')}`;
  document.body.append(frame);
  const { detail } = await new Promise<CustomEvent<Element[]>>((resolve) =>
    frame.addEventListener(FRAME_NAME, resolve as EventListener),
  );
  // A slide may have needed styles that this page has not loaded.
  style.prepend(
    ...[...frame.contentDocument!.querySelectorAll('style[data-on-demand]')].map(
      ({ textContent }) => textContent,
    ),
  );
  printout.replaceChildren(...detail.map((slide) => document.importNode(slide, true)));
  frame.remove();
}

/** Hand the finished slides to the page that contains this frame. */
export function deliverSlides(slides: readonly Element[]): void {
  frameElement!.dispatchEvent(new CustomEvent(FRAME_NAME, { detail: slides }));
}
