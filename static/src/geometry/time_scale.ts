import { HOUR_US, hoursText, MINUTE_US, seconds } from './time_text';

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

/**
 * Return the smallest round step (1, 2 or 5 times a power of ten) that divides a span into at most `count` parts.
 * From a span of one hour, it is round in minutes or hours.
 */
export function roundStep(spanUs: number, count: number): number {
  const minStep = spanUs / Math.max(1, count);
  const unit = spanUs < HOUR_US ? 1 : minStep > 20 * MINUTE_US ? HOUR_US : MINUTE_US;
  const power = unit * 10 ** Math.floor(Math.log10(minStep / unit));
  return [1, 2, 5, 10].map((factor) => factor * power).find((step) => step >= minStep)!;
}

/** Format a tick like the clock, with enough decimals to distinguish it from its neighbours. */
export function tickText(us: number, stepUs: number): string {
  if (stepUs % MINUTE_US === 0) return hoursText(us / MINUTE_US);
  const digits = Math.max(0, Math.min(6, Math.ceil(-Math.log10(stepUs / 1e6))));
  return `${seconds(us, digits)} s`;
}
