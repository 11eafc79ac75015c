/** The page's side of the engine: `fetch` and sockets that behave like those of a server. */
import { decode } from './msgpack';
import { DOWNLOADING, type FromEngine, type ToEngine } from './messages';
import type { EngineManifest } from './runtime';
import { SharedEngine } from './tabs';
import type { Channel, Engine, EngineStatus } from './types';

export type { EngineManifest };

interface Pending {
  message: ToEngine;
  sent: boolean;
  resolve(reply: unknown): void;
  reject(error: Error): void;
}

const WITHOUT_BODY = [204, 304];

/** Start the engine, or join the one that another tab runs. */
export const startEngine = (manifest: EngineManifest): Engine =>
  new EngineClient(manifest, new URL('.', location.href).href);

class EngineClient implements Engine {
  status = DOWNLOADING;
  /** The sockets that are connected, or will be once the engine is ready. */
  readonly sockets = new Set<EngineSocket>();
  #shared: SharedEngine;
  #listeners = new Set<(status: EngineStatus) => void>();
  #pending = new Map<string, Pending>();
  #count = 0;

  constructor(manifest: EngineManifest, site: string) {
    this.#shared = new SharedEngine(
      manifest,
      site,
      (message) => this.#receive(message),
      () => this.#setStatus(DOWNLOADING),
    );
    this.#shared.start();
    addEventListener('pagehide', () => this.sockets.forEach((socket) => socket.disconnect()));
  }

  async fetch(target: string, init: RequestInit = {}): Promise<Response> {
    // A Response encodes any kind of body, and names the boundary of a form.
    const encoded = new Response(init.body);
    const headers = Object.fromEntries([...encoded.headers, ...new Headers(init.headers)]);
    const body = new Uint8Array(await encoded.arrayBuffer());
    const reply = await this.call({
      kind: 'request',
      id: this.newId(),
      method: init.method ?? 'GET',
      target,
      headers,
      body,
    });
    const [status, fields, content] = reply as [number, [string, string][], Uint8Array<ArrayBuffer>];
    return new Response(WITHOUT_BODY.includes(status) ? null : content, { status, headers: fields });
  }

  connect(auth: { lang: string }): Channel {
    return new EngineSocket(this, auth);
  }

  subscribe(listener: (status: EngineStatus) => void): () => void {
    this.#listeners.add(listener);
    listener(this.status);
    return () => void this.#listeners.delete(listener);
  }

  newId(): string {
    return this.#shared.id + String(++this.#count);
  }

  send(message: ToEngine): void {
    this.#shared.send(message);
  }

  /** Send a message once the engine is ready, and return its reply. */
  call(message: ToEngine & { id: string }): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#pending.set(message.id, { message, sent: false, resolve, reject });
      this.#flush();
    });
  }

  #flush(): void {
    for (const [id, pending] of this.#pending) {
      const { phase, problem } = this.status;
      // An engine that has gone may have executed what was sent to it, so only reads are repeated.
      const isLost = phase !== 'ready' && pending.sent;
      const isRead = pending.message.kind === 'request' && pending.message.method === 'GET';
      if (phase === 'failed' || (isLost && !isRead)) this.#take(id)?.reject(new Error(problem));
      else if (phase === 'ready' && !pending.sent) this.send(pending.message);
      pending.sent = phase === 'ready';
    }
  }

  #take(id: string): Pending | undefined {
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    return pending;
  }

  #receive(message: FromEngine): void {
    if (message.kind === 'status') this.#setStatus(message.status);
    else if (message.kind === 'error') this.#take(message.to)?.reject(new Error(message.problem));
    else if (message.kind === 'reply') this.#take(message.to)?.resolve(decode(message.content));
    else for (const socket of this.sockets) if (socket.sid === message.to) socket.receive(message.content);
  }

  #setStatus(status: EngineStatus): void {
    if (JSON.stringify(status) === JSON.stringify(this.status)) return;
    this.status = status;
    for (const socket of [...this.sockets]) socket.update();
    this.#flush();
    for (const listener of this.#listeners) listener(status);
  }
}

class EngineSocket implements Channel {
  /** "" unless it is connected. */
  sid = '';
  #listeners = new Map<string, ((payload: never) => unknown)[]>();

  constructor(
    private client: EngineClient,
    private auth: object,
  ) {}

  get connected(): boolean {
    return this.sid !== '';
  }

  connect(): void {
    this.client.sockets.add(this);
    queueMicrotask(() => this.update());
  }

  disconnect(): void {
    this.emit('disconnect');
    this.client.sockets.delete(this);
    this.update();
  }

  /** Connect or disconnect, as the engine's state requires. */
  update(): void {
    const connects = this.client.sockets.has(this) && this.client.status.phase === 'ready';
    if (connects === this.connected) return;
    this.sid = connects ? this.client.newId() : '';
    this.emit('connect', this.auth);
    this.#dispatch(connects ? 'connect' : 'disconnect');
  }

  on(event: string, listener: (payload: never) => unknown): void {
    this.#listeners.set(event, [...(this.#listeners.get(event) ?? []), listener]);
  }

  emit(event: string, data?: object): void {
    // Svelte's state proxies cannot be cloned for another thread.
    if (this.connected) this.client.send({ kind: 'event', sid: this.sid, event, data: plain(data) });
  }

  /** No packet is lost on the way to a worker, so a connected socket waits for as long as the engine is busy. */
  timeout(ms: number): ReturnType<Channel['timeout']> {
    return {
      emitWithAck: async (event, data) => {
        if (!this.connected) await this.#connection(ms);
        return this.client.call({
          kind: 'event',
          id: this.client.newId(),
          sid: this.sid,
          event,
          data: plain(data),
        });
      },
    };
  }

  receive(packet: Uint8Array): void {
    const [event, data] = decode(packet) as [string, unknown];
    if (event === 'disconnect') this.disconnect();
    else this.#dispatch(event, data);
  }

  /** Wait for the connection. The timeout does not apply while the engine starts. */
  #connection(ms: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = setInterval(() => {
        if (['downloading', 'starting'].includes(this.client.status.phase)) return;
        clearInterval(timer);
        reject(new Error(this.client.status.problem));
      }, ms);
      const onConnect = () => {
        clearInterval(timer);
        this.#listeners.set(
          'connect',
          this.#listeners.get('connect')!.filter((other) => other !== onConnect),
        );
        resolve();
      };
      this.on('connect', onConnect);
    });
  }

  #dispatch(event: string, data?: unknown): void {
    for (const listener of this.#listeners.get(event) ?? []) listener(data as never);
  }
}

const plain = (data: object | undefined): object | undefined =>
  data && (JSON.parse(JSON.stringify(data)) as object);
