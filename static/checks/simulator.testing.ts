/** A page whose commands go to the Python simulator. See tests/support/stage_actions.py. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { render } from '@testing-library/svelte';
import type { Component } from 'svelte';
import { beforeAll, expect, vi } from 'vitest';
import type { FollowedModel } from '../src/contract/rest.gen';
import { ToyRun } from '../src/history/testing';
import { Timeline } from '../src/history/timeline';
import type { WireEntry } from '../src/history/types';
import { useProtocolTerms } from '../src/i18n';
import type { Episode } from '../src/model/report';
import type { Summary } from '../src/model/report/summary';
import { startSharedMetrics } from '../src/model/shared.svelte';
import { protocolOf } from '../src/model/state';
import { appContext, AppState } from '../src/page/app.svelte';
import { settle } from '../src/page/component.testing';
import { showTimeline, stubSize } from '../src/page/testing';
import type { VerdictRow } from '../src/stage/tiles/scene';
import { noServer } from '../src/wire/offline';
import { serverBackend } from '../src/wire/server';
import type { Command } from '../src/wire/socket';

interface Response {
  entries: WireEntry[];
  head_us: number;
  rejected: string[];
  verdicts: VerdictRow[];
  result: unknown;
  stories: FollowedModel[];
  summary: Omit<Summary, 'episodes'> & { episodes: (Episode & { text: string })[] };
}

let request: (body: object) => Promise<Response>;

/** Start a module of tests/support for the tests of this file. Return a function that exchanges a line of JSON with it. */
export function usePython<T>(module: string): (body: object) => Promise<T> {
  let exchange: (body: object) => Promise<T>;
  beforeAll(() => {
    const program = process.platform === 'win32' ? '.venv/Scripts/python.exe' : '.venv/bin/python';
    const python = spawn(program, ['-m', `tests.support.${module}`], {
      cwd: join(import.meta.dirname, '../..'),
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    const responses = createInterface(python.stdout)[Symbol.asyncIterator]();
    exchange = async (body) => {
      python.stdin.write(`${JSON.stringify(body)}\n`);
      return JSON.parse(String((await responses.next()).value)) as T;
    };
    return () => {
      python.stdin.end();
      useProtocolTerms('');
    };
  });
  return (body) => exchange(body);
}

/** Start a simulator for the tests of this file. It holds one run at a time. */
export function useSimulator(): void {
  const exchange = usePython<Response>('stage_actions');
  request = (body) => exchange({ seconds: 0, ...body });
}

export class SimulatedRun {
  readonly timeline = new Timeline();
  readonly app = new AppState();
  /** The commands that have been sent but not applied. */
  readonly commands: Command[] = [];
  verdicts: VerdictRow[] = [];
  allowsViolations = false;
  /** The time between two moments at which the statement checker reads the page. */
  intervalUs = 1_700_000;
  readonly #toy = new ToyRun();
  #realMs = 0;

  async open(scenario: string, seed = 42, settings = {}): Promise<this> {
    this.timeline.reset({ seq: -1, at_us: 0, digest: '', view: {} }, this.#toy.meta(), 0);
    showTimeline(this.app, this.timeline);
    // Spies would keep every run of a file in memory.
    Object.defineProperty(this.app, 'canAct', { value: true });
    this.app.send = (command) => (this.send(command), new Promise(() => {}));
    await this.wait(12, { scenario, seed, settings });
    useProtocolTerms(protocolOf(this.timeline.state));
    return this;
  }

  send(command: Command): void {
    this.commands.push(command);
  }

  /** Apply the commands and let virtual time pass. Return the rejections. */
  async wait(seconds: number, start = {}): Promise<string[]> {
    const { rejected, verdicts, ...frame } = await request({
      ...start,
      commands: this.commands.splice(0),
      seconds,
    });
    this.verdicts = verdicts;
    if (!this.allowsViolations) expect(verdicts.filter(({ verdict }) => verdict === 'invalid')).toEqual([]);
    this.timeline.receive({ ...this.#toy.frame(0, { playing: false }), ...frame }, this.#realMs);
    this.timeline.advance((this.#realMs += 100_000));
    return rejected;
  }

  /** Apply each command to its own copy of the run, with strict validation. Return the rejections and failures. */
  async dryRun(commands: readonly Command[]): Promise<string[]> {
    return (await request({ dry_run: commands })).rejected;
  }

  /** Call a function in tests/support, named "module.function", with the run and these keyword arguments. */
  async call<T>(name: string, keywords: object = {}): Promise<T> {
    return (await request({ call: name, keywords })).result as T;
  }

  async summary(): Promise<Response['summary']> {
    return (await request({ summary: true })).summary;
  }

  /** Return the steps of a subject, or else of every action that can be followed. */
  async stories(subject = {}): Promise<FollowedModel[]> {
    return (await request({ follow: subject })).stories;
  }

  /** Render a component for the run's driver. Of its requests, only those to follow a subject are answered. */
  async mount(component: Component<never>, props: object = {}): Promise<void> {
    const { app, timeline } = this;
    stubSize();
    vi.spyOn(serverBackend, 'fetch').mockImplementation(async (path) => {
      const query = path.split('/follow?')[1];
      if (query === undefined) return noServer();
      const subject = [...new URLSearchParams(query)].map(([name, value]) => [name, Number(value) || value]);
      return Response.json((await this.stories(Object.fromEntries(subject)))[0]);
    });
    Object.assign(app.session, { driver: true, historyLoaded: true });
    app.link.state = 'connected';
    app.send = async (command) => (this.send(command), { ok: true, seq: timeline.headSeq + 1, at_us: 0 });
    startSharedMetrics(app);
    render(component as Component<object>, { context: appContext(app), props });
    await this.draw();
  }

  /** Apply the commands, let virtual time pass, and load and update the components. */
  async draw(seconds = 0): Promise<void> {
    if (seconds > 0 || this.commands.length > 0) expect(await this.wait(seconds)).toEqual([]);
    await settle();
    await vi.dynamicImportSettled();
    this.app.refresh();
    await settle();
  }
}
