/** A slow connection: undo applies to the latest action and only in its run, and catching up keeps the speed. */
import { beforeEach, expect, it, vi } from 'vitest';
import { ToyRun } from '../history/testing';
import type { CommandResponse, Command, LiveHandlers } from '../wire/socket';
import { AppState } from './app.svelte';

const socket = vi.hoisted(() => ({ handlers: undefined as LiveHandlers | undefined, sent: [] as [command: Command, respond: (response: CommandResponse) => void][] }));

vi.mock('../wire/socket', () => ({
  LiveSocket: class {
    constructor(handlers: LiveHandlers) {
      socket.handlers = handlers;
    }
    open(run: string) {
      queueMicrotask(() => {
        socket.handlers!.reset({ run, seq: 0, at_us: 0, digest: '', view: {} });
        socket.handlers!.joined({ ...new ToyRun().meta(), run }, true);
      });
    }
    command = (command: Command) => new Promise((respond) => socket.sent.push([command, respond as (respond: CommandResponse) => void]));
  },
}));
vi.mock('../wire/rest', async (original) => ({ ...(await original<object>()), fetchRun: vi.fn(async (run: string) => ({ ...new ToyRun().meta(), run })), fetchLandmarks: async () => [], fetchLeaderChanges: async () => [] }));

const commands = () => socket.sent.map(([{ type, node }]) => `${type} ${String(node)}`);
const response = async (nth: number) => {
  socket.sent[nth]![1]({ ok: true, seq: nth, at_us: 0 });
  await vi.waitFor(() => undefined);
};

async function connect(): Promise<AppState> {
  const app = new AppState();
  await app.navigate({ run: 'here' });
  socket.handlers!.connection('connected', 0, 0);
  return app;
}

beforeEach(() => void (socket.sent = []));

it('undo waits for a command in flight and undoes it, not the previous one', async () => {
  const app = await connect();
  void app.send({ type: 'kill-node', node: 's1' });
  await response(0);
  void app.send({ type: 'kill-node', node: 's2' });
  void app.toasts.undo();
  void app.toasts.undo();
  await response(1);
  await vi.waitFor(() => expect(commands()).toEqual(['kill-node s1', 'kill-node s2', 'restart-node s2']));
  await response(2);
  await vi.waitFor(() => expect(commands().at(-1), 'undone twice').toBe('kill-node s2'));
});

it('an action in one run is not undone in another, however late its response', async () => {
  const app = await connect();
  void app.send({ type: 'kill-node', node: 's1' });
  await response(0);
  void app.send({ type: 'kill-node', node: 's2' });
  await app.navigate({ run: 'there' });
  expect(app.toasts.list).toEqual([]);
  await response(1);
  await app.toasts.undo();
  expect(commands()).toEqual(['kill-node s1', 'kill-node s2']);
  expect(app.toasts.list.map(({ text }) => text)).toEqual([expect.stringContaining('Nothing')]);
});

it('catching up after skipped frames keeps the current speed and play state', async () => {
  const app = await connect();
  const meta = { ...new ToyRun().meta(), run: 'here', playing: false, speed: 5 };
  const keyframe = { run: 'here', seq: 0, at_us: 0, digest: '', view: {} };
  socket.handlers!.reset({ ...keyframe, meta });
  socket.handlers!.joined(meta, true, undefined);
  app.timeline.requestPlayback({ playing: true, speed: 10 })({ playing: true, speed: 10 });
  socket.handlers!.reset({ ...keyframe, seq: 900, at_us: 9_000_000, gap: [1, 900] });
  expect([app.timeline.playing, app.timeline.speed]).toEqual([true, 10]);
});
