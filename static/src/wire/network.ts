import type { Socket } from 'socket.io-client';
import { rooted } from './root';

/**
 * Call `reconnect` if the device goes offline while a socket is connected. Engine.IO does this itself, but skips every second
 * connection of a page, and a page in a class has two.
 */
export function onNetworkLoss(socket: Socket, reconnect: () => void): void {
  globalThis.addEventListener?.('offline', () => {
    if (socket.connected && location.hostname !== 'localhost') reconnect();
  });
}

let hasOpened = false;

/** Socket options that fall back to long polling if a proxy does not forward WebSockets. */
export const TRANSPORTS = { transports: ['websocket', 'polling'], tryAllTransports: true };

/** Remember that a socket has reached the server, so that a later failure is not blamed on a proxy. */
export function noteOpening(socket: Socket): void {
  // Polling opens even if the server rejects this page's origin, so wait for a packet.
  socket.io.on('packet', () => {
    hasOpened = true;
    if (socket.io.engine.transport.name === 'websocket') socket.io.opts.tryAllTransports = false;
  });
}

/** Return what a proxy does wrong, if the server answers requests although no socket has ever reached it. */
export async function findProxyProblem(): Promise<'host' | 'websockets' | undefined> {
  if (hasOpened) return undefined;
  const response = await fetch(rooted('/healthz')).catch(() => undefined);
  if (!response?.ok || hasOpened) return undefined;
  return document.body.dataset.hosts?.split(' ').includes(location.host) === false ? 'host' : 'websockets';
}
