import { expect, it, onTestFinished } from 'vitest';
import { emptyKeyframe, ToyRun } from '../history/testing';
import { ClusterState } from '../history/state';
import { AppState } from './app.svelte';
import { serverBackend } from '../wire/server';

it('an embedded run is shown from its start, with nothing before it', async () => {
  const run = new ToyRun();
  run.until(5_000_000);
  const first = run.entries.findIndex(([, atUs]) => atUs >= 2_000_000);
  const before = ClusterState.of(emptyKeyframe().view);
  for (const [, , , , changes] of run.entries.slice(0, first)) before.apply(changes);
  const view = Object.fromEntries([...before.kinds].map((kind) => [kind, Object.fromEntries(before.kind(kind))]));
  const keyframe = { seq: first - 1, at_us: 2_000_000, digest: '', view };

  const app = new AppState();
  serverBackend.recording = async () => ({ meta: { ...run.meta(), state: 'stored' }, keyframe, entries: run.entries.slice(first) });
  onTestFinished(() => void delete serverBackend.recording);
  await app.navigate({});
  expect([app.loaded, app.live, app.nowUs, app.canAct]).toEqual([true, false, 2_000_000, false]);
  expect(app.disabledReason).toContain('This is a recording');
  await app.seek(() => app.timeline.seekUs(0));
  await app.seek(() => app.timeline.stepEntry(-1));
  expect([app.nowUs, app.timeline.cursorSeq]).toEqual([2_000_000, first - 1]);
  await app.seek(() => app.timeline.stepEntry(1));
  expect(app.timeline.cursorSeq).toBe(first);
  expect(await app.send({ type: 'kill-node', node: 's1' })).toMatchObject({ ok: false, refused: { code: 'recorded' } });
});
