/** The data that a chart draws. Positions are in the units of its axes, and colours are design tokens without `--`. */

export interface Trace {
  /** `bars` are stacked in their order. `steps` hold each value until the next position. */
  kind: 'line' | 'steps' | 'bars';
  colour: string;
  /** Ascending positions. A bar is centred on its position. */
  x: readonly number[];
  /** Null is a gap. */
  y: readonly (number | null)[];
  /** The upper edge of a band above a line, such as a high percentile. */
  high?: readonly (number | null)[];
  /** The width of each bar. */
  barWidth?: number;
  /** Fill the area below the steps. */
  filled?: boolean;
  /** Draw a thicker line. */
  strong?: boolean;
  dashed?: boolean;
  /** A thin, dotted line that only guides the eye. */
  faint?: boolean;
  /** Written to the right of the chart, level with the last value. */
  end?: { label: string; value?: string };
}

/** A vertical line, with its label at the top. Where labels would collide, the earlier one in the list is kept. */
export interface Mark {
  at: number;
  label: string;
  colour: string;
  /** The label's colour, where the line's has too little contrast for text. */
  ink?: string;
}

/** A shaded range. An outage is darker than a lasting fault. */
export interface Span {
  from: number;
  to: number;
  strong?: boolean;
}

/** Text in the middle of a range, if it fits. */
export interface Note {
  from: number;
  to: number;
  text: string;
}

export interface Tick {
  at: number;
  text: string;
}
