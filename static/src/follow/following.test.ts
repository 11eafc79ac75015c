import { expect, it, onTestFinished } from 'vitest';
import { FakeServer } from '../page/testing';
import { following } from './following.svelte';

it('follows a command at any age of the run, and requests only the last of those that had to wait', async () => {
  const server = new FakeServer();
  const { app } = server;
  onTestFinished(() => following.close(app));
  await app.navigate({ run: 'a' });
  const release = server.hold('/follow');
  for (let seq = 5_000_001; seq <= 5_000_030; seq++) {
    app.accepted = { run: 'a', commands: [{ type: 'submit-tasks' }], seq };
    following.sync(app);
    await server.frame();
  }
  await release();
  expect(server.requests.filter((path) => path.includes('/follow'))).toEqual([
    '/runs/a/follow?command=5000001',
    '/runs/a/follow?command=5000030',
  ]);
});

it('offers a rollout that begins while a task is followed', async () => {
  const server = new FakeServer();
  const { app } = server;
  onTestFinished(() => following.close(app));
  await app.navigate({ run: 'a' });
  const release = server.hold('/follow');
  for (const [seq, type] of ['submit-tasks', 'set-image'].entries()) {
    app.accepted = { run: 'a', commands: [{ type, kind: 'Deployment' }], seq };
    following.sync(app);
    await server.frame();
  }
  expect(following.latestSeq).toBe(1);
  following.followLatest(app);
  await release();
  expect([following.latestSeq, server.requests.at(-1)]).toEqual([undefined, '/runs/a/follow?command=1']);
});
