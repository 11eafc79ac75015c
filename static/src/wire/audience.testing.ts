/** A mock of `audience.ts`. Tests stub the responses and emit the server's events. */
import { vi } from 'vitest';
import type { SessionHandlers } from './audience';

export const ask = vi.fn();
export const send = vi.fn(async () => true);
export const server = { handlers: undefined as unknown as SessionHandlers };

export class SessionSocket {
  ask = ask;
  send = send;
  close(): void {}
  constructor(handlers: SessionHandlers) {
    server.handlers = handlers;
  }
}
