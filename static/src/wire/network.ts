import type { Socket } from 'socket.io-client';

/**
 * Call `reconnect` if the device goes offline while a socket is connected. Engine.IO does this itself, but skips every second
 * connection of a page, and a page in a class has two.
 */
export function onNetworkLoss(socket: Socket, reconnect: () => void): void {
  globalThis.addEventListener?.('offline', () => {
    if (socket.connected && location.hostname !== 'localhost') reconnect();
  });
}
