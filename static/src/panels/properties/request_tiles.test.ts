import { expect, it } from 'vitest';
import type { Service } from '../../model/services';
import { withRequests } from './request_tiles';
import type { Tile } from './scene';

it.each([
  [0, 'Stalled rollout'],
  [10, '50 %'],
])('with %i failed requests, a warning about availability says "%s"', (failed, value) => {
  const tile = { code: 'availability', sign: 'warn', value: 'Stalled rollout', unit: '', line: '' } as Tile;
  const service = { recent: { ok: 10, failed, meanUs: 1 }, seconds: [], endpoints: [] } as unknown as Service;
  expect(withRequests([tile], [service])[0]!.value).toBe(value);
});
