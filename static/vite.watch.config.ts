/** `make watch`: Vite serves the page's modules, and forwards all other requests to a server that restarts on edits. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { join, relative, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { createLogger, mergeConfig, type Plugin, type UserConfig, type ViteDevServer } from 'vite';
import config from './vite.config.ts';

const ROOT = resolve(import.meta.dirname, '..');
const SERVER_FOLDERS = ['app', 'migrations', 'templates'];
const SERVER_FILE = new RegExp(`^(${SERVER_FOLDERS.join('|')})/.*\\.(py|ftl|yaml|jsonl?|txt|html)$`);
/** Saving several files, or switching branches, causes one restart. */
const DEBOUNCE_MS = 150;
const EXITED = 'The server exited. It starts again when you save a file.';
/** It includes Vite's client, which reloads it when the server is back. */
const EXITED_PAGE = `<!doctype html><script type="module" src="/static/@vite/client"></script><p>${EXITED}`;

async function freePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return port;
}

const PORT = await freePort();
const TARGET = `http://127.0.0.1:${PORT}`;

function startServer(vite: ViteDevServer, onReady: () => void): ChildProcess {
  // Edited code may no longer replay stored runs, so the user's own database is not the default.
  const defaults = { SYNOD_DATABASE_URL: `sqlite:///${ROOT}/.build/watch.sqlite`, SYNOD_SCALABILITY: '0' };
  const child = spawn('.venv/bin/python', ['-m', 'synod', '--host', '127.0.0.1', '--port', String(PORT)], {
    cwd: ROOT,
    env: { ...defaults, ...process.env, BEHIND_VITE: '1' },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  createInterface(child.stdout).on('line', (line) => {
    console.log(line.replace(TARGET, new URL(vite.resolvedUrls?.local[0] ?? TARGET).origin));
    if (/https?:\/\//.test(line)) onReady();
  });
  child.on('exit', (status) => {
    if (status && !child.killed) console.error(EXITED);
  });
  return child;
}

function pythonServer(): Plugin {
  let child: ChildProcess | undefined;
  let timer: NodeJS.Timeout | undefined;
  let restarted = Promise.resolve();
  let ready = Promise.resolve();
  const stop = async (): Promise<void> => {
    if (child?.kill()) await once(child, 'exit');
  };
  const restart = (vite: ViteDevServer): void => {
    ready = new Promise((done) => {
      restarted = restarted.then(stop).then(() => {
        child = startServer(vite, () => {
          done();
          vite.ws.send({ type: 'full-reload' });
        }).on('exit', () => done());
      });
    });
  };
  return {
    name: 'python-server',
    configureServer(vite) {
      // Hold requests during a restart, because an error page would not receive the reload message.
      vite.middlewares.use((request, response, next) => {
        void ready.then(() => {
          if (!child?.exitCode || request.url?.startsWith('/static/')) next();
          else response.writeHead(503, { 'Content-Type': 'text/html' }).end(EXITED_PAGE);
        });
      });
      vite.httpServer?.once('listening', () => restart(vite));
      vite.watcher.add(SERVER_FOLDERS.map((folder) => join(ROOT, folder))).on('all', (_event, file) => {
        if (!SERVER_FILE.test(relative(ROOT, file))) return;
        clearTimeout(timer);
        timer = setTimeout(restart, DEBOUNCE_MS, vite);
      });
    },
    // The page imports the message catalogues too. It reloads once, after the restart.
    hotUpdate: ({ file }) => (SERVER_FILE.test(relative(ROOT, file)) ? [] : undefined),
    async closeBundle() {
      clearTimeout(timer);
      await (restarted = restarted.then(stop));
    },
  };
}

const logger = createLogger('warn', { allowClearScreen: false });

export default mergeConfig(config, {
  base: '/static/',
  appType: 'custom',
  customLogger: {
    ...logger,
    // An open page keeps reconnecting while the server is down, and those errors would bury Python's traceback.
    error(message, options) {
      if (!/proxy (socket )?error/.test(message)) logger.error(message, options);
    },
  },
  plugins: [pythonServer()],
  server: {
    host: '127.0.0.1',
    port: Number(process.env.SYNOD_PORT || 5173),
    proxy: { '^/(?!static/)': { target: TARGET, ws: true } },
    warmup: { clientFiles: ['src/main.ts'] },
    watch: { ignored: ['**/__pycache__/**', join(ROOT, 'static/manual/**')] },
  },
} satisfies UserConfig);
