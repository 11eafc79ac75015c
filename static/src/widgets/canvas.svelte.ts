/** Canvas helpers for pixel density and theme colours. */
import { devicePixelRatio } from 'svelte/reactivity/window';
import { coloursOf, type Colours } from './colours';
import type { SvgBrush } from './export/svg_brush';

let minPixelRatio = $state(1);
/** Set during SVG export: the recording context that replaces each canvas's own. */
let recording = $state.raw<{ drawn: Map<HTMLCanvasElement, SvgBrush>; make: (width: number, height: number) => SvgBrush } | null>(null);

/** Return the canvas pixels per CSS pixel: the device pixel ratio, or more during a screenshot. */
export const pixelRatio = (): number => Math.max(minPixelRatio, devicePixelRatio.current ?? 1);

/** Return whether canvases are being redrawn for an SVG export. */
export const isRecording = (): boolean => recording !== null;

/** Draw all canvases at a pixel ratio of at least `ratio`, until the returned function is called. */
export function raisePixelRatio(ratio: number): () => void {
  minPixelRatio = ratio;
  return () => void (minPixelRatio = 1);
}

/** Redraw all canvases into SVG contexts created by `make`, until `stop` is called. */
export function recordDrawing(make: (width: number, height: number) => SvgBrush): { drawn: ReadonlyMap<HTMLCanvasElement, SvgBrush>; stop: () => void } {
  const drawn = new Map<HTMLCanvasElement, SvgBrush>();
  recording = { drawn, make };
  // Changing the pixel ratio invalidates the painters' caches and forces a full redraw.
  const restore = raisePixelRatio(pixelRatio() + 1);
  return { drawn, stop: () => ((recording = null), restore()) };
}

/** Size a canvas to `width` x `height` CSS pixels and return its context, scaled to units of `unit` CSS pixels. */
export function fitCanvas(canvas: HTMLCanvasElement, width: number, height: number, unit = 1): CanvasRenderingContext2D | null {
  const ratio = pixelRatio();
  const [w, h] = [Math.round(width * ratio), Math.round(height * ratio)];
  if (recording !== null) {
    const brush = recording.drawn.get(canvas) ?? recording.make(w, h);
    recording.drawn.set(canvas, brush);
    brush.setTransform(ratio * unit, 0, 0, ratio * unit, 0, 0);
    return brush as unknown as CanvasRenderingContext2D;
  }
  if (canvas.width !== w) canvas.width = w;
  if (canvas.height !== h) canvas.height = h;
  const g = canvas.getContext('2d');
  g?.setTransform(ratio * unit, 0, 0, ratio * unit, 0, 0);
  return g;
}

/** An element's colours and zoom, updated when the theme, system colours or fonts change. Create it in a component. */
export class CanvasTheme {
  colours = $state.raw<Colours | null>(null);
  /** The zoom factor, which is larger on very wide screens. */
  unit = $state(1);
  /** Incremented on each update, for use in paint cache keys. */
  version = $state(0);

  constructor(element: () => HTMLElement | undefined, theme: () => unknown) {
    $effect(() => {
      void theme();
      void element();
      const forced = matchMedia('(forced-colors: active)');
      const read = (): void => this.#read(element());
      queueMicrotask(read);
      void document.fonts?.ready.then(read);
      forced.addEventListener('change', read);
      // Moving the window to another screen may cross the zoom breakpoint.
      const resized = (): void => void (this.#zoomOf(element()) !== this.unit && read());
      addEventListener('resize', resized);
      return () => {
        forced.removeEventListener('change', read);
        removeEventListener('resize', resized);
      };
    });
  }

  #zoomOf(element: HTMLElement | undefined): number {
    return element?.isConnected ? Number(getComputedStyle(element).getPropertyValue('--zoom')) || 1 : this.unit;
  }

  #read(element: HTMLElement | undefined): void {
    if (!element?.isConnected) return;
    this.colours = coloursOf(element);
    this.unit = this.#zoomOf(element);
    this.version++;
  }
}
