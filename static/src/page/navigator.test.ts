import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { AppState } from './app.svelte';
import { branchHere } from './branch';
import { stageFocus } from './focus.svelte';
import { openNewRun, restart } from './new_run';
import { showPage } from './pages';
import { FakeServer, seqAt } from './testing';
import { viewOptions } from './view_options.svelte';

let server: FakeServer;
let app: AppState;

beforeEach(() => void ({ app } = server = new FakeServer()));

it('writes the address at once, and shows nothing until the moment has loaded', async () => {
  const release = server.hold('keyframe?at_us');
  const outcome = app.navigate({ run: 'a', at: { us: 2e6 } });
  expect(location.pathname).toBe('/r/a');
  await server.frame();
  expect([app.navigating, app.loaded]).toEqual([true, false]);
  await release();
  expect([await outcome, app.navigating, app.loaded, app.nowUs]).toEqual(['ready', false, true, 2e6]);
});

it.each(['/runs/a', 'join', 'acknowledgement', 'keyframe?at_us'])(
  'shows the later moment if the response to %s is late',
  async (request) => {
    const release = server.hold(request);
    const first = app.navigate({ run: 'a', at: { us: 3e6 } });
    await server.frame();
    const second = app.navigate({ run: 'a', at: { us: 1e6 } });
    await server.frame();
    await release();
    expect([await first, await second, app.loaded, app.nowUs]).toEqual(['superseded', 'ready', true, 1e6]);
  },
);

it('keeps the emphasis in a branch, but not in an unrelated run', async () => {
  await app.navigate({ run: 'a' });
  stageFocus.choose('kubernetes');
  await branchHere(app);
  expect(stageFocus.chosen).toBe('kubernetes');
  await app.navigate({ run: 'a', search: '' });
  expect(stageFocus.chosen).toBe('both');
});

it("drops a link's waiting settings when the viewer opens another run", async () => {
  viewOptions.requested = { filter: 's1' };
  await app.navigate({ run: 'a', history: 'keep' });
  await app.navigate({ run: 'a', at: { us: 1e6 } });
  expect(viewOptions.requested).toEqual({ filter: 's1' });
  await app.navigate({ run: 'b' });
  expect(viewOptions.requested).toEqual({});
});

it('keeps the moment when a reconnect brings a new keyframe', async () => {
  await app.navigate({ run: 'a', at: { us: 2e6 } });
  server.emit('connect');
  await server.frame();
  expect([app.loaded, app.live, app.nowUs]).toEqual([true, false, 2e6]);
});

it('retries while the server is unavailable, and says so', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  server.delay = vi.fn().mockRejectedValueOnce(new Error()).mockRejectedValueOnce(new Error());
  const outcome = app.navigate({});
  await vi.advanceTimersByTimeAsync(0);
  expect(app.failure).toContain('Retrying automatically.');
  await vi.advanceTimersByTimeAsync(2_000);
  expect([await outcome, app.meta?.run, app.failure]).toEqual(['ready', 'home', null]);
});

it('shows an error in place of a missing run', async () => {
  await app.navigate({ run: 'a' });
  expect([await app.navigate({ run: 'gone' }), app.meta, app.failure]).toEqual([
    'failed',
    null,
    'No such run.',
  ]);
});

it('does not join the default run again if it is shown', async () => {
  await app.navigate({ run: 'home' });
  const { timeline } = app;
  await app.navigate({});
  expect(app.timeline).toBe(timeline);
});

it('goes on loading a run if the next one cannot be created', async () => {
  void app.navigate({ run: 'a' });
  await expect(app.navigate(() => Promise.reject(new Error('Full')))).rejects.toThrow('Full');
  await server.frame();
  expect([app.meta?.run, app.loaded, app.navigating]).toEqual(['a', true, false]);
});

it('sends a command from the past to its branch once that has been rebuilt', async () => {
  await app.navigate({ run: 'a', at: { us: 2e6 } });
  const [release, run] = [server.hold('acknowledgement'), `a~${seqAt(2e6)}`];
  void app.send({ type: 'kill-node', node: 's1' });
  await server.frame();
  server.emit('condition', { run, rebuilding: { at_us: 1e6, reached_us: 4e6 }, waiting: '' });
  await release();
  expect([app.stallReason, app.accepted]).toEqual([expect.stringContaining('25'), null]);
  server.emit('condition', { run, rebuilding: null, waiting: '' });
  await server.frame();
  expect([app.stallReason, app.accepted?.run]).toEqual(['', run]);
});

it('can include the rest of an instant, where the state is consistent', async () => {
  await app.navigate({ run: 'a', at: { seq: 50 } });
  await app.moveTo({ seq: 0, wholeInstant: true });
  expect(app.timeline.cursorSeq).toBe(1);
});

it.each([
  ['a new run', () => openNewRun(app, { scenario: 'classroom' }), () => app.navigate({ run: 'b' }), '/r/b'],
  ['a restart', () => restart(app), () => showPage(app, 'runs'), '/runs'],
  ['a branch', () => branchHere(app), () => app.navigate({ run: 'b' }), '/r/b'],
])('only links to %s that arrives after the user has left', async (_, create, leave, path) => {
  await app.navigate({ run: 'a' });
  await server.frame();
  const release = server.hold('/runs');
  void create();
  await leave();
  await release();
  expect([location.pathname, app.toasts.list.at(-1)?.text]).toEqual([
    path,
    expect.stringContaining('is ready'),
  ]);
  await app.toasts.undo();
  expect(app.meta?.run).toMatch(/created|a~/);
});

it('branches once for a double click, at the cursor, and offers a side-by-side view', async () => {
  await app.navigate({ run: 'a', at: { seq: 40 } });
  await Promise.all([branchHere(app), branchHere(app)]);
  expect(server.requests.filter((request) => /branch|pace/.test(request))).toEqual(['/runs/a/branch']);
  expect([location.pathname, ...app.toasts.list.map(({ link }) => link?.href)]).toEqual([
    '/r/a~40',
    '/beside/a/a~40',
  ]);
});

it.each([
  ['', 'Branched from run-a'],
  ['Costs $1', 'Branched from Costs $1'],
])('names a parent with the name "%s" in the notice of a branch', async (name, notice) => {
  await app.navigate({ run: 'run-a', at: { seq: 40 } });
  app.session.meta = { ...app.meta!, name };
  await branchHere(app);
  expect(app.toasts.list.map(({ text }) => text)).toEqual([notice]);
});

it('tells a read-only viewer that they cannot branch', async () => {
  await app.navigate({ run: 'a' });
  app.session.driver = false;
  expect([await branchHere(app), app.meta?.run, app.toasts.list.length]).toEqual([false, 'a', 1]);
});
