import { track } from '../activity';
import type { Channel } from '../engine/types';
import type { Condition, Fields, Frame, Keyframe, RunMeta } from '../history/types';
import { backend } from './backend';
import { FrameQueue } from './frame_queue';
import { isTransient } from './transient';
import { newId, token } from './session';
import { Outbox, RESPONSE_TIMEOUT_MS } from './outbox';

/** The connection state. `none` means that the run is a recording that cannot be continued. */
export type Connection = 'connecting' | 'connected' | 'lost' | 'refused' | 'none';
export type Command = Readonly<{ type: string } & Record<string, unknown>>;
export interface Refusal {
  code: string;
  fields: Fields;
  sentence?: string;
}
export type CommandResponse =
  | { ok: true; seq: number; at_us: number; status?: 'ok' | 'pending' | 'submitted'; warnings?: string[] }
  | { ok: false; refused: Refusal };
export type Pace = { playing?: boolean; speed?: number; step?: 'entry' | 'message' | 'landmark' | number };
export type Reset = Keyframe & {
  run: string;
  meta?: RunMeta;
  gap?: [number, number] | null;
  head_seq?: number;
};
/** A presenter's caption, shown to all viewers of a run. Empty text clears it. */
export interface CaptionMessage {
  title: string;
  text: string;
}
/** The run that the presenter moved to. `late` means that this happened before the dashboard joined. */
export interface Moved {
  to: string;
  title: string;
  late: boolean;
  /** The run was reset. */
  reset?: boolean;
  demo?: DemoPlace;
}
/** The one-based step of a demo that a presenter shows, plays towards, or has left on a detour. */
export interface DemoPlace {
  id: string;
  step: number;
  moving: boolean;
  detour: boolean;
}
/** The viewer's role, and whose run it has joined. Without a class, `whose` is "default" for the run that `/` shows, else "anyone". */
export interface Access {
  role: 'drive' | 'watch' | 'student';
  /** The viewer's ID if they are a student. */
  student: string;
  in_class: boolean;
  whose: 'default' | 'anyone' | 'lecturer' | 'own' | 'student';
  /** "" unless the run belongs to a student of the current class. */
  owner_name: string;
  /** The sandbox on the projector, or "". */
  projected: string;
}
/** The class now watches the run `after` instead of `before`. */
export interface ProjectorChange {
  before: string;
  after: string;
  projected: string;
  /** This viewer may no longer read `before`, which need not have been on the class's screen. */
  expelled?: boolean;
}
type PaceResponse = { ok: boolean; run?: RunMeta; refused?: Refusal };
interface JoinResponse {
  ok: boolean;
  run?: RunMeta;
  driver?: boolean;
  access?: Access;
  refused?: Refusal;
  error?: Refusal;
}

export interface LiveHandlers {
  connection(state: Connection, attempt: number, nextTryMs: number): void;
  joined(meta: RunMeta, driver: boolean, access?: Access): void;
  refused(refused: Refusal): void;
  reset(reset: Reset): void;
  frame(frame: Frame): void;
  stopped(run: string, error: unknown): void;
  condition(condition: Condition): void;
  caption(caption: CaptionMessage): void;
  moved(moved: Moved): void;
  projector(change: ProjectorChange): void;
  /** Called when the lecturer has started a new class, which ends this student's access. */
  dismissed(): void;
  /** Called when a checker reaches a verdict. */
  verdict(): void;
  /** Return the client's log position, so that the server does not resend entries. */
  position(): { after_seq: number | null; digest: string | null };
}

const ACK_INTERVAL = 16;
const JOIN_TIMEOUT_MS = 4000;
const TIMEOUT_DOUBLINGS_MAX = 3;
const RETRY_MAX_MS = 8000;

/** The socket to a live run: it receives frames and sends commands. After a reconnect, it rejoins from its last position. */
export class LiveSocket {
  #socket: Channel;
  #run: string | null = null;
  #frames = 0;
  #attempt = 0;
  /** The page itself is disconnecting, to repeat a join. */
  #isRejoining = false;
  /** The request that last set each playback field. */
  #latest = new Map<string, Pace>();
  #outbox = new Outbox();
  #retry: ReturnType<typeof setTimeout> | undefined;

  /** Frames waiting to be decoded. Call `decode` between animation frames. */
  readonly queue = new FrameQueue((frame, complete) => this.#onFrame(frame, complete));

  constructor(private handlers: LiveHandlers) {
    this.#socket = backend().connect({ token: token(), lang: document.documentElement.lang });
    this.#socket.on('connect', () => (void this.#join(), this.#outbox.setOpen(true)));
    this.#socket.on('disconnect', () => (this.#outbox.setOpen(false), this.#scheduleReconnect()));
    this.#socket.on('connect_error', () => this.#scheduleReconnect());
    this.#socket.on(
      'reset',
      (reset: Reset) => this.#isCurrentRun(reset.run) && (this.#decodeAll(), handlers.reset(reset)),
    );
    this.#socket.on('frame', (frame: Frame) => this.#isCurrentRun(frame.run) && this.#enqueue(frame));
    this.#socket.on(
      'verdict',
      (message: { run: string }) => this.#isCurrentRun(message.run) && handlers.verdict(),
    );
    this.#socket.on(
      'caption',
      (message: CaptionMessage & { run: string }) =>
        this.#isCurrentRun(message.run) && handlers.caption(message),
    );
    this.#socket.on(
      'moved',
      (message: Moved & { run: string }) => this.#isCurrentRun(message.run) && handlers.moved(message),
    );
    this.#socket.on('projector', (change: ProjectorChange) => handlers.projector(change));
    this.#socket.on('dismissed', () => handlers.dismissed());
    this.#socket.on(
      'condition',
      (message: Condition & { run: string }) =>
        this.#isCurrentRun(message.run) && handlers.condition(message),
    );
    this.#socket.on(
      'stopped',
      (message: { run: string; error: unknown }) =>
        this.#isCurrentRun(message.run) && handlers.stopped(message.run, message.error),
    );
  }

  open(run: string): void {
    this.#run = run;
    this.#frames = 0;
    this.queue.clear();
    if (this.#socket.connected) void this.#join();
    else this.reconnectNow();
  }

  /** Leave the current run. */
  leave(): void {
    this.#run = null;
    this.queue.clear();
    if (this.#socket.connected) this.#socket.emit('leave');
  }

  close(): void {
    this.#run = null;
    clearTimeout(this.#retry);
    this.#outbox.abandon();
    this.#socket.disconnect();
  }

  reconnectNow(): void {
    clearTimeout(this.#retry);
    if (this.#attempt === 0) this.handlers.connection('connecting', 0, 0);
    this.#socket.connect();
  }

  /** Send a command to the current run. Every repetition has that run and the same ID, so it takes effect only once. */
  command(command: Command, id = newId()): Promise<CommandResponse> {
    const request = { run: this.#run, id, command };
    return this.#outbox.send(() => this.#request<CommandResponse>('command', request));
  }

  /** Change playback. Repeated like a command, unless it is a step (not idempotent) or has been superseded. */
  async pace(pace: Pace): Promise<PaceResponse> {
    const [fields, request] = [Object.keys(pace), { run: this.#run, ...pace }];
    for (const field of fields) this.#latest.set(field, pace);
    const isWanted = () =>
      fields.some((field) => this.#latest.get(field) === pace) || !this.#isCurrentRun(request.run ?? '');
    let isSent = false;
    const response: PaceResponse = await this.#outbox.send(
      () => ((isSent = true), this.#request<PaceResponse>('pace', request)),
      () => (pace.step === undefined ? isWanted() : !isSent),
    );
    if (response.refused !== undefined && isTransient(response.refused) && !isWanted()) return { ok: true };
    // Ignore the response if the dashboard has switched to another run.
    if (response.run !== undefined && this.#isCurrentRun(response.run.run))
      return { ...response, run: this.queue.acknowledge(response.run) };
    return response;
  }

  /** Limit the speed for a few seconds, or end the limit with 0. It is not retried, because the next request replaces it. */
  slowMotion(speed: number): void {
    if (this.#socket.connected) this.#socket.emit('slow_motion', { run: this.#run, speed });
  }

  /** Notify the viewers of `run` that the presenter has moved to another run. */
  move(run: string, to: string, title: string, demo?: DemoPlace): void {
    if (this.#socket.connected) this.#socket.emit('move', { run, to, title, demo });
  }

  #request<T>(event: string, payload: object): Promise<T> {
    return track('request', this.#socket.timeout(RESPONSE_TIMEOUT_MS).emitWithAck(event, payload) as Promise<T>);
  }

  #isCurrentRun(run: string): boolean {
    return run === this.#run;
  }

  async #join(): Promise<void> {
    const run = this.#run;
    if (run === null) return;
    this.#decodeAll();
    try {
      const request = { run, ...this.handlers.position(), token: token() };
      // Lengthen the timeout on each attempt: restarting the join does not help a slow client or server.
      const timeoutMs = JOIN_TIMEOUT_MS * 2 ** Math.min(TIMEOUT_DOUBLINGS_MAX, this.#attempt);
      const response = (await this.#socket.timeout(timeoutMs).emitWithAck('join', request)) as JoinResponse;
      if (run !== this.#run) return;
      if (response.ok && response.run !== undefined) {
        this.#attempt = 0;
        // A restarted server resets its count of playback changes.
        this.queue.applyResponse(response.run);
        this.handlers.connection('connected', 0, 0);
        this.handlers.joined(response.run, response.driver ?? false, response.access);
        return;
      }
      const refused = response.refused ?? response.error ?? { code: 'join', fields: {} };
      if (isTransient(refused)) throw new Error(refused.code);
      this.handlers.connection('refused', 0, 0);
      this.handlers.refused(refused);
    } catch {
      this.#isRejoining = true;
      if (run === this.#run) this.#socket.disconnect();
      this.#isRejoining = false;
    }
  }

  #scheduleReconnect(): void {
    if (this.#run === null) return;
    clearTimeout(this.#retry);
    this.#attempt++;
    const waitMs = Math.min(RETRY_MAX_MS, 500 * 2 ** (this.#attempt - 1));
    // One slow join, as while a lesson is prepared, is not a lost connection.
    this.handlers.connection(
      this.#isRejoining && this.#attempt === 1 ? 'connecting' : 'lost',
      this.#attempt,
      waitMs,
    );
    this.#retry = setTimeout(() => this.#socket.connect(), waitMs);
  }

  #enqueue(frame: Frame): void {
    this.queue.push(frame);
    // A hidden tab gets no animation frames, so decode now.
    if (globalThis.document?.hidden) this.#decodeAll();
  }

  /** Decode all queued frames, so that they are applied before the next event. */
  #decodeAll(): void {
    this.queue.decode(() => false);
  }

  /** Acknowledge frames once they are decoded, so that the server throttles a lagging client. */
  #onFrame(frame: Frame, complete: boolean): void {
    this.handlers.frame(frame);
    if (complete && ++this.#frames % ACK_INTERVAL === 0)
      this.#socket.emit('ack', { run: frame.run, head_seq: frame.head_seq });
  }
}
