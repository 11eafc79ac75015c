/** Exports a panel as an image for slides, with the cluster's caption below it. */
import { tick } from 'svelte';
import { ui } from '../../i18n';
import { withPrivacy } from '../../model/privacy.svelte';
import { coloursOf, type Colours } from '../colours';
import { raisePixelRatio, recordDrawing } from '../canvas.svelte';
import { PagePainter } from './page_painter';
import { OMITTED, snapshot } from './snapshot';
import { SvgBrush } from './svg_brush';

type Brush = CanvasRenderingContext2D;

export const RATIO = 2;
export const MARGIN = 12;
/** A caption grows with the image, so that it is readable on a slide. */
const CAPTION = { minPx: 14, emsPerLine: 52, lineHeight: 1.3 };

/** Return the visible panels, with the stage first. */
export const visiblePanels = (): HTMLElement[] =>
  [...document.querySelectorAll<HTMLElement>('[data-stage], [data-panel], section.properties')].filter(({ offsetWidth, offsetHeight }) => offsetWidth > 0 && offsetHeight > 0);

export const nextFrame = (): Promise<unknown> => new Promise((resolve) => requestAnimationFrame(resolve));

/** Prepare the page for a picture or a video, and run `work`. Canvases get the export resolution, and private content is hidden unless it is included. */
export function whileCapturing<T>(includesPrivate: boolean, work: () => Promise<T>): Promise<T> {
  return withPrivacy(includesPrivate, async () => {
    const restore = raisePixelRatio(RATIO);
    try {
      await tick();
      // Wait for the animated views, which redraw once per animation frame.
      await nextFrame();
      await nextFrame();
      return await work();
    } finally {
      restore();
    }
  });
}

/** Render a panel as a PNG at twice its on-screen size. `caption` replaces the page's. */
export const renderPng = (panel: HTMLElement, caption?: string, includesPrivate = false): Promise<Blob> =>
  whileCapturing(includesPrivate, async () => blobOf(await rasterise(panel, layOut(panel, caption), RATIO), 'image/png'));

/** Draw a panel and its caption with `scale` pixels per CSS pixel. */
export async function rasterise(panel: HTMLElement, sheet: Sheet, scale: number): Promise<HTMLCanvasElement> {
  const canvas = Object.assign(document.createElement('canvas'), { width: Math.round(sheet.width * scale), height: Math.round(sheet.height * scale) });
  const [g, image] = [canvas.getContext('2d')!, await snapshot(panel)];
  g.scale(scale, scale);
  paint(sheet, g, (block) => g.drawImage(image, -panel.clientLeft, panel.getBoundingClientRect().top - block.getBoundingClientRect().top));
  return canvas;
}

export async function blobOf(canvas: HTMLCanvasElement, type: string): Promise<Blob> {
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, type));
  if (blob === null) throw new Error(ui('image-too-large'));
  return blob;
}

/** Cut a slide's picture and formulas out of its image. */
async function bitmapsOf(panel: HTMLElement): Promise<Map<Element, HTMLCanvasElement>> {
  const elements = [...panel.querySelectorAll('.text-slide img, math')];
  if (elements.length === 0) return new Map();
  const [image, origin] = [await snapshot(panel), panel.getBoundingClientRect()];
  return new Map(elements.map((element) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    const canvas = Object.assign(document.createElement('canvas'), { width: width * RATIO, height: height * RATIO });
    canvas.getContext('2d')!.drawImage(image, (origin.left - left) * RATIO, (origin.top - top) * RATIO, image.width * RATIO, image.height * RATIO);
    return [element, canvas];
  }));
}

/** Render a panel as an SVG with vector shapes and real text. */
export const renderSvg = (panel: HTMLElement, caption?: string, includesPrivate = false): Promise<Blob> =>
  whileCapturing(includesPrivate, () => drawSvg(panel, caption));

async function drawSvg(panel: HTMLElement, caption?: string): Promise<Blob> {
  const bitmaps = await bitmapsOf(panel);
  const ruler = document.createElement('canvas').getContext('2d')!;
  const { drawn, stop } = recordDrawing((width, height) => new SvgBrush(width, height, ruler));
  try {
    await tick();
    const sheet = layOut(panel, caption);
    const [width, height] = [Math.round(sheet.width), Math.round(sheet.height)];
    const brush = new SvgBrush(width, height, ruler);
    paint(sheet, brush as unknown as Brush, (block) => new PagePainter(brush, drawn, bitmaps).paint(block));
    const head = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`;
    return new Blob([`${head}\n${brush.svg}\n</svg>\n`], { type: 'image/svg+xml' });
  } finally {
    stop();
  }
}

/** The vertical layout of an exported image, in CSS pixels. */
export interface Sheet {
  width: number;
  height: number;
  blocks: readonly { element: Element; top: number; height: number }[];
  caption: readonly string[];
  captionTop: number;
  captionFont: string;
  lineHeight: number;
  colours: Colours;
}

/** Lay out a panel for export. `reservedLines` is the number of caption lines to reserve (by default, as many as needed). */
export function layOut(panel: HTMLElement, text?: string, reservedLines?: number): Sheet {
  const colours = coloursOf(panel);
  const width = panel.getBoundingClientRect().width - panel.clientLeft;
  const blocks: { element: Element; top: number; height: number }[] = [];
  let top = 0;
  // A slide has its own caption and margins.
  const isSlide = panel.matches('[data-slide]');
  if (isSlide) blocks.push({ element: panel, top, height: (top = panel.offsetHeight) });
  // Unwrap drawn views, because omitting the controls around them would leave a gap.
  const elements = [...panel.children].flatMap((child) => (child.querySelector(':scope > [data-drawn]') === null ? child : [...child.children]));
  for (const element of isSlide ? [] : elements) {
    if (element.matches(OMITTED) || element.querySelector('.caption') !== null) continue;
    const height = heightOf(element);
    if (height > 0) blocks.push({ element, top, height });
    top += height;
  }
  const ruler = document.createElement('canvas').getContext('2d')!;
  const fontPx = Math.max(CAPTION.minPx, Math.round(width / CAPTION.emsPerLine));
  const lineHeight = Math.round(fontPx * CAPTION.lineHeight);
  const captionFont = (ruler.font = `600 ${fontPx}px ${colours['font-ui']}`);
  const source = isSlide ? undefined : (text ?? captionOf(panel)?.replace(/\s+/g, ' '));
  const caption = (source ?? '').split('\n').flatMap((part) => wrapText(part, width - 2 * MARGIN, (line) => ruler.measureText(line).width)).slice(0, reservedLines);
  const lines = source === undefined ? 0 : (reservedLines ?? caption.length);
  return { width, height: Math.max(1, top) + (lines === 0 ? 0 : lines * lineHeight + 2 * MARGIN), blocks, caption, captionTop: top, captionFont, lineHeight, colours };
}

/** Return the panel's own caption, or else the sentence below the stage. `data-exported` replaces words that address the visitor. */
function captionOf(panel: HTMLElement): string | undefined {
  const element =
    panel.querySelector<HTMLElement>('.caption') ??
    panel.ownerDocument.querySelector<HTMLElement>('[data-narration] :is(.caption, [data-status] > p)');
  return element?.dataset.exported ?? element?.innerText;
}

/** Return an element's height, or its content's height for a partly filled list. */
function heightOf(element: Element): number {
  const box = element.getBoundingClientRect();
  if (element.matches('[data-drawn]') || element.querySelector('canvas') !== null) return box.height;
  const range = document.createRange();
  range.selectNodeContents(element);
  const { bottom, height } = range.getBoundingClientRect();
  return height === 0 ? box.height : Math.min(box.height, bottom - box.top + MARGIN);
}

function paint({ width, height, blocks, caption, captionTop, captionFont, lineHeight, colours }: Sheet, g: Brush, paintBlock: (element: Element) => void): void {
  g.fillStyle = colours.surface;
  g.fillRect(0, 0, width, height);
  for (const { element, top, height } of blocks) {
    g.save();
    g.translate(0, top);
    g.beginPath();
    g.rect(0, 0, width, height);
    g.clip();
    paintBlock(element);
    g.restore();
  }
  Object.assign(g, { font: captionFont, fillStyle: colours.ink, textAlign: 'left', textBaseline: 'middle' });
  caption.forEach((line, at) => g.fillText(line, MARGIN, (captionTop + height) / 2 + (at + 0.5 - caption.length / 2) * lineHeight));
}

/** Wrap text to a width. Only a word that is wider than a line, such as a Chinese sentence, is split. */
export function wrapText(text: string, width: number, measure: (text: string) => number): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ').filter((part) => part !== '')) {
    for (const [index, piece] of (measure(word) <= width ? [word] : [...word]).entries()) {
      const longer = `${lines.at(-1)}${index === 0 ? ' ' : ''}${piece}`;
      if (lines.length > 0 && measure(longer) <= width) lines[lines.length - 1] = longer;
      else lines.push(piece);
    }
  }
  return lines;
}
