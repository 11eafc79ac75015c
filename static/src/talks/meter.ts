/**
 * Stops a library that takes too many steps. The build makes it call `spend` and `weigh` (static/metering.ts).
 *
 * Unlike a time limit, this gives the same slide on every machine.
 */
let stepsLeft = Infinity;

/** A built-in method handles about this many items or characters in the time of one step. */
const [ITEMS_PER_STEP, CHARS_PER_STEP] = [8, 64];

export function spend(steps = 1): void {
  if ((stepsLeft -= steps) < 0) throw new RangeError();
}

/** Charge for reading an array or a string once, before that happens. */
export function weigh<T>(value: T): T {
  if (Array.isArray(value)) spend(value.length / ITEMS_PER_STEP);
  else if (typeof value === 'string') spend(value.length / CHARS_PER_STEP);
  return value;
}

/** Run `work`, which throws a RangeError after `steps`. An enclosing budget is not charged for them. */
export function withinSteps<T>(steps: number, work: () => T): T {
  const outer = stepsLeft;
  stepsLeft = steps;
  try {
    return work();
  } finally {
    stepsLeft = outer;
  }
}
