import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { deferred, openPage, refusal } from '../../page/component.testing';
import { FakeServer } from '../../page/testing';
import { following } from './following.svelte';
import { stopFollowing } from './stop';

it('follows a subject at any age of the run, and requests only the last of those that had to wait', async () => {
  const server = new FakeServer();
  const { app } = server;
  onTestFinished(() => following.close(app));
  await app.navigate({ run: 'a' });
  const goTo = vi.spyOn(following, 'goTo').mockResolvedValue();
  onTestFinished(() => goTo.mockRestore());
  const release = server.hold('/follow');
  for (let seq = 5_000_001; seq <= 5_000_030; seq++) {
    following.start(app, { kind: 'entry', seq, atUs: 7 });
    await server.frame();
  }
  await release();
  expect(server.requests.filter((path) => path.includes('/follow'))).toEqual([
    '/runs/a/follow?entry=5000001&at_us=7',
    '/runs/a/follow?entry=5000030&at_us=7',
  ]);
});

it('requests nothing after a command while nothing is followed', async () => {
  const server = new FakeServer();
  const { app } = server;
  await app.navigate({ run: 'a' });
  app.accepted = { run: 'a', commands: [{ type: 'submit-tasks' }], seq: 1 };
  following.sync(app);
  await server.frame();
  expect(server.requests.filter((path) => path.includes('/follow'))).toEqual([]);
});

it('requests a refused subject again in the branch that was offered', async () => {
  const { app, server, open } = await openPage({
    'GET /runs/home/follow?request=1': refusal('run-other-code'),
  });
  onTestFinished(() => following.close(app));
  following.start(app, { kind: 'request', id: 1 });
  await server.frame();
  await open('home~1');
  server.hold('/follow');
  following.sync(app);
  await server.frame();
  expect(server.requests).toContain('/runs/home~1/follow?request=1');
});

describe('the pause of a run whose write is in progress', () => {
  const STORY = { state: 'open', until_us: 9e6, last_command: 1e6, steps: [{ seq: 1, nodes: [] }] };
  const RESUMED = [['POST /runs/home/pace', { playing: true }]];

  async function pressStep(story: unknown = STORY) {
    const page = await openPage({
      'GET /runs/home/follow?entry=1&at_us=7': story,
      'POST /runs/home/pace': {},
    });
    const { app, server } = page;
    onTestFinished(() => following.close(app));
    const pace = vi.spyOn(app, 'pace').mockResolvedValue();
    following.start(app, { kind: 'entry', seq: 1, atUs: 7 });
    await server.frame();
    return { ...page, paces: () => pace.mock.calls.map(([{ playing }]) => playing) };
  }

  it('does not begin once the viewer has left for another page', async () => {
    const story = deferred();
    const { app, server, paces } = await pressStep(story.promise);
    app.view = 'runs';
    story.resolve(STORY);
    await server.frame();
    expect([paces(), following.active]).toEqual([[], false]);
  });

  it('ends once when the run is no longer shown', async () => {
    const { app, server, writes } = await pressStep();
    following.release(app);
    following.release(app);
    await server.frame();
    expect(writes).toEqual(RESUMED);
  });

  it.each([
    ['other', RESUMED],
    ['home~1', []],
  ])('after the run %s opens, leads to the requests %j', async (run, requests) => {
    const { app, server, open, writes } = await pressStep();
    await open(run);
    following.sync(app);
    await server.frame();
    expect(writes).toEqual(requests);
  });

  it.each([
    ['ends with the stepping after a reload', true, [false, true]],
    ['is not ended by a tab that opens its link', false, [false]],
  ])('%s', async (_name, isSameTab, expected) => {
    const { app, server, paces } = await pressStep();
    const { link } = following;
    Object.assign(following, { active: false, stepping: false, hasPaused: false });
    if (!isSameTab) sessionStorage.clear();
    following.link = link;
    following.sync(app);
    await server.frame();
    expect(following.stepping).toBe(true);
    await stopFollowing(app);
    expect(paces()).toEqual(expected);
  });
});
