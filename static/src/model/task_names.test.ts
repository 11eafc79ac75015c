import { describe, expect, it } from 'vitest';
import { stateOf } from './fixture';
import { taskName } from './task_names';

const nameOf = (id: string): string => taskName(stateOf({}), id);
const numbered = (stem: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${stem}-${index}`);

describe('taskName', () => {
  it.each([
    ['default/job-1-0', /^A0$/],
    ['default/job-2-13', /^B13$/],
    ['default/job-1-3-r2', /^A[a-z]3$/],
    ['default/job-54-0', /^Fc0$/],
    ['default/web-848c7d5bd8-t7ms7', /^t7m$/],
    ['default/db', /^db$/],
    ['default/report-3', /^R[a-z]3$/],
    ['shop/db', /^D[a-z]\w$/],
    ['', /^$/],
  ])('names %s without reading the state', (id, expected) => {
    expect(nameOf(id)).toMatch(expected);
  });

  it.each([
    [
      'unnamed jobs',
      numbered('default/job', 200)
        .slice(1)
        .flatMap((job) => numbered(job, 12)),
    ],
    ['one large job', numbered('default/job-1', 1000)],
    ['jobs with one initial', [...numbered('default/count', 30), ...numbered('default/crowd', 30)]],
    [
      'attempts',
      ['3', '3-r2', '3-r3', '12', '12-r2'].flatMap((end) => [`a/w-${end}`, `default/job-1-${end}`]),
    ],
    ['namespaces', ['default/web', 'shop/web', 'default/web-0', 'shop/web-0']],
    ['a trace', ['default/pod-24567', 'default/pod-24568']],
  ])('gives distinct short names to the pods of %s', (_, ids) => {
    const names = ids.map(nameOf);
    expect(new Set(names).size).toBe(ids.length);
    expect(names.filter((name) => !/^\w{1,3}$/.test(name))).toEqual([]);
  });
});
