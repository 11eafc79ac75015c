/** Plays seeded actions from the stage's own menus on the simulator, and compares what Explore says with a simple reading of the log. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { expectSteps } from '../follow/steps.testing';
import { landmarkOf } from '../history/entry';
import { reportOf } from '../model/report';
import { reportFromSummary } from '../model/report/summary';
import { episodeText } from '../model/report/text';
import { ratesOf } from '../model/rates';
import { reachedLeader } from '../model/replica_facts';
import { servicesOf } from '../model/services';
import { nodesOf } from '../model/state';
import { submitterOf } from '../model/submissions';
import { SlidingWindow, windowStats } from '../model/window';
import { linkMenu, nodeMenu } from '../panels/actions/menus';
import { clientOf } from '../panels/cluster/client';
import { logGrid } from '../panels/cluster/log_grid';
import { lossOf, progressOf } from '../panels/cluster/log_summary';
import { replicasOf } from '../panels/cluster/replicas';
import { queueOf } from '../panels/cluster/task_queue';
import { quickActions } from '../panels/overview/actions';
import { statusOf } from '../panels/overview/status';
import { spansOf } from '../panels/playback/scene';
import { tiles } from '../panels/properties/scene';
import type { Command } from '../wire/socket';
import { LogReading } from './log_reading.testing';
import { SimulatedRun, useSimulator } from './simulator.testing';
import { ONE_TASK, rollOut, startDeployment, startService } from '../panels/tasks/commands';
import { workloadFacts } from '../panels/tasks/workload_facts';

const SEEDS = Number(process.env.STAGE_SEEDS ?? 3);
const PROTOCOLS = ['multipaxos', 'raft'];
const TIMEOUT_US = 10_000_000;

useSimulator();

class Stage extends SimulatedRun {
  readonly #window = new SlidingWindow(60_000_000, 30_000);

  buttons() {
    return quickActions(this.timeline.state).flatMap(({ label, command }) =>
      command ? { label, run: () => this.send(command) } : [],
    );
  }

  /** Return the actions in the menu of a machine or a link, without those under "More". */
  menu(node: string, peer = node) {
    const items =
      peer === node ? nodeMenu(this.app, node, () => {}) : linkMenu(this.app, node, peer, () => {});
    return items.filter(
      ({ label, secondary, disabled }) => !secondary && !disabled && !/Details|Follow/i.test(label),
    );
  }

  rowOf(label: string, node: string): number {
    return nodeMenu(this.app, node, () => {}).findIndex((item) => item.label === label);
  }

  /** Click a button, or an item in a machine's menu, and then take ten seconds. */
  async click(label: string, node?: string): Promise<void> {
    (node === undefined ? this.buttons() : this.menu(node))
      .find((item) => item.label.startsWith(label))!
      .run();
    expect(await this.wait(10)).toEqual([]);
  }

  write(client: string, value: string, via = reachedLeader(this.timeline.state, client)): void {
    this.send({ type: 'put-key', client, key: 'x', value, via });
  }

  /** Return the texts of the page at the cursor. */
  get says() {
    const { timeline } = this;
    const { state, nowUs, cursorSeq, landmarks } = timeline;
    const stats = windowStats(
      this.#window.read(timeline).entries,
      Math.max(0, nowUs - 60_000_000),
      nowUs,
      30,
    );
    const shown = tiles({
      state,
      nowUs,
      stats,
      costs: this.#window.costs(),
      verdicts: [],
      report: reportOf(state),
      rates: ratesOf(stats, false),
    });
    const { headline, detail, problems } = statusOf(state, reportOf(state), nowUs);
    const recent = timeline.between(nowUs - 15_000_000, nowUs).filter(([seq]) => seq <= cursorSeq);
    const grid = logGrid(state, { columns: 8 });
    return {
      status: headline + detail,
      problems: problems.map(({ title, note, cause }) => `${title} ${note} ${cause?.code}`).join('\n'),
      tile: Object.fromEntries(
        shown.map(({ code, value, unit, line }) => [code, `${value} ${unit}; ${line}`]),
      ),
      client: (node: string) => clientOf(state, node, recent, nowUs, (seq) => timeline.entry(seq)),
      leaders: replicasOf(state).flatMap((replica) => (replica.state === 'leader' ? replica.node : [])),
      caption: progressOf(state, grid)?.text ?? '',
      loss: lossOf(state, grid),
      queue: queueOf(
        state,
        landmarks.filter(({ seq }) => seq <= cursorSeq),
      ).reason,
    };
  }
}

async function playSeededActions(stage: Stage, seed: number): Promise<void> {
  const draws = fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 500 });
  const pick = <T>(items: readonly T[]): T => items[draws.pop()! % items.length]!;
  const replicas = nodesOf(stage.timeline.state, 'storage');
  for (let step = 0; step < 25; step++) {
    const client = pick(['w1', 'w2']);
    const button = () => (pick(stage.buttons()) as { run(): void } | undefined)?.run();
    pick<() => unknown>([
      button,
      button,
      () => stage.buttons().at(-1)?.run(),
      () => pick(stage.menu(pick([...replicas, 'api1', 'c1']))).run(),
      () => pick(stage.menu(pick(replicas), pick(replicas))).run(),
      () => stage.write(client, `v${step}`),
      () => stage.write(client, `v${step}`, pick(['', ...replicas])),
      () =>
        stage.send(
          pick<Command>([
            { type: 'get-key', client, key: 'x' },
            { type: 'set-rate', per_1000_s: pick([0, 300]) },
            { ...ONE_TASK, ...submitterOf(stage.timeline.state) },
          ]),
        ),
    ])();
    await stage.wait(pick([0.3, 1, 3, 10]));
  }
}

function expectStatus({ status, problems, tile, leaders }: Stage['says'], log: LogReading): void {
  const { leader, hasQuorum } = log;
  expect(leaders).toEqual(leader === undefined ? [] : [leader]);
  expect([
    status.startsWith('Down'),
    tile.availability!.startsWith('Down'),
    tile['fault-tolerance']!.startsWith('No quorum'),
  ]).toEqual(Array(3).fill(!hasQuorum));
  expect([status.startsWith('No leader'), tile.availability!.startsWith('No leader')]).toEqual(
    Array(2).fill(hasQuorum && leader === undefined),
  );
  const uptime = Number(/([\d.]+) % uptime/.exec(tile.availability!)?.[1] ?? 0);
  expect(uptime).toBeLessThanOrEqual((100 * log.ledUs) / log.elapsedUs + 0.1);
  expect(tile.consistency).toMatch(/^0 violations/);
  if (leader === undefined) return;
  if (!log.hasCuts)
    expect(tile['fault-tolerance']).toMatch(new RegExp(`(^|; )${log.spare(leader)} more replica`));
  if (status.startsWith('No request answered')) return expect(log.unanswered).toBeGreaterThan(0);
  const isReached = ['w1', 'w2', 'api1'].some(
    (node) => !log.stopped.has(node) && log.connected(node, leader),
  );
  const clients = ['w1', 'w2'].filter((node) => !log.stopped.has(node));
  const served = clients.filter((node) => log.connected(node, leader)).length;
  const whenReached = log.stopped.has('api1')
    ? '^Kubernetes has stopped'
    : served < clients.length
      ? `^${served} of ${clients.length} client`
      : '^(Up|Degraded)';
  expect(tile.availability).toMatch(new RegExp(isReached ? whenReached : '^Unreachable'));
  if (!isReached) return;
  expect(problems.includes('nothing is submitted')).toBe(log.stopped.has('api1'));
  const claims = [...log.claims.keys()].filter((node) => !log.stopped.has(node));
  expect(status).not.toMatch(problems ? /\. / : /; /);
  expect(claims.length > 1 ? problems : status).toMatch(
    claims.length > 1
      ? `only ${leader} can commit`
      : new RegExp(
          `${leader} is the leader|; .*(c\\d|running pods|Kubernetes)|reach the leader ${leader}|^Degraded|^(A task|Job|Deployment|The uncommitted)|got no result`,
        ),
  );
}

function expectClient(
  { node, state, text, problem }: ReturnType<Stage['says']['client']>,
  log: LogReading,
): void {
  const last = log.ended.get(node);
  const isWaiting = [...log.open.values()].some(({ client }) => client === node);
  if (state === 'waiting' || state === 'idle') expect(isWaiting).toBe(state === 'waiting');
  else if (log.results.has(node)) {
    expect([state, log.results.get(node)]).toEqual(['answered', 'Complete']);
    expect(text).toMatch(/^task-\d+ ✓$/);
  } else {
    expect(last!.status).toBe(state === 'answered' ? 'ok' : 'unknown');
    expect(text).toContain(last!.op[0] === 'put' ? last!.op.slice(1).join('=') : `read ${last!.op[1]}`);
  }
  if (state === 'failed') expect(problem).toBe(last!.latency_us < TIMEOUT_US ? 'redirected' : 'timed out');
  else if (log.leader === undefined) expect(problem).toBe(log.hasQuorum ? 'no leader' : 'no quorum');
  else if (log.connected(node, log.leader)) expect(problem).toBe('');
}

function expectCaption(caption: string, log: LogReading): void {
  const slot = Number(/^(?:Slot|Entry) (\d+)/.exec(caption)?.[1]);
  if (Number.isNaN(slot)) expect(log.hasQuorum).toBe(false);
  // A majority of votes decides a value before any replica has counted them.
  else if (!caption.includes('knows it yet'))
    expect(/is (chosen|committed)/.test(caption)).toBe(log.chosen.has(slot));
}

it.each(Array.from({ length: SEEDS }, (_, seed) => seed))(
  'agrees with the log at every key event and every two seconds, with seed %d',
  async (seed) => {
    const settings = { replicas: seed % 5 === 4 ? 3 : 5, 'consensus.check_quorum': seed % 3 === 2 };
    const stage = await new Stage().open(`explore:${PROTOCOLS[seed % 2]}`, seed, settings);
    const { timeline } = stage;
    await playSeededActions(stage, seed);
    const stories = await stage.stories();
    const events = Array.from({ length: timeline.headSeq + 1 }, (_, seq) => landmarkOf(timeline.entry(seq)!));
    expect(stories).not.toEqual([]);
    for (const story of stories) expectSteps(timeline.state, story, events);
    const summary = await stage.summary();
    // The page rounds lengths and times in its own way.
    const words = (text: string): string => text.replace(/[\d.]+ (s|ms|µs|min)\b( \d+ s)?/g, 'T');
    for (const one of summary.episodes)
      expect(words(episodeText(one, timeline.headUs))).toBe(words(one.text));
    const [log, keyEvents] = [new LogReading(), new Set(timeline.landmarks.map(({ seq }) => seq))];
    for (let [seq, dueUs] = [0, 0]; seq <= timeline.headSeq; seq++) {
      const entry = timeline.entry(seq)!;
      log.read(entry);
      const isDue = entry[1] >= dueUs && timeline.entry(seq + 1)?.[1] !== entry[1];
      if (log.elapsedUs === 0 || !(isDue || keyEvents.has(seq))) continue;
      dueUs = entry[1] + 2_000_000;
      await timeline.seekSeq(seq);
      const { says } = stage;
      try {
        expectStatus(says, log);
        for (const node of ['w1', 'w2']) expectClient(says.client(node), log);
        expectCaption(says.caption, log);
        const { state, nowUs } = timeline;
        if (isDue)
          expect(reportFromSummary(summary, state, seq, nowUs).figures).toMatchObject({
            measured_from_us: reportOf(state).figures!.measured_from_us,
            downtime_us: reportOf(state).figures!.downtime_us,
          });
      } catch (cause) {
        throw new Error(`At ${JSON.stringify(entry.slice(0, 4))}: ${says.status} ${says.caption}`, { cause });
      }
    }
  },
);

it.each(PROTOCOLS.flatMap((protocol) => [3, 5, 7].map((replicas) => [protocol, replicas] as const)))(
  "overwrites the minority's write at ten seconds a click, under %s with %d replicas",
  async (protocol, replicas) => {
    const stage = await new Stage().open(`explore:${protocol}`, 42, { replicas });
    await stage.click('Partition');
    expect(stage.says.status).toMatch(/^s1 and (s\d) each claim to lead, but only \1 can commit/);
    stage.write('w1', '8');
    await stage.wait(10);
    expect(stage.says.client('w1').text).toBe('x=8 ✓');
    stage.write('w2', '9');
    await stage.wait(11);
    expect(stage.says.client('w2')).toMatchObject({ text: 'x=9 unknown', problem: 'timed out' });
    expect(stage.says.loss).toMatch(/^x=9 on s1.* will be overwritten/);
    expect(stage.says.tile.availability).toMatch(/^1 of 2 clients served/);
    await stage.click('Heal');
    expect(stage.says.loss).toBe('');
    expect(stage.timeline.state.get('key', 'x')?.value).toBe('8');
  },
);

it('lets a replica with an old log lose an election at ten seconds a click', async () => {
  const stage = await new Stage().open('explore:raft');
  await stage.click('Kill', 's5');
  stage.write('w1', '8');
  await stage.wait(10);
  await stage.click('Restart and run', 's5');
  const nodesWith = (tag: string) =>
    stage.timeline.landmarks.flatMap((mark) => (mark.tag === tag ? mark.fields.node : []));
  expect(nodesWith('campaign-started')).toContain('s5');
  expect(nodesWith('leader-elected')).not.toContain('s5');
});

it('shows an overload as an outage in the status, the tile and the timeline', async () => {
  const stage = await new Stage().open('explore', 42, {
    replicas: 3,
    'consensus.window': 1,
    'consensus.batch_max': 1,
    'clients.sessions': 32,
  });
  stage.send({ type: 'set-rate', per_1000_s: 20_000 });
  await stage.wait(50);
  expect(stage.says.status).toMatch(/^No request answered for [34]\d.* s1 is overloaded \(backlog: \d+/);
  expect(stage.says.tile.availability).toMatch(/^Overloaded for .*; [34]\d\.\d % uptime/);
  const { state, leaderChanges, headUs } = stage.timeline;
  expect(spansOf(leaderChanges, headUs, reportOf(state).outages).map(({ leader }) => leader)).toEqual([
    '',
    's1',
    '',
  ]);
});

it('marks a stale read, and names only the equal replicas', async () => {
  const stage = await new Stage().open('explore');
  await stage.click('Partition');
  stage.write('w1', '8');
  await stage.wait(10);
  stage.send({ type: 'get-key', client: 'w2', key: 'x', replica: 's2' });
  await stage.wait(2);
  expect(stage.says.client('w2')).toMatchObject({ state: 'stale', problem: 'stale value' });
  expect(stage.says.tile.consistency).toMatch(/^0 violations; 1 stale read; s3, s4 and s5 equal/);
  expect(stage.says.status).toContain('w2 read the stale value');
  await stage.wait(5);
  expect(stage.says.status).not.toContain('stale');
});

it('leads with a stalled rollout and its cause, but not before that was known', async () => {
  const stage = await new Stage().open('explore');
  const { timeline } = stage;
  stage.send(startDeployment(timeline.state).command);
  await stage.wait(15);
  const web = workloadFacts(timeline.state, 9).listed.find(({ workload }) => workload.name === 'web')!;
  stage.send(rollOut(timeline.state, web.workload, true).command);
  await stage.wait(40);
  expect(stage.says.status).toMatch(/^The rollout of Deployment web has stalled: [^.]*\.$/);
  expect(stage.says.tile.availability).toMatch(/^Stalled rollout/);
  await timeline.seekUs(28e6);
  expect(stage.says.status).toMatch(/^s1 is the leader/);
});

it('does not count a pod without a route, and withholds later costs from a summary', async () => {
  const stage = await new Stage().open('explore');
  const { timeline } = stage;
  for (const command of startService(timeline.state)) stage.send(command);
  await stage.wait(20);
  stage.send({ type: 'isolate-node', node: servicesOf(timeline.state, 0)[0]!.endpoints[0]!.node });
  await stage.wait(4);
  expect(workloadFacts(timeline.state, 9).listed[0]!.lines[0]).toBe('3 wanted, 3 believed ready, really 2');
  expect(stage.says.problems).toMatch(/^Requests to Service web fail: .* isolate-node/);
  const { cursorSeq, nowUs } = timeline;
  await stage.wait(20);
  const { episodes } = reportFromSummary(await stage.summary(), timeline.state, cursorSeq, nowUs);
  expect(episodes.map(({ kind, to_us, cost }) => [kind, to_us, cost])).toEqual([
    ['requests-failing', null, {}],
  ]);
});

it('says that the API server is down, and that a task was lost with it', async () => {
  const stage = await new Stage().open('explore');
  await stage.click('Isolate', 'api1');
  stage.send(ONE_TASK);
  await stage.click('Kill', 'api1');
  expect(stage.says.status).toContain('nothing is submitted, scheduled or replaced');
  await stage.click('Restart api1');
  await stage.click('Heal');
  expect(stage.says.queue).toBe('1 task not stored: the API server crashed');
});

it.each(PROTOCOLS)(
  'keeps the messages per entry of an idle %s cluster while its commits leave the window',
  async (protocol) => {
    const stage = await new Stage().open(`explore:${protocol}`);
    while (stage.timeline.nowUs < 67_000_000) {
      expect(stage.says.tile.scalability).toMatch(protocol === 'raft' ? /^[78](\.\d)? / : /^8 /);
      await stage.wait(0.5);
    }
  },
);

it('keeps Kill in its row while the replica is elected', async () => {
  const stage = await new Stage().open('explore');
  const rows = [stage.rowOf('Kill', 's2')];
  await stage.click('Time out', 's2');
  expect(stage.says.leaders).toEqual(['s2']);
  expect([...rows, stage.rowOf('Kill', 's2')]).toEqual([1, 1]);
});

it('counts down to the retry of a task in the list of problems', async () => {
  const stage = await new Stage().open('explore');
  stage.send({ ...ONE_TASK, count: 6, cpu_milli: 2500, duration_ms: 60_000 });
  await stage.wait(8);
  for (const type of ['kill-node', 'restart-node'])
    for (let index = 1; index <= 6; index++) stage.send({ type, node: `c${index}` });
  await stage.wait(12);
  expect(stage.says.problems).toMatch(/waits to retry a task .* retry in \d+ s kill-node/);
});
