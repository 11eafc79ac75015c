/** The backend of a page that a Synod server sent. */
import { io } from 'socket.io-client';
import * as msgpackParser from 'socket.io-msgpack-parser';
import type { Backend } from './backend';
import { noteOpening, onNetworkLoss, TRANSPORTS } from './network';
import { rooted } from './root';

export const serverBackend: Backend = {
  capabilities: { simulation: true, course: true, network: true },
  fetch: (path, init) => fetch(rooted(path), init),
  connect(auth) {
    const socket = io('/live', {
      path: rooted('/socket.io'),
      parser: msgpackParser,
      ...TRANSPORTS,
      reconnection: false,
      autoConnect: false,
      auth,
    });
    noteOpening(socket);
    onNetworkLoss(socket, () => socket.disconnect());
    return socket;
  },
};
