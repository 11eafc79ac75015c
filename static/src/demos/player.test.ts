import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { AppState } from '../page/app.svelte';
import { FakeServer } from '../page/testing';
import { postJson } from '../wire/rest';
import { demoPlayer } from './player.svelte';

vi.mock('../wire/rest', async (original) => ({ ...(await original<object>()), postJson: vi.fn() }));

const post = vi.mocked(postJson);
let app: AppState;
let run: string;

beforeEach(async () => {
  app = new FakeServer().app;
  await app.navigate({});
  run = app.meta!.run;
  post.mockReset();
});

it('sends one request for a double click', async () => {
  post.mockResolvedValue({ run, demo: null });
  await Promise.all([demoPlayer.play(app, 'd'), demoPlayer.play(app, 'd')]);
  expect(post.mock.calls).toEqual([[`/runs/${run}/demo`, { demo: 'd' }]]);
});

it('follows a demo to its new run and tells the other viewers', async () => {
  const announced = vi.spyOn(app, 'inviteViewers');
  post.mockResolvedValue({ run: 'new', demo: { title: { en: 'One' } } });
  await demoPlayer.play(app, 'd');
  expect(app.meta?.run).toBe('new');
  expect(announced).toHaveBeenCalledWith(run, 'One');
});

it('does not open the new run if the user has navigated away', async () => {
  post.mockImplementation(async () => {
    await app.navigate({ run: 'other' });
    return { run: 'new', demo: null };
  });
  await demoPlayer.play(app, 'd');
  await vi.waitFor(() => expect(app.toasts.list.at(-1)?.text).toContain('is ready'));
  expect([app.meta?.run, demoPlayer.starting]).toEqual(['other', false]);
});

it('reports a rejected start', async () => {
  const failed = vi.spyOn(app.toasts, 'failed');
  post.mockRejectedValue(new Error('Too many runs.'));
  await demoPlayer.play(app, 'd');
  expect(failed).toHaveBeenCalledOnce();
  expect(demoPlayer.starting).toBe(false);
});

describe('a sequence of demos', () => {
  const status = (state: 'playing' | 'done', auto = true) => ({ id: 'first', title: {}, state, progress: 1, auto, caption: null, quote: '', error: null });
  const requests = () => post.mock.calls.map(([, body]) => Object.values(body as object)[0]);

  beforeEach(async () => {
    const demo = { title: 'D', about: 'a', shows: 'votes' } as const;
    demoPlayer.demos = [{ ...demo, id: 'first', then: 'second' }, { ...demo, id: 'second' }, { ...demo, id: 'queued' }];
    demoPlayer.queue = ['queued'];
    post.mockImplementation(async (_, body) => ({ run: `run-${(body as { demo?: string }).demo}`, demo: null }));
    await demoPlayer.play(app, 'first');
    post.mockClear();
  });

  it('advances through the captions, the continuation and the queue', async () => {
    demoPlayer.setStatus(app, status('playing'));
    await demoPlayer.advance(app);
    demoPlayer.setStatus(app, status('done'));
    await demoPlayer.advance(app);
    expect(demoPlayer.comparisonLink(app)).toBe('/beside/run-first/run-second?view=overview');
    await demoPlayer.advance(app);
    expect([requests(), demoPlayer.upNext(app)]).toEqual([['next', 'second', 'queued'], undefined]);
  });

  it('keeps autoplay off', async () => {
    demoPlayer.setStatus(app, status('done', false));
    await demoPlayer.advance(app);
    expect(requests()).toEqual(['second', 'manual']);
  });

  it.each([
    ['starts the continuation when the last caption has gone', () => {}, ['second']],
    ['does not continue after Stop', () => demoPlayer.control(app, 'stop'), ['stop']],
    ['does not continue if the user opens another run', () => void app.navigate({ run: 'other' }), []],
  ])('%s', async (_, act, expected) => {
    demoPlayer.setStatus(app, status('done'));
    act();
    demoPlayer.setStatus(app, null);
    await vi.waitFor(() => expect(demoPlayer.starting).toBe(false));
    expect(requests()).toEqual(expected);
  });
});
