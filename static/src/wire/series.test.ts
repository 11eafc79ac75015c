import { expect, test } from 'vitest';
import { selectSeries, type Series } from './series';

const S = 1_000_000;

function recorded(stepS: number, names: string[]): Series {
  const values = Array.from({ length: Math.ceil(19.5 / stepS) }, (_, index) => index * stepS);
  return {
    from_us: 0,
    to_us: 19.5 * S,
    end_us: 19.5 * S,
    step_us: stepS * S,
    metrics: Object.fromEntries(names.map((name) => [name, { unit: 'rate', values, total: 7 }])),
    charts: [{ name: 'commits', scope: '', metrics: ['commits'] }],
    marks: [3, 12].map((atS) => ({
      kind: 'leader',
      seq: atS,
      at_us: atS * S,
      message: '',
      arguments: {},
      is_fault: false,
    })),
    omitted_marks: 0,
    spans: [{ kind: 'outage', from_us: 9 * S, to_us: 12 * S }],
    complete: true,
  };
}

const RECORDED = [recorded(1, ['commits']), recorded(5, ['commits', 'sent.s1'])];

test.each([
  [{ points: 4 }, { commits: { values: [0, 5, 10, 15], total: 7 } }],
  [{ points: 4, fromUs: 10.5 * S, toUs: 12.5 * S }, { commits: { values: [10, 11, 12], total: null } }],
  [{ fromUs: 30 * S }, { commits: { values: [19] } }],
  [{ metrics: ['sent.s1'], fromUs: 11 * S }, { 'sent.s1': { values: [10, 15] } }],
])('a recording answers %j at the shortest step that fits', (options, metrics) => {
  expect(selectSeries(RECORDED, options).metrics).toMatchObject(metrics);
});

test('a metric that was not recorded is absent', () => {
  expect(selectSeries(RECORDED, { metrics: ['log.s9'] }).metrics).toEqual({});
});

test('marks and spans are cut to the range', () => {
  const { marks, spans } = selectSeries(RECORDED, { fromUs: 10 * S });
  expect([marks.map(({ seq }) => seq), spans]).toEqual([
    [12],
    [{ kind: 'outage', from_us: 10 * S, to_us: 12 * S }],
  ]);
});
