/** A linear scale between virtual time and pixels. */
export class TimeScale {
  constructor(
    readonly fromUs: number,
    readonly toUs: number,
    readonly width: number,
  ) {}

  toX(us: number): number {
    return ((us - this.fromUs) / (this.toUs - this.fromUs)) * this.width;
  }

  usAt(x: number): number {
    return this.fromUs + (x / this.width) * (this.toUs - this.fromUs);
  }
}

/** Return the smallest round step (1, 2 or 5 times a power of ten) that divides a span into at most `count` parts. */
export function roundStep(spanUs: number, count: number): number {
  const minStep = spanUs / Math.max(1, count);
  const power = 10 ** Math.floor(Math.log10(minStep));
  return [1, 2, 5, 10].map((factor) => factor * power).find((step) => step >= minStep)!;
}

/** Format a tick in seconds, like the clock, with enough decimals to distinguish it from its neighbours. */
export function tickText(us: number, stepUs: number): string {
  const digits = Math.max(0, Math.min(6, Math.ceil(-Math.log10(stepUs / 1e6))));
  return `${(us / 1e6).toFixed(digits)} s`;
}
