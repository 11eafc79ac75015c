import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { AppState } from '../../page/app.svelte';
import { ownCluster } from '../../page/own_cluster.svelte';
import type { PresenterState, PresenterView } from '../../wire/audience';
import { ask, send, server } from '../../wire/audience.testing';
import { host } from './host.svelte';

vi.mock('../../wire/audience', () => import('../../wire/audience.testing'));

const refused = vi.fn();
const app = { meta: { run: 'r1' }, operator: true, stored: false, offers: { controls: true }, toasts: { refused } } as unknown as AppState;
const refusal = (code: string) => ({ ok: false, refused: { code, fields: {} } });
const opened = { ok: true, code: 'ABCDE', address: '', leads: true, desk: { code: 'ABCDE' } };

/** Open an audience session. */
async function openSession(): Promise<void> {
  await host.openSession(app);
  server.handlers.connected();
  await vi.advanceTimersByTimeAsync(0);
}

beforeEach(() => {
  vi.useFakeTimers();
  sessionStorage.clear();
  refused.mockClear();
});
afterEach(() => server.handlers.ended('ended'));

it.each(['run-not-ready', 'no-answer'])('the console silently reopens its session as soon as possible (%s)', async (code) => {
  ask.mockResolvedValue(refusal(code));
  await openSession();
  await vi.advanceTimersByTimeAsync(5_000);
  expect([host.session, refused.mock.calls.length]).toEqual([null, 0]);
  ask.mockResolvedValue(opened);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(host.session?.code).toBe('ABCDE');
  expect(ask).toHaveBeenLastCalledWith('host', { run: 'r1', code: '', move: true, how: 'show', tab: expect.any(String) as string });
});

it('a late response does not overwrite a newer update', async () => {
  ask.mockResolvedValue(opened);
  await openSession();
  let respond = (_: object): void => undefined;
  ask.mockReturnValueOnce(new Promise((resolve) => (respond = resolve)));
  const configured = host.configure(app, { parts: true });
  server.handlers.presenter!({ code: 'ABCDE', parts: true, people: [{ id: 1 }] } as unknown as PresenterState);
  respond({ ok: true, desk: { code: 'ABCDE', parts: true, people: [] } });
  await configured;
  expect(host.session?.people).toHaveLength(1);
});

it('a session stays open if the server did not receive the end request', async () => {
  ask.mockResolvedValue(opened);
  await openSession();
  ask.mockResolvedValueOnce(refusal('no-answer'));
  await host.end(app);
  expect([host.session?.code, refused.mock.calls.length]).toEqual(['ABCDE', 1]);
  await host.end(app);
  expect(host.session).toBeNull();
});

it('a view that a busy server dropped is sent again, and a delivered one is not', async () => {
  ask.mockResolvedValue(opened);
  await openSession();
  send.mockResolvedValueOnce(false).mockResolvedValue(true);
  for (let beat = 0; beat < 4; beat++) await host.publish('revealed', () => ({}) as PresenterView);
  expect(send).toHaveBeenCalledTimes(2);
});

it('a tab shows runs to a class only from a request to lead until it stops, and not the run that it came from', async () => {
  ask.mockImplementation((_, params) => {
    const { run, how } = params as { run: string; how: string };
    return Promise.resolve({ ...opened, leads: how !== 'open', desk: { code: 'ABCDE', run: how === 'return' ? 'detour' : run } });
  });
  const at = (run: string) => ({ ...app, meta: { run } }) as AppState;
  ownCluster.choose('exam');
  await host.openSession(at('exam'), false, false);
  server.handlers.connected();
  await host.openSession(at('talk'));
  for (const run of ['detour', 'exam', 'branch of exam']) await host.openSession(at(run), true, false);
  await host.stopLeading(at('detour'));
  await host.openSession(at('homework'), true, false);
  const requests = ask.mock.calls.slice(-7).map(([, params]) => (params as { how: string }).how);
  expect(requests).toEqual(['open', 'show', 'present', 'return', 'return', 'open', 'open']);
});

it.each([
  ['before it led', ['open exam', 'open lesson', 'show lesson']],
  ['while the class waited', ['open own', 'show talk', 'open own', 'open exam', 'show lesson']],
  ['while it was being restored', ['restore exam', 'open lesson', 'show lesson']],
  ['and then left for the class', ['open exam', 'show talk', 'open exam', 'open talk']],
  ['after it had stopped leading', ['show talk', 'stop talk', 'open exam', 'open talk', 'show talk']],
])('a leading tab does not show a run that it had open in private %s', async (_, steps) => {
  const shown = new Set<string>();
  ask.mockImplementation((_, params) => {
    const { run, how } = params as { run: string; how: string };
    if (how === 'show' || how === 'present') shown.add(run);
    return Promise.resolve({ ...opened, leads: how !== 'open', desk: { code: 'ABCDE', run: [...shown].at(-1) } });
  });
  ownCluster.choose('');
  await host.openSession(app, false, false);
  for (const step of [...steps, 'open new', 'open exam']) {
    const [verb, run] = step.split(' ');
    const there = { ...app, meta: { run } } as AppState;
    host.notice(run);
    if (verb === 'stop') await host.stopLeading(there);
    else if (verb !== 'restore') await host.openSession(there, true, verb === 'show');
  }
  expect([shown.has('new'), shown.has('exam')]).toEqual([true, false]);
});

it.each([
  ['the same run at once', 'r1', 1_000, true],
  ['another run', 'r2', 1_000, false],
  ['the same run the next day', 'r1', 86_400_000, false],
])('a leading tab that loads %s', async (_, run, afterMs, leads) => {
  host.leads = true;
  host.saveLead(app);
  host.leads = false;
  vi.advanceTimersByTime(afterMs);
  host.notice(run);
  host.restoreLead({ meta: { run } } as AppState);
  ask.mockResolvedValue(opened);
  await host.openSession({ ...app, meta: { run } } as AppState, false, false);
  server.handlers.connected();
  // Neither request shows a run that is private.
  expect(ask).toHaveBeenLastCalledWith('host', expect.objectContaining({ how: leads ? 'return' : 'open' }));
});
