import { describe, expect, it } from 'vitest';
import { roundStep, tickText, TimeScale } from './time_scale';
import { duration, seconds, speedText } from './time_text';

describe('scales', () => {
  it('time to pixels and back', () => {
    const scale = new TimeScale(10_000_000, 20_000_000, 500);
    expect(scale.toX(15_000_000)).toBe(250);
    expect(scale.usAt(scale.toX(12_345_678))).toBeCloseTo(12_345_678, 3);
  });

  it.each([
    [40_000_000, 8, 5_000_000],
    [360_000, 8, 50_000],
    [2_000_000, 4, 500_000],
    [3_599_000_000, 8, 500_000_000],
    [3_600_000_000, 8, 600_000_000],
    [10_800_000_000, 8, 1_800_000_000],
    [86_415_000_000, 8, 18_000_000_000],
  ])('a span of %i us in at most %i steps: every %i', (span, count, step) => expect(roundStep(span, count)).toBeCloseTo(step, 6));
});

describe('texts', () => {
  it.each([
    [12_540_000, 50_000, '12.54 s'],
    [12_000_000, 5_000_000, '12 s'],
    [605_000_000, 5_000_000, '605 s'],
    [3_725_000_000, 5_000_000, '1 h 2 min 05 s'],
    [86_415_020_000, 20_000, '24 h 0 min 15.02 s'],
    [19_800_000_000, 1_800_000_000, '5 h 30 min'],
  ])('tick at %i us, every %i: %s', (us, step, text) => expect(tickText(us, step)).toBe(text));

  it.each([
    [230_000, '230 ms'],
    [4_240, '4.2 ms'],
    [4_244_000, '4.24 s'],
    [122_000_000, '2 min 02 s'],
    [86_415_000_000, '24 h 0 min'],
  ])('%i us are %s', (us, text) => expect(duration(us)).toBe(text));

  it.each([[0.05, '0.05×'], [1, '1×'], [2.5, '2.5×'], [37.4, '37×']])('speed %d is %s', (speed, text) => expect(speedText(speed)).toBe(text));

  it('seconds keep their decimals', () => expect(seconds(12_500_000)).toBe('12.500'));

  it.each([
    [3_599_900_000, 1, '3599.9'],
    [3_600_000_000, 0, '1 h 0 min 00'],
    [7_199_960_000, 1, '2 h 0 min 00.0'],
    [86_415_000_000, 1, '24 h 0 min 15.0'],
    [86_405_000_001, 6, '24 h 0 min 05.000001'],
  ])('the time %i us with %i decimals is %s', (us, digits, text) => expect(seconds(us, digits)).toBe(text));
});
