/** The web worker's script. It starts Python, and passes messages between it and the page. */
import { decode, encode } from '@msgpack/msgpack';
import { JobWorker } from './job_worker';
import { DOWNLOADING, type FromEngine, type ToEngine } from './messages';
import { loadOfflinePage, loadRuntime, type EngineManifest, type PyodideInterface } from './runtime';
import { StoredFile, type Changes } from './storage';
import type { EngineStatus } from './types';

/** The first message. `site` is the absolute URL of the site's folder. */
export interface Start {
  role: 'engine' | 'jobs';
  manifest: EngineManifest;
  site: string;
}

interface PythonBytes {
  toJs(): Uint8Array;
  destroy(): void;
}
type Post = (kind: string, to: string, content: PythonBytes) => void;
interface PythonEngine {
  receive(message: unknown): void;
  finish_job(response: unknown): void;
  turn(): number;
}

const FOLDER = '/data';
const STATUS_STEP = 0.01;

const post = (message: FromEngine): void => postMessage(message);
let status = DOWNLOADING;

function report(change: Partial<EngineStatus>): void {
  const before = JSON.stringify(status);
  status = { ...status, ...change };
  if (JSON.stringify(status) !== before) post({ kind: 'status', status });
}

/** Return the last line of a Python traceback, or a JavaScript error's message. */
const summary = (error: unknown): string => String(error).trim().split('\n').at(-1) ?? '';

function fail(error: unknown): void {
  console.error(error);
  report({ phase: 'failed', problem: summary(error) });
  close();
}

/** Call `use` with a Python copy of `bytes`. Python can free the copy only once its proxy is destroyed. */
function withCopy<Result>(
  python: PyodideInterface,
  bytes: Uint8Array,
  use: (copy: unknown) => Result,
): Result {
  const copy = python.toPy(bytes);
  try {
    return use(copy);
  } finally {
    copy.destroy();
  }
}

/** Return a function that calls `turn` at once, and then whenever the seconds that it returns have passed. */
function loop(turn: () => number): () => void {
  // Unlike a chain of timers, a message is not delayed by 4 ms.
  const { port1, port2 } = new MessageChannel();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let woken = false;
  const wake = () => {
    clearTimeout(timer);
    if (!woken) port2.postMessage(null);
    woken = true;
  };
  port1.onmessage = () => {
    woken = false;
    try {
      const idleMs = 1000 * turn();
      if (idleMs > 0) timer = setTimeout(wake, Math.ceil(idleMs));
      else wake();
    } catch (error) {
      fail(error);
    }
  };
  return wake;
}

async function serve(start: Start): Promise<void> {
  const file = new StoredFile(`synod ${start.site}`, (storage) => report({ storage }));
  const loading = loadRuntime(start.manifest, start.site, (loaded, total) =>
    report({
      phase: loaded < total ? 'downloading' : 'starting',
      downloaded: Math.floor(loaded / total / STATUS_STEP) * STATUS_STEP,
    }),
  );
  const [python, stored] = await Promise.all([loading, file.load()]);
  const jobs = new JobWorker(
    () => {
      const worker = new Worker(new URL(start.manifest.worker, start.site), { type: 'module' });
      worker.postMessage({ ...start, role: 'jobs' });
      return worker;
    },
    (response) => {
      withCopy(python, response, (copy) => engine.finish_job(copy));
      wake();
    },
  );
  const fromPython: Post = (kind, to, bytes) => {
    const content = bytes.toJs();
    if (kind === 'event' || kind === 'reply') post({ kind, to, content });
    else if (kind === 'reply-when-saved') void file.saved.then(() => post({ kind: 'reply', to, content }));
    else if (kind === 'save') file.save(decode(content) as Changes);
    else if (kind === 'start-job') jobs.start(content);
    else jobs.kill();
  };
  const module = python.pyimport<{ DATABASE: string; Engine(folder: string, post: Post): PythonEngine }>(
    'app.browser.engine',
  );
  const open = (folder: string, database?: Uint8Array): PythonEngine => {
    python.FS.mkdirTree(folder);
    if (database) python.FS.writeFile(`${folder}/${module.DATABASE}`, database, { canOwn: true });
    return module.Engine(folder, fromPython);
  };
  let engine: PythonEngine;
  try {
    engine = open(FOLDER, stored);
  } catch (error) {
    if (stored === undefined) throw error;
    // The file may be from a newer site. Keep it for that one.
    file.stop('blocked');
    report({ problem: summary(error) });
    engine = open(`${FOLDER}/unsaved`);
  }
  const wake = loop(() => engine.turn());
  let offlinePage: Promise<unknown> | undefined;
  onmessage = async ({ data }: MessageEvent<ToEngine>) => {
    // Without these files, Python reports that this export is unavailable.
    if (data.kind === 'request' && data.target.includes('/exports'))
      await (offlinePage ??= loadOfflinePage(python, start.manifest, start.site).catch(
        () => (offlinePage = undefined),
      ));
    try {
      withCopy(python, encode(data, { ignoreUndefined: true }), (copy) => engine.receive(copy));
    } catch (error) {
      console.error(error);
      post({ kind: 'error', to: data.id ?? '', problem: summary(error) });
    }
    wake();
  };
  wake();
  report({ phase: 'ready' });
}

/** Answer each request with its response, or with a text if Python cannot run. */
function runJobs({ manifest, site }: Start): void {
  const loading = loadRuntime(manifest, site);
  onmessage = async ({ data }: MessageEvent<Uint8Array>) => {
    try {
      const python = await loading;
      const jobs = python.pyimport<{ respond(request: unknown): PythonBytes; destroy(): void }>(
        'app.browser.jobs',
      );
      const response = withCopy(python, data, (copy) => jobs.respond(copy));
      jobs.destroy();
      postMessage(response.toJs());
      response.destroy();
    } catch (error) {
      postMessage(summary(error));
    }
  };
}

onmessage = ({ data }: MessageEvent<Start>) =>
  data.role === 'jobs' ? runJobs(data) : void serve(data).catch(fail);
