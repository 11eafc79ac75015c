import { encode } from '@msgpack/msgpack';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Frame, RunMeta } from '../history/types';
import { NO_ANSWER, WAIT_MAX_MS } from './outbox';

type Listener = (...args: unknown[]) => void;

/** A fake Socket.IO client that records requests and returns scripted responses. */
class FakeSocket {
  connected = false;
  requests: [event: string, body: Record<string, unknown>][] = [];
  sent: [event: string, body: unknown][] = [];
  answers: (() => Promise<unknown>)[] = [];
  connects = 0;
  #on = new Map<string, Listener>();

  on(event: string, listener: Listener): void {
    this.#on.set(event, listener);
  }
  fire(event: string, ...args: unknown[]): void {
    this.#on.get(event)?.(...args);
  }
  connect(): void {
    this.connects++;
  }
  disconnect(): void {
    this.connected = false;
    this.fire('disconnect');
  }
  emit(event: string, body: unknown): void {
    this.sent.push([event, body]);
  }
  timeout(): { emitWithAck: (event: string, body: Record<string, unknown>) => Promise<unknown> } {
    return {
      emitWithAck: (event, body) => {
        this.requests.push([event, body]);
        return (this.answers.shift() ?? (() => Promise.reject(new Error('timeout'))))();
      },
    };
  }
}

let socket: FakeSocket;
vi.mock('./network', () => ({ createSocket: () => socket }));
const { LiveSocket } = await import('./socket');
const { entriesOf } = await import('./frame_queue');

const META = { run: 'r1', scenario: 'classroom', seed: 42 } as RunMeta;
const frame = (over: Partial<Frame> = {}): Frame => ({
  run: 'r1', first_seq: 0, head_seq: 9, head_us: 1, speed: 1, playing: true, true_speed: 1, viewers: 1, entries: [], ...over,
});

function connect() {
  const calls: unknown[][] = [];
  const recordCall = (name: string) => (...args: unknown[]) => void calls.push([name, ...args]);
  const live = new LiveSocket({
    connection: recordCall('connection'), joined: recordCall('joined'), refused: recordCall('refused'), reset: recordCall('reset'), frame: recordCall('frame'),
    stopped: recordCall('stopped'), condition: recordCall('condition'), caption: recordCall('caption'), moved: recordCall('moved'), verdict: recordCall('verdict'),
    projector: recordCall('projector'), dismissed: recordCall('dismissed'), position: () => ({ after_seq: 41, digest: 'abc' }),
  });
  return { live, calls };
}

beforeEach(() => {
  socket = new FakeSocket();
  vi.useFakeTimers();
});
afterEach(() => vi.useRealTimers());

async function joined() {
  const connection = connect();
  socket.answers.push(async () => ({ ok: true, run: META, driver: true }));
  connection.live.open('r1');
  socket.connected = true;
  socket.fire('connect');
  await vi.advanceTimersByTimeAsync(0);
  return connection;
}

describe('the connection to a run', () => {
  it('joins from the position that the page already has', async () => {
    const { calls } = await joined();
    expect(socket.requests[0]).toEqual(['join', { run: 'r1', after_seq: 41, digest: 'abc', token: null }]);
    expect(calls.at(-1)).toEqual(['joined', META, true, undefined]);
  });

  it('acknowledges every 16th frame, and ignores frames of another run', async () => {
    const { calls } = await joined();
    for (let head = 1; head <= 32; head++) socket.fire('frame', frame({ head_seq: head }));
    socket.fire('frame', frame({ run: 'another' }));
    expect(socket.sent).toEqual([['ack', { run: 'r1', head_seq: 16 }], ['ack', { run: 'r1', head_seq: 32 }]]);
    expect(calls.filter(([name]) => name === 'frame')).toHaveLength(32);
  });

  it('retries a command with the same ID until it gets a response', async () => {
    const { live } = await joined();
    socket.answers.push(() => Promise.reject(new Error('timeout')), () => Promise.reject(new Error('timeout')), async () => ({ ok: true, seq: 7, at_us: 9 }));
    const response = await live.command({ type: 'kill-node', node: 's1' });
    const commands = socket.requests.filter(([event]) => event === 'command').map(([, body]) => body);
    expect(response).toEqual({ ok: true, seq: 7, at_us: 9 });
    expect(commands).toHaveLength(3);
    expect(new Set(commands.map((body) => body.id)).size).toBe(1);
  });

  it.each(['answer-overdue', 'run-not-ready'])('retries a command after a transient rejection (%s)', async (code) => {
    const { live } = await joined();
    socket.answers.push(async () => ({ ok: false, refused: { code, fields: {} } }), async () => ({ ok: true, seq: 7, at_us: 9 }));
    const response = live.command({ type: 'kill-node', node: 's1' });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(await response).toEqual({ ok: true, seq: 7, at_us: 9 });
  });

  it('retries a playback change, unless it is a step or has been superseded', async () => {
    const { live } = await joined();
    const requests = () => socket.requests.filter(([event]) => event === 'pace').length;
    const late = () => Promise.reject(new Error('timeout'));
    socket.answers.push(late, late, async () => ({ ok: true, run: META }));
    expect(await live.pace({ playing: false })).toMatchObject({ ok: true });
    expect(requests()).toBe(3);
    expect(await live.pace({ step: 'entry' })).toEqual(NO_ANSWER);
    expect(requests()).toBe(4);
    socket.answers.push(() => new Promise((_, reject) => setTimeout(() => reject(new Error('timeout')), 10)), async () => ({ ok: true, run: META }));
    const paused = live.pace({ playing: false });
    await live.pace({ playing: true });
    await vi.advanceTimersByTimeAsync(10);
    expect(await paused, 'nobody minds').toEqual({ ok: true });
    expect(requests()).toBe(6);
  });

  it('does not retry a speed that was changed again while the server was busy', async () => {
    const { live } = await joined();
    socket.answers.push(async () => ({ ok: false, refused: { code: 'server-busy', fields: {} } }), async () => ({ ok: true, run: META }));
    const first = live.pace({ speed: 10 });
    await vi.advanceTimersByTimeAsync(0);
    void live.pace({ speed: 20 });
    await vi.advanceTimersByTimeAsync(60_000);
    expect(await first).toEqual({ ok: true });
    expect(socket.requests.filter(([event]) => event === 'pace').map(([, payload]) => payload)).toMatchObject([{ speed: 10 }, { speed: 20 }]);
  });

  it('after a reconnect, repeats requests in their order, and in the run that they were meant for', async () => {
    const { live } = await joined();
    void live.command({ type: 'kill-node' }, 'first');
    void live.pace({ playing: false });
    socket.disconnect();
    await vi.advanceTimersByTimeAsync(0);
    void live.pace({ speed: 2 });
    void live.command({ type: 'restart-node' }, 'second');
    await vi.advanceTimersByTimeAsync(60_000);
    live.open('r2');
    const ok = async () => ({ ok: true, run: META });
    socket.requests = [];
    socket.answers.push(ok, async () => ({ ok: false, refused: { code: 'run-not-ready' } }), ok, ok, ok, ok);
    socket.fire('connect');
    await vi.advanceTimersByTimeAsync(10_000);
    const sent = socket.requests.map(([event, { run, id, playing, speed }]) => `${event} ${run} ${id ?? playing ?? speed ?? ''}`.trim());
    expect(sent).toEqual(['join r2', 'command r1 first', 'command r1 first', 'pace r1 false', 'pace r1 2', 'command r1 second']);
  });

  it('reports a command instead of sending it after a long outage', async () => {
    const { live } = await joined();
    socket.disconnect();
    const response = live.command({ type: 'kill-node' });
    await vi.advanceTimersByTimeAsync(WAIT_MAX_MS);
    expect(await response).toEqual(NO_ANSWER);
    socket.fire('connect');
    await vi.advanceTimersByTimeAsync(0);
    expect(socket.requests.map(([event]) => event)).not.toContain('command');
  });

  it('a late playback response from one run does not affect the next', async () => {
    const { live, calls } = await joined();
    let response = (_: object): void => undefined;
    socket.answers.push(() => new Promise((resolve) => (response = resolve)), async () => ({ ok: true, run: { ...META, run: 'r2' }, driver: true }));
    const paused = live.pace({ playing: false });
    live.open('r2');
    await vi.advanceTimersByTimeAsync(0);
    response({ ok: true, run: { ...META, playing: false, pace_changes: 5 } });
    await paused;
    socket.fire('frame', frame({ run: 'r2', playing: true, pace_changes: 1 }));
    expect(calls.at(-1)).toEqual(['frame', expect.objectContaining({ run: 'r2', playing: true })]);
  });

  it('eventually gives up with an error', async () => {
    const { live } = await joined();
    expect(await live.command({ type: 'kill-node', node: 's1' })).toEqual(NO_ANSWER);
  });

  it('reconnects with backoff and rejoins from its last position', async () => {
    const { calls } = await joined();
    const before = socket.connects;
    socket.disconnect();
    expect(calls.at(-1)).toEqual(['connection', 'lost', 1, 500]);
    await vi.advanceTimersByTimeAsync(500);
    expect(socket.connects).toBe(before + 1);
    socket.fire('connect_error', new Error('refused'));
    expect(calls.at(-1)).toEqual(['connection', 'lost', 2, 1000]);
    socket.answers.push(async () => ({ ok: true, run: META, driver: false }));
    socket.connected = true;
    socket.fire('connect');
    await vi.advanceTimersByTimeAsync(0);
    expect(calls.slice(-2)).toEqual([['connection', 'connected', 0, 0], ['joined', META, false, undefined]]);
  });

  it.each(['server-busy', 'database-silent'])('retries the join after a transient rejection (%s)', async (code) => {
    const { live, calls } = connect();
    socket.answers.push(async () => ({ ok: false, refused: { code, fields: {} } }), async () => ({ ok: true, run: META, driver: true }));
    live.open('r1');
    socket.fire('connect');
    await vi.advanceTimersByTimeAsync(0);
    expect(calls.at(-1)).toEqual(['connection', 'connecting', 1, 500]);
    await vi.advanceTimersByTimeAsync(500);
    socket.fire('connect');
    await vi.advanceTimersByTimeAsync(0);
    expect(calls.at(-1)).toEqual(['joined', META, true, undefined]);
  });

  it('reports a lost connection only when a second join gets no response', async () => {
    const { live, calls } = connect();
    live.open('r1');
    for (const state of ['connecting', 'lost']) {
      socket.fire('connect');
      await vi.advanceTimersByTimeAsync(500);
      expect(calls.at(-1)![1]).toBe(state);
    }
  });

  it('does not retry a rejected connection', async () => {
    const { live, calls } = connect();
    socket.answers.push(async () => ({ ok: false, refused: { code: 'token', fields: {} } }));
    live.open('r1');
    socket.fire('connect');
    await vi.advanceTimersByTimeAsync(20_000);
    expect(calls.at(-1)).toEqual(['refused', { code: 'token', fields: {} }]);
    expect(socket.connects).toBe(1);
  });
});

describe('entries', () => {
  const entry = [3, 100, null, ['node-killed', 's1', 100, 0], []];

  it.each([
    ['decoded', [entry]],
    ['each as its own bytes', [encode(entry)]],
    ['one after another', new Uint8Array([...encode(entry), ...encode(entry)])],
  ])('sent %s', (_name, sent) => expect([...entriesOf(sent)][0]).toEqual(entry));
});

it.each([
  [0, true],
  [1, false],
  [2, false],
])('after a paused frame of playback change %d, the response to change 1 says playing: %s', async (changes, playing) => {
  const { live } = await joined();
  socket.answers.push(async () => {
    socket.fire('frame', frame({ playing: false, pace_changes: changes }));
    return { ok: true, run: { ...META, playing: true, pace_changes: 1 } };
  });
  expect((await live.pace({ playing: true })).run?.playing).toBe(playing);
});
