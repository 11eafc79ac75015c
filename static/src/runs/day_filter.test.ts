import { expect, test } from 'vitest';
import { dayParameters } from './day_filter';

test('a day runs from midnight to midnight in the local time zone', () => {
  const bounds = dayParameters('2027-01-31').map((parameter) => new Date(parameter.split('=')[1]!));
  expect(bounds).toEqual([new Date(2027, 0, 31), new Date(2027, 1, 1)]);
});

test.each(['', 'soon', '0002-01-08'])('%j is no filter', (day) => {
  expect(dayParameters(day)).toEqual([]);
});
