/**
 * Sockets to a server, which notice a connection that has gone silent.
 *
 * Engine.IO's heartbeat takes up to 45 s. A shorter one would drop busy pages and slow links, because it counts elapsed time and only
 * its own pings. Here any packet counts, and the server sends one every 3 s (app/server/streaming/transport.py).
 */
import { io, WebSocket, XHR, type ManagerOptions, type Socket, type SocketOptions } from 'socket.io-client';
import * as msgpackParser from 'socket.io-msgpack-parser';
import '../engine/msgpack';
import { rooted } from './root';

const [OPENING_S, SILENCE_S] = [4, 10];
/** The slowest link that is waited for, 100 kbit/s. */
const BYTES_PER_S_MIN = 12_500;

let hasOpened = false;
/** Polling cannot announce a large packet, so each silence doubles its limit. */
let pollingSilenceS = SILENCE_S;

/** Extend an Engine.IO transport so that it closes after a silence. */
const watched = (Transport: typeof WebSocket): typeof WebSocket =>
  class extends Transport {
    /** Counted in timer ticks, so that a blocked or suspended page loses at most one second. */
    #remainingS = this.name === 'websocket' && this.opts.tryAllTransports ? OPENING_S : Infinity;
    #timer = setInterval(() => --this.#remainingS <= 0 && this.#onSilence(), 1000);

    protected override onPacket(packet: Parameters<WebSocket['onPacket']>[0]): void {
      // A noop can announce the size of the next packet, which shows no progress until it is complete.
      const bytes = (packet.type === 'noop' && Number(packet.data)) || 0;
      this.#remainingS = (this.name === 'polling' ? pollingSilenceS : SILENCE_S) + bytes / BYTES_PER_S_MIN;
      super.onPacket(packet);
    }

    protected override onClose(details?: { description: string }): void {
      clearInterval(this.#timer);
      super.onClose(details);
    }

    #onSilence(): void {
      if (this.name === 'polling') pollingSilenceS *= 2;
      // After an error during the handshake, Engine.IO tries the next transport.
      this.onError('silence', undefined);
      this.close();
    }
  };

/** Create a socket. It falls back to long polling if a WebSocket is refused or hangs, unless one has worked before. */
export function createSocket(namespace: string, options: Partial<ManagerOptions & SocketOptions>): Socket {
  const socket = io(namespace, {
    path: rooted('/socket.io'),
    parser: msgpackParser,
    transports: [watched(WebSocket), watched(XHR as unknown as typeof WebSocket)],
    tryAllTransports: true,
    ...options,
  });
  // Polling opens even if the server rejects this page's origin, so wait for a packet.
  socket.io.on('packet', () => {
    hasOpened = true;
    if (socket.io.engine.transport.name === 'websocket') socket.io.opts.tryAllTransports = false;
  });
  // Engine.IO does this itself, but skips every second connection of a page, and a page in a class has two.
  globalThis.addEventListener?.('offline', () => {
    if (socket.connected && location.hostname !== 'localhost') socket.io.engine.transport.close();
  });
  return socket;
}

/** Return what a proxy does wrong, if the server answers requests although no socket has ever reached it. */
export async function findProxyProblem(): Promise<'host' | 'websockets' | undefined> {
  if (hasOpened) return undefined;
  const response = await fetch(rooted('/healthz')).catch(() => undefined);
  if (!response?.ok || hasOpened) return undefined;
  return document.body.dataset.hosts?.split(' ').includes(location.host) === false ? 'host' : 'websockets';
}
