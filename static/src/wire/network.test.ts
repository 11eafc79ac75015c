/** The real Socket.IO client, on a fake WebSocket and a fake clock. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createSocket } from './network';

const { opened } = vi.hoisted(() => {
  const opened: FakeWebSocket[] = [];
  class FakeWebSocket {
    onopen?: () => void;
    onmessage?: (event: { data: string }) => void;
    constructor() {
      opened.push(this);
    }
    send(): void {}
    close(): void {}
  }
  globalThis.WebSocket = FakeWebSocket as never;
  return { opened };
});
// Engine.IO reads the global once, so this file needs isolated modules.
vi.mock('./root', () => ({ rooted: (path: string) => path }));

const HANDSHAKE = `0${JSON.stringify({ sid: 'a', upgrades: [], pingInterval: 25_000, pingTimeout: 20_000 })}`;
const receive = (data: string) => opened.at(-1)!.onmessage!({ data });
const seconds = (count: number) => vi.advanceTimersByTimeAsync(1000 * count);

function connect(handshake = true) {
  const socket = createSocket('/live', { reconnection: false, forceNew: true });
  opened.at(-1)!.onopen!();
  if (handshake) receive(HANDSHAKE);
  return socket.io;
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(XMLHttpRequest.prototype, 'send').mockImplementation(() => undefined);
});
afterEach(() => vi.useRealTimers());

it('closes after 10 s without a packet', async () => {
  const { engine } = connect();
  for (let count = 0; count < 3; count++) {
    await seconds(9);
    receive('6');
  }
  await seconds(9);
  expect(engine.readyState).toBe('open');
  await seconds(1);
  expect(engine.readyState).toBe('closed');
});

it('does not count the time in which the page was blocked or suspended', async () => {
  const { engine } = connect();
  vi.setSystemTime(Date.now() + 30_000);
  await seconds(1);
  expect(engine.readyState).toBe('open');
});

it('waits for a large packet for as long as it takes at 100 kbit/s', async () => {
  const { engine } = connect();
  receive('6250000');
  await seconds(29);
  expect(engine.readyState).toBe('open');
  await seconds(1);
  expect(engine.readyState).toBe('closed');
});

it('polls if the handshake hangs, and tries a WebSocket again on the next connection', async () => {
  const manager = connect(false);
  await seconds(4);
  expect([manager.engine.transport.name, manager.engine.readyState]).toEqual(['polling', 'opening']);
  await seconds(20);
  expect(manager.open().engine.transport.name).toBe('websocket');
});

it('does not poll during an outage if a WebSocket has worked', async () => {
  const manager = connect();
  manager.emit('packet' as never, ...([{ nsp: '/other' }] as never));
  await seconds(10);
  manager.open();
  await seconds(19);
  expect([manager.engine.transport.name, manager.engine.readyState]).toEqual(['websocket', 'opening']);
});
