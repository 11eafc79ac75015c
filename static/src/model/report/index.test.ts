import { expect, it } from 'vitest';
import { episode, reportWith } from '../fixture';
import { unservedSinceUs } from '.';

it('counts a reopened outage from its start', () => {
  expect(unservedSinceUs(reportWith([episode('no-leader', 12e6, { down_since_us: 16e6 })]))).toBe(12e6);
});
