import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { getJson, postJson, RequestError } from '../../wire/rest';

vi.mock('../../wire/rest', async (original) => ({ ...(await original<object>()), getJson: vi.fn(), postJson: vi.fn() }));

// A fresh page must throw and catch the same error class as this file.
vi.mock('../../wire/request_error', (original) => original());

const get = vi.mocked(getJson);
const report = (comparison: string, state: string) => ({ comparison, state, sides: [] });
/** The mocked server responses, by path. */
let responses: Record<string, unknown>;

/** Simulate a fresh page load. */
async function fresh() {
  vi.resetModules();
  const { comparisons } = await import('./comparisons.svelte');
  return comparisons;
}

beforeEach(() => {
  vi.useFakeTimers();
  sessionStorage.clear();
  responses = { '/profiles': { profiles: [] }, '/workloads': { workloads: [] }, '/comparisons': { comparisons: [] } };
  get.mockImplementation((path) => (path in responses ? Promise.resolve(responses[path]) : Promise.reject(new RequestError(404, 'unknown', `There is no ${path}.`))) as never);
});
afterEach(() => vi.useRealTimers());

describe('the current comparison', () => {
  it('is restored after a reload', async () => {
    vi.mocked(postJson).mockResolvedValue(report('a', 'done') as never);
    await (await fresh()).start({ scenario: 'classroom', seed: 1, until_s: 9, profiles: ['default', 'binpack'], workload: 'mixed' });
    responses['/comparisons'] = { comparisons: [report('b', 'done'), report('a', 'done')] };
    responses['/comparisons/a'] = report('a', 'done');
    const comparisons = await fresh();
    await comparisons.load();
    expect(comparisons.comparison?.comparison).toBe('a');
  });

  it('otherwise is a running one, never a finished one', async () => {
    responses['/comparisons'] = { comparisons: [report('old', 'done')] };
    const first = await fresh();
    await first.load();
    responses['/comparisons'] = { comparisons: [report('old', 'done'), report('now', 'running')] };
    responses['/comparisons/now'] = report('now', 'running');
    const second = await fresh();
    await second.load();
    expect([first.comparison, second.comparison?.comparison]).toEqual([null, 'now']);
  });

  it('is polled again after no response, and cleared if the server does not know it', async () => {
    responses['/comparisons'] = { comparisons: [report('a', 'running')] };
    responses['/comparisons/a'] = report('a', 'running');
    const comparisons = await fresh();
    await comparisons.load();
    get.mockRejectedValueOnce(new RequestError(0, 'no-answer', 'The server is not responding.'));
    await vi.advanceTimersByTimeAsync(700);
    expect(comparisons.problem).toContain('The server is not responding. The comparison continues there; retrying.');
    responses['/comparisons/a'] = report('a', 'done');
    await vi.advanceTimersByTimeAsync(700);
    expect([comparisons.comparison?.state, comparisons.problem]).toEqual(['done', '']);
    responses['/comparisons/a'] = report('a', 'running');
    const other = await fresh();
    await other.load();
    delete responses['/comparisons/a'];
    await vi.advanceTimersByTimeAsync(700);
    expect(other.problem).toBe('There is no /comparisons/a.');
    const callCount = get.mock.calls.length;
    await vi.advanceTimersByTimeAsync(5000);
    expect(get.mock.calls.length).toBe(callCount);
  });
});
