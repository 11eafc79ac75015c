import { expect, it } from 'vitest';
import { episode, reportWith } from '../fixture';
import { replicaOutageOf } from '.';

it('counts a reopened outage from its start', () => {
  expect(replicaOutageOf(reportWith([episode('no-leader', 12e6, { down_since_us: 16e6 })]))?.sinceUs).toBe(
    12e6,
  );
});
