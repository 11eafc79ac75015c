import { expect, it } from 'vitest';
import { spanText } from '../../i18n';
import type { Service } from '../../model/services';
import { withRequests } from './request_tiles';
import type { Tile } from './scene';

const TILES = ['availability', 'performance', 'load-balance'].map(
  (code) => ({ code, sign: 'ok', value: 'unchanged', unit: '' }) as Tile,
);
const LATENCY = `ok ${spanText(2_000)}`;

function service(ok: number, failed: number, ...queues: number[]): Service {
  const recent = { ok, failed, meanUs: 2_000 };
  return { recent, seconds: [recent], endpoints: queues.map((queue) => ({ queue })) } as Service;
}

it.each([
  ['no requests', [service(0, 0, 1)], Array(3).fill('ok unchanged'), undefined],
  ['successes', [service(4, 0, 2, 2)], ['ok 100 %', LATENCY, 'ok 2'], [1]],
  ['two Services', [service(2, 0, 5), service(1, 1, 1)], ['bad 75 %', LATENCY, 'ok 1–5'], [0.75]],
  ['no endpoints', [service(0, 3)], ['bad 0 %', 'bad No request succeeds', 'ok unchanged'], [0]],
])('reports %s', (_, services, expected, values) => {
  const tiles = withRequests(TILES, services);
  expect(tiles.map(({ sign, value }) => `${sign} ${value}`)).toEqual(expected);
  expect(tiles[0]!.chart).toEqual(values && { kind: 'line', values, low: 0, high: 1 });
});

it('names the period of its percentage, because requests may have failed before it', () => {
  const { value, unit } = withRequests(TILES, [{ ...service(4, 0), failed: 19 }])[0]!;
  expect(`${value} ${unit}`).toBe('100 % of requests, last 5 s');
});

it.each([
  [0, 'Stalled rollout'],
  [10, '50 %'],
])('with %i failed requests, a warning about availability says "%s"', (failed, value) => {
  for (const sign of ['warn', 'bad']) {
    const tile = { code: 'availability', sign, value: 'Stalled rollout', unit: '', line: '' } as Tile;
    expect(withRequests([tile], [service(10, failed)])[0]!.value).toBe(value);
  }
});
