/** A slow connection: undo applies to the latest action and only in its run, and catching up keeps the speed. */
import { beforeEach, expect, it, vi } from 'vitest';
import { ToyRun } from '../history/testing';
import type { CommandResponse, Command, LiveHandlers } from '../wire/socket';
import { AppState } from './app.svelte';

const socket = vi.hoisted(() => ({ handlers: undefined as LiveHandlers | undefined, sent: [] as [command: Command, respond: (response: CommandResponse) => void, id: string][] }));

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
    command = (command: Command, id: string) => new Promise((respond) => socket.sent.push([command, respond as (respond: CommandResponse) => void, id]));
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

it('a command is not repeated until its entry has arrived, but work and a setting that is changed back are', async () => {
  const app = await connect();
  const [cut, task] = [{ type: 'partition', node: 's1' }, { type: 'submit-tasks', node: 'c1' }];
  const rate = (node: string) => ({ type: 'set-rate', node });
  for (const command of [task, cut, task, cut, rate('1'), rate('2'), rate('1')]) void app.send(command);
  expect(commands()).toEqual(['submit-tasks c1', 'partition s1', 'submit-tasks c1', 'set-rate 1', 'set-rate 2', 'set-rate 1']);
  await response(1);
  await vi.waitFor(() => expect(app.accepted?.seq).toBe(1));
  await app.send(cut);
  expect(socket.sent).toHaveLength(6);
  socket.handlers!.reset({ run: 'here', seq: 1, at_us: 0, digest: '', view: {} });
  await vi.waitFor(() => expect((void app.send(cut), socket.sent)).toHaveLength(7));
});

it('Retry keeps the ID of a command that may have been applied', async () => {
  const app = await connect();
  void app.send({ type: 'partition' });
  socket.sent[0]![1]({ ok: false, refused: { code: 'no-answer', fields: {} } });
  await vi.waitFor(() => expect((void app.toasts.list[0]!.retry!(), socket.sent)).toHaveLength(2));
  expect(socket.sent[1]![2]).toBe(socket.sent[0]![2]);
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
