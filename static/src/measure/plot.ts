/** Scales a result's chart to pixels. Pure. */
import type { ResultAxis, ResultChart, ResultPoint } from '../contract/rest.gen';

export interface Mark {
  x: number;
  y: number;
  /** The ends of the confidence interval, if it is known. */
  span: readonly [number, number] | undefined;
  row: number;
}

export interface Plot {
  left: number;
  right: number;
  top: number;
  bottom: number;
  /** drop: how far the text is moved down, in pixels. */
  xTicks: readonly { at: number; text: string; drop: number }[];
  yTicks: readonly { at: number; text: string }[];
  series: readonly {
    name: string;
    path: string;
    marks: readonly Mark[];
    /** Return the seed of the trial nearest to a position on a distribution. */
    seedAt: (x: number, y: number) => number | undefined;
  }[];
}

/** The widest character of a tick's text, in pixels. */
const CHARACTER = 7.5;
const [LINE_HEIGHT, LINES_MAX] = [16, 4];
const MARGIN = { top: 28, bottom: 44, right: 24, gap: 10 };

/** A Chinese character is as wide as two others. */
const widthOf = (text: string): number => CHARACTER * text.replace(/\p{Script=Han}/gu, '..').length;

function scaleOf({ ticks, log }: ResultAxis, from: number, to: number): (value: number) => number {
  const scaled = (value: number): number => (log ? Math.log(value) : value);
  const [low, high] = [scaled(ticks[0]![0]), scaled(ticks.at(-1)![0])];
  return (value) => Math.round(10 * (from + ((to - from) * (scaled(value) - low)) / (high - low || 1))) / 10;
}

/** Put each tick's text on the first of `lines` lines that has room, or leave it out. */
function spaced(ticks: Plot['yTicks'], lines: number): Plot['xTicks'] {
  const ends = Array<number>(lines).fill(-Infinity);
  return ticks.flatMap(({ at, text }) => {
    const half = widthOf(text) / 2;
    const line = ends.findIndex((end) => at - half >= end);
    if (text === '' || line < 0) return [];
    ends[line] = at + half + MARGIN.gap;
    return { at, text, drop: line * LINE_HEIGHT };
  });
}

export function plotOf(chart: ResultChart, width: number, height: number): Plot {
  const left = MARGIN.gap + Math.max(...chart.y.ticks.map(([, text]) => widthOf(text)));
  const [right, top] = [width - MARGIN.right, MARGIN.top];
  const toX = scaleOf(chart.x, left, right);
  // A category's name cannot be inferred from its neighbours, as a number can.
  const xTicks = spaced(
    chart.x.ticks.map(([value, text]) => ({ at: toX(value), text })),
    chart.joined ? 1 : LINES_MAX,
  );
  const bottom = height - MARGIN.bottom - Math.max(0, ...xTicks.map(({ drop }) => drop));
  const toY = scaleOf(chart.y, bottom, top);
  /** A distribution rises in steps. A point without a value interrupts a curve. */
  const step = ({ x, y }: ResultPoint, index: number, points: readonly ResultPoint[]): string => {
    if (y === null || !chart.joined) return '';
    if ((points[index - 1]?.y ?? null) === null) return `M${toX(x)} ${toY(y)}`;
    return chart.kind === 'cdf' ? `H${toX(x)}V${toY(y)}` : `L${toX(x)} ${toY(y)}`;
  };
  const markOf = ({ x, y, low, high, row }: ResultPoint): Mark[] =>
    y === null
      ? []
      : [
          {
            x: toX(x),
            y: toY(y),
            span: low === null || high === null ? undefined : [toY(low), toY(high)],
            row,
          },
        ];
  const nearest = (points: readonly ResultPoint[], x: number, y: number): ResultPoint | undefined => {
    const distances = points.map((point) => Math.hypot(toX(point.x) - x, toY(point.y ?? 0) - y));
    return points[distances.indexOf(Math.min(...distances))];
  };
  return {
    left,
    right,
    top,
    bottom,
    xTicks,
    yTicks: chart.y.ticks.map(([value, text]) => ({ at: toY(value), text })),
    series: chart.series.map(({ name, points }) => ({
      name,
      path: points.map(step).join('') + (chart.kind === 'cdf' && points.length > 0 ? `H${right}` : ''),
      marks: chart.kind === 'cdf' ? [] : points.flatMap(markOf),
      seedAt: (x, y) => nearest(points, x, y)?.seed ?? undefined,
    })),
  };
}
