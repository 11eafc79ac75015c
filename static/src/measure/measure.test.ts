import { describe, expect, it } from 'vitest';
import type { MeasurementRequest, ResultChart, ResultPoint } from '../contract/rest.gen';
import { fieldsOf, newDraft, requestOf, splitValues, varied } from './draft';
import { plotOf } from './plot';
import { withSettingNames } from './setting_names';

describe('the form', () => {
  it.each([
    ['3, 5,7,', ['3', '5', '7']],
    ['3，5、7', ['3', '5', '7']],
    ['150ms-300ms; 1s', ['150ms-300ms', '1s']],
    ['{a/b: 1ms, a/c: 2ms}, 80ms', ['{a/b: 1ms, a/c: 2ms}', '80ms']],
    [' ', []],
  ])('splits %j', (text, values) => expect(splitValues(text)).toEqual(values));

  it('lets a varied setting replace the values that it contradicts', () => {
    const design = {
      scenario: 'three-zones',
      settings: { placement: '3+3+3', replicas: '9', protocol: 'raft' },
    };
    const { settings, vary } = requestOf(design, {
      ...newDraft('throughput'),
      parameters: { concurrency: '' },
    });
    expect([settings, vary]).toEqual([{ protocol: 'raft' }, { replicas: ['3', '5', '7'] }]);
  });

  it('restores the fields of a request', () => {
    const design = { scenario: 'three-regions', settings: { protocol: 'raft' } };
    const draft = { ...newDraft('latency'), parameters: { load: '500' }, seeds: 7 };
    draft.vary[1] = varied('disk_sync');
    const questions = [{ question: 'latency', title: '', seeds: 10, parameters: { load: '100' } }];
    expect(fieldsOf(requestOf(design, draft) as MeasurementRequest, questions)).toEqual({ design, draft });
  });
});

describe('the chart', () => {
  const axis = {
    label: '',
    ticks: [
      [0, '0'],
      [10, '10'],
    ],
  } as const;
  const point = (x: number, y: number | null, low: number | null = null): ResultPoint => ({
    x,
    y,
    low,
    high: 10,
    row: x,
  });
  const plot = (kind: ResultChart['kind'], points: ResultPoint[], changes: Partial<ResultChart> = {}) =>
    plotOf({ kind, joined: true, x: axis, y: axis, series: [{ name: '', points }], ...changes }, 149, 172);

  it('names every category, on further lines if necessary', () => {
    const x = {
      label: '',
      ticks: [
        [0, 'us-east-1'],
        [1, 'us-west-1'],
        [2, 'europe-1'],
      ],
    } as const;
    expect(plot('curve', [], { joined: false, x }).xTicks.map(({ drop }) => drop)).toEqual([0, 16, 0]);
  });

  it('draws no line between places without an order, and can scale logarithmically', () => {
    const y = {
      label: '',
      log: true,
      ticks: [
        [1, '1'],
        [100, '10'],
      ],
    } as const;
    const [curve] = plot('curve', [point(0, 1), point(1, 10)], { joined: false, y }).series;
    expect([curve!.path, curve!.marks.map((mark) => mark.y)]).toEqual(['', [128, 78]]);
  });

  it('interrupts a curve where a value is unknown, and draws only whole intervals', () => {
    const [curve] = plot('curve', [point(0, 0), point(1, 5, 4), point(2, null), point(10, 10)]).series;
    expect(curve!.path).toBe('M25 128L35 78M125 28');
    expect(curve!.marks.map(({ row, span }) => [row, span])).toEqual([
      [0, undefined],
      [1, [88, 28]],
      [10, undefined],
    ]);
  });

  it('draws a distribution in steps, which stay below the top if trials did not finish', () => {
    expect(plot('cdf', [point(1, 0), point(1, 2), point(5, 8)]).series[0]!.path).toBe(
      'M35 128H35V108H75V48H125',
    );
  });
});

it.each([
  ['election_timeout / Leader', 'Election timeout / Leader'],
  ['3 s with election_timeout=1s, x=2', '3 s with election timeout = 1s, x=2'],
])('names the settings in "%s" as the form does', (text, expected) =>
  expect(withSettingNames(text, { vary: { election_timeout: [] } })).toBe(expected),
);
