/** Draws a chart's traces with uPlot. This module and the library load when the first chart is shown. */
import uPlot from 'uplot';
import { fitCanvas, isRecording } from '../canvas.svelte';
import { closedSteps, stacked } from './layout';
import type { Trace } from './types';
import { redirect } from './vector';

/** Lengths are in CSS pixels. */
export interface Frame {
  width: number;
  height: number;
  /** The room around the axes' ranges, for lines on their edges. */
  padding: number;
  lineWidth: number;
  /** Canvas pixels per CSS pixel. */
  ratio: number;
  from: number;
  to: number;
  top: number;
}

const BAND_OPACITY = 0.25;
const AREA_OPACITY = 0.16;
/** The part of its width that a bar fills. */
const BAR_SHARE = 0.88;

/** One of uPlot's series, with its positions and values. */
interface Layer {
  series: uPlot.Series;
  table: (readonly (number | null)[])[];
  /** It is the upper edge of a band, and the next layer is the lower. */
  bandFill?: string;
}

const translucent = (colour: string, opacity: number): string =>
  `color-mix(in srgb, ${colour} ${100 * opacity}%, transparent)`;

/** Return the indexes of the values between two gaps, which a line alone would not show. */
function isolated(plot: uPlot, series: number): number[] {
  const values = plot.data[series] as (number | null | undefined)[];
  const own = [...values.keys()].filter((at) => values[at] !== undefined);
  const has = (index: number): boolean => typeof values[own[index] ?? -1] === 'number';
  return own.filter((_, index) => has(index) && !has(index - 1) && !has(index + 1));
}

function barSeries({ barWidth = 1 }: Trace, fill: string): uPlot.Series {
  const size = barWidth * BAR_SHARE;
  const disp: uPlot.Series.BarsPathBuilderDisplay = {
    x0: { unit: 1, values: ({ data }) => Array.from(data[0], (x) => x - size / 2) },
    size: { unit: 1, values: () => [size] },
  };
  return { fill, width: 0, paths: uPlot.paths.bars!({ disp }), points: { show: false } };
}

function layersOf(trace: Trace, y: (number | null)[], stroke: string, lineWidth: number): Layer[] {
  const { kind, x, high } = trace;
  if (kind === 'bars') return [{ series: barSeries(trace, stroke), table: [x, y] }];
  const width = lineWidth * (trace.strong ? 1.5 : trace.faint ? 0.6 : 1);
  const dots = (fill: string) => ({ show: false, filter: isolated, size: 3 * width, width: 0, fill });
  const series: uPlot.Series = {
    stroke,
    width,
    dash: trace.faint ? [width, 2 * width] : trace.dashed ? [4 * width, 3 * width] : undefined,
    fill: trace.filled ? translucent(stroke, AREA_OPACITY) : undefined,
    paths: kind === 'steps' ? uPlot.paths.stepped!({ align: 1 }) : uPlot.paths.linear!(),
    points: kind === 'steps' ? { show: false } : dots(stroke),
  };
  const line = { series, table: kind === 'steps' ? closedSteps(x, y) : [x, y] };
  if (high === undefined) return [line];
  const bandFill = translucent(stroke, BAND_OPACITY);
  return [{ series: { width: 0, points: dots(bandFill) }, table: [x, high], bandFill }, line];
}

/** Draws in a host element, whose style sheet fits the canvas to it. */
export class Plotter {
  #plot: uPlot | undefined;
  #frame!: Frame;
  /** What cannot change without a new plot. */
  #key = '';

  constructor(private host: HTMLElement) {}

  draw(traces: readonly Trace[], frame: Frame): void {
    this.#frame = frame;
    // uPlot always uses the screen's pixel ratio, so a sharper chart is drawn larger.
    const scale = frame.ratio / uPlot.pxRatio;
    const style = getComputedStyle(this.host);
    const colours = traces.map(({ colour }) => style.getPropertyValue(`--${colour}`).trim());
    const values = stacked(traces);
    const groups = traces.map((one, at) => layersOf(one, values[at]!, colours[at]!, frame.lineWidth * scale));
    // A stack is drawn from its top, so that each bar covers the lower part of the one before.
    const isBar = (_: unknown, at: number): boolean => traces[at]!.kind === 'bars';
    const layers = [...groups.filter(isBar).reverse(), ...groups.filter((_, at) => !isBar(_, at))].flat();
    if (layers.length === 0) return this.destroy();
    const data = uPlot.join(layers.map(({ table }) => table as uPlot.AlignedData));
    const shapes = traces.map(({ barWidth, kind }) => [barWidth, kind]);
    const key = JSON.stringify([
      layers.map(({ series }) => series),
      shapes,
      frame.width,
      frame.height,
      scale,
    ]);
    if (key === this.#key && !isRecording()) return this.#plot!.batch(() => this.#plot!.setData(data));
    this.destroy();
    this.#key = isRecording() ? '' : key;
    this.#plot = new uPlot(this.#options(layers, scale), data, (plot, start) => {
      this.host.append(plot.root);
      const draw = (): void => plot.batch(start as () => void);
      if (!isRecording()) return draw();
      const brush = fitCanvas(plot.ctx.canvas, frame.width, frame.height)!;
      const shrink = brush.canvas.width / (frame.width * frame.ratio);
      brush.setTransform(shrink, 0, 0, shrink, 0, 0);
      redirect(plot.ctx, brush, draw);
    });
  }

  destroy(): void {
    this.#plot?.destroy();
    this.#plot = undefined;
    this.#key = '';
  }

  #options(layers: readonly Layer[], scale: number): uPlot.Options {
    const padding = this.#frame.padding * scale;
    return {
      width: this.#frame.width * scale,
      height: this.#frame.height * scale,
      padding: [padding, padding, padding, padding],
      pxAlign: false,
      legend: { show: false },
      cursor: { show: false },
      axes: [{ show: false }, { show: false }],
      scales: {
        x: { time: false, range: () => [this.#frame.from, this.#frame.to] },
        y: { range: () => [0, this.#frame.top] },
      },
      series: [{}, ...layers.map(({ series }) => series)],
      bands: layers.flatMap(({ bandFill }, at) =>
        bandFill === undefined ? [] : { series: [at + 1, at + 2] as [number, number], fill: bandFill },
      ),
    };
  }
}
