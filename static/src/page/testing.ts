/** A page with a fake backend, whose responses a test can delay and reorder. Every run is five seconds of a toy cluster. */
import { encode } from '@msgpack/msgpack';
import { onTestFinished, vi } from 'vitest';
import type { LessonModel, LessonStep } from '../contract/rest.gen';
import type { Channel } from '../engine/types';
import { emptyKeyframe, ToyRun } from '../history/testing';
import type { Timeline } from '../history/timeline';
import type { RunMeta } from '../history/types';
import { pageUrl, setUrl } from '../wire/root';
import { serverBackend } from '../wire/server';
import { AppState } from './app.svelte';

const toy = new ToyRun().until(5_000_000);
export const seqAt = (us: number): number => toy.entries.findLastIndex(([, atUs]) => atUs <= us);

/** Step N is at N seconds. The second has a question, and the third an exercise. */
function stepOf(number: number): LessonStep {
  const look = {
    machine: [`s${number}`],
    slot: 0,
    pod: '',
    panel: '',
    view: '',
    groups: [],
    messages: ['accept'],
  };
  const question = {
    say: { en: 'Which?' },
    answers: [{ en: 'This' }, { en: 'That' }],
    right: 1,
    feedback: [],
  };
  const check = { goals: [], hint: {}, explanation: {}, actions: [], until_us: 3_500_000 };
  const texts = { say: { en: `**Step** ${number}` }, title: {}, watch: {}, exercise: {} };
  return {
    ...texts,
    look,
    at_us: number * 1e6,
    seq: seqAt(number * 1e6),
    question: number === 2 ? question : null,
    check: number === 3 ? check : null,
  };
}

function lessonOf(id: string): Partial<LessonModel> {
  const steps = (id === 'short' ? [1, 2] : [1, 2, 3, 4]).map(stepOf);
  return {
    id,
    steps,
    title: {},
    replaces: { former: [1, 3] },
    speed: 1,
    state: 'done',
    run: `recording-${id}`,
  };
}

/** A branch is named `PARENT~SEQ`. */
function metaOf(run: string): RunMeta {
  const playing = !run.startsWith('recording-') || run.includes('~');
  const parent = /(.*)~/.exec(run)?.[1];
  const origin = parent && `Branched from ${parent}`;
  return { ...toy.meta(), run, playing, state: playing ? 'live' : 'stored', parent, origin };
}

export class FakeServer {
  readonly app = new AppState();
  /** The paths and the socket events that the page has sent. */
  readonly requests: string[] = [];
  /** Awaited before each response. A rejection is a network error. */
  delay: (request: string) => Promise<unknown> | undefined = () => undefined;
  #listeners = new Map<string, (payload: never) => unknown>();
  /** As on a real server, a socket's events are handled in order. */
  #handled: Promise<unknown> = Promise.resolve();
  #frameMs = performance.now();

  constructor() {
    setUrl(pageUrl('/'));
    const channel: Channel = {
      connected: true,
      connect() {},
      disconnect() {},
      emit() {},
      on: (event, listener) => (
        this.#listeners.set(event, listener),
        event === 'connect' && this.emit(event)
      ),
      timeout: () => ({
        emitWithAck: (event, payload) =>
          (this.#handled = this.#handled.then(() => this.#handle(event, payload))),
      }),
    };
    const spies = [
      vi.spyOn(serverBackend, 'connect').mockReturnValue(channel),
      vi
        .spyOn(serverBackend, 'fetch')
        .mockImplementation((path, init) => this.#fetch(path.slice('/api/v1'.length), init)),
    ];
    onTestFinished(() => {
      this.app.close();
      for (const spy of spies) spy.mockRestore();
    });
  }

  /** Keep back the next response to a request that contains `text`. Return the function that releases it. */
  hold(text: string): () => Promise<void> {
    let release: (() => void) | undefined;
    this.delay = (request) =>
      !release && request.includes(text) ? new Promise<void>((resolve) => (release = resolve)) : undefined;
    return () => (release!(), this.frame());
  }

  /** Deliver the responses that are not kept back, and draw a frame. */
  async frame(): Promise<void> {
    await new Promise(setImmediate);
    this.app.update((this.#frameMs += 250));
    await new Promise(setImmediate);
  }

  emit(event: string, payload?: object): void {
    this.#listeners.get(event)!(payload as never);
  }

  async #handle(event: string, { run = '', playing }: { run?: string; playing?: boolean }): Promise<object> {
    this.requests.push(`${event} ${run}${playing === undefined ? '' : ` ${playing}`}`);
    await this.delay(`${event} ${run}`);
    if (event !== 'join') return { ok: true, seq: 0 };
    const meta = metaOf(run);
    // The keyframe is at the end, so every earlier moment has to be fetched.
    this.emit('reset', { ...emptyKeyframe(), run, meta, seq: meta.head_seq, at_us: meta.now_us });
    await this.delay(`acknowledgement ${run}`);
    return { ok: true, run: meta, driver: true };
  }

  async #fetch(path: string, init?: RequestInit): Promise<Response> {
    this.requests.push(path);
    await this.delay(path);
    const [, collection, id, resource] = path.split('?')[0]!.split('/');
    const query = new URLSearchParams(path.split('?')[1]);
    let body: unknown = {
      default: 'home',
      run: 'created',
      lessons: [],
      problems: [],
      landmarks: [],
      entries: [],
      notes: [],
      challenge: null,
      score: null,
    };
    if (id === 'gone') body = { error: { code: 'run-unknown', sentence: 'No such run.' } };
    else if (id && collection === 'lessons') body = lessonOf(id === 'former' ? 'one' : id);
    else if (id && !resource) body = metaOf(id);
    else if (resource === 'branch') body = { run: `${id}~${JSON.parse(String(init!.body)).at_seq}` };
    else if (resource === 'keyframe') body = emptyKeyframe();
    else if (query.has('to_seq'))
      body = toy.entries.slice(Number(query.get('from_seq')), Number(query.get('to_seq')) + 1);
    // A real `Response` reads its body in a later task, which the test could not order.
    return {
      ok: id !== 'gone',
      json: async () => body,
      arrayBuffer: async () => encode(body).slice().buffer,
    } as Response;
  }
}

/** Display a timeline that has no backend. */
export function showTimeline(app: AppState, timeline: Timeline): void {
  app.navigator.show({ timeline });
  app.update(0);
}

/** Give every element a size. happy-dom has no layout, and a drawing without a size is empty. */
export function stubSize(): void {
  for (const size of ['clientWidth', 'offsetWidth', 'clientHeight', 'offsetHeight'] as const)
    vi.spyOn(HTMLElement.prototype, size, 'get').mockReturnValue(size.endsWith('Width') ? 1200 : 500);
}
