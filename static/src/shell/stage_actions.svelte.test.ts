/** Plays actions from the stage's own menus on the simulator. `statements` checks all that the stage says about them. */
import { expect, it } from 'vitest';
import { expectSteps } from '../stage/steps/steps.testing';
import { landmarkOf } from '../history/entry';
import { reachedLeader } from '../model/health/leaders';
import { reportOf } from '../model/report';
import { reportFromSummary } from '../model/report/summary';
import { servicesOf } from '../model/services';
import { nodeMenu } from '../stage/actions/menus';
import { clientOf } from '../stage/replicas/client';
import { logGrid } from '../stage/log/log_grid';
import { lossOf } from '../stage/log/log_summary';
import { replicasOf } from '../stage/replicas/replicas';
import { queueOf } from '../stage/compute/task_queue';
import { quickActions } from '../stage/actions/actions';
import { statusOf } from '../stage/problems/status';
import { spansOf } from '../stage/timeline/scene';
import { playSeeded } from '../../checks/statements/seeded_story.testing';
import { play } from '../../checks/statements/story.testing';
import { tilesAt } from '../../checks/statements/topics/tiles.testing';
import { SimulatedRun, useSimulator } from '../../checks/simulator.testing';
import { ONE_TASK, rollOut, startDeployment, startService } from '../stage/workloads/commands';
import { workloadFacts } from '../stage/workloads/workload_facts';

const SEEDS = Number(process.env.STAGE_SEEDS ?? 2);
const PROTOCOLS = ['multipaxos', 'raft'];

useSimulator();

class Stage extends SimulatedRun {
  buttons() {
    return quickActions(this.timeline.state).flatMap(({ label, command }) =>
      command ? { label, run: () => this.send(command) } : [],
    );
  }

  /** Return the actions in the menu of a machine, without those under "More". */
  menu(node: string) {
    return nodeMenu(this.app, node, () => {}).filter(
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
    const { headline, detail, problems } = statusOf(state, reportOf(state), nowUs);
    const recent = timeline.between(nowUs - 15_000_000, nowUs).filter(([seq]) => seq <= cursorSeq);
    const grid = logGrid(state, { room: 330 });
    return {
      status: headline + detail,
      problems: problems.map(({ title, note, cause }) => `${title} ${note} ${cause?.code}`).join('\n'),
      tile: Object.fromEntries(
        tilesAt(this).map(({ code, value, unit, line }) => [code, `${value} ${unit}; ${line}`]),
      ),
      client: (node: string) => clientOf(state, node, recent, nowUs, (seq) => timeline.entry(seq)),
      leaders: replicasOf(state).flatMap((replica) => (replica.state === 'leader' ? replica.node : [])),
      loss: lossOf(state, grid),
      queue: queueOf(
        state,
        landmarks.filter(({ seq }) => seq <= cursorSeq),
      ).reason,
    };
  }
}

it("follows a workload's pods without calling them tasks", async () => {
  const scale = { type: 'scale-object', kind: 'ReplicaSet', name: 'demo', replicas: 4 };
  const stage = await play({ settings: { replicas: 1 }, steps: [[4, scale]] });
  const [{ timeline }, [story]] = [stage, await stage.stories()];
  const events = Array.from({ length: timeline.headSeq + 1 }, (_, seq) => landmarkOf(timeline.entry(seq)!));
  expect(story!.steps.map(({ code }) => code)).toContain('pods-created');
  expectSteps(timeline.state, story!, events);
});

it.each(Array.from({ length: SEEDS }, (_, seed) => seed))(
  'follows each action, and rebuilds the report from the summary, with seed %d',
  async (seed) => {
    const { run: stage } = await playSeeded(seed);
    const { timeline } = stage;
    // A story may have neither a write nor a task. These meet the faults that it has left.
    stage.send({ type: 'put-key', client: 'w2', key: 'x', value: 'v-last' });
    stage.send({ ...ONE_TASK, client: 'w1' });
    await stage.wait(20);
    const stories = await stage.stories();
    const events = Array.from({ length: timeline.headSeq + 1 }, (_, seq) => landmarkOf(timeline.entry(seq)!));
    expect(stories).not.toEqual([]);
    for (const story of stories) expectSteps(timeline.state, story, events);
    const summary = await stage.summary();
    for (let atUs = 2_000_000; atUs < timeline.headUs; atUs += 2_000_000) {
      await timeline.seekUs(atUs);
      const { state, cursorSeq } = timeline;
      const { measured_from_us, downtime_us } = reportOf(state).figures!;
      expect(reportFromSummary(summary, state, cursorSeq, atUs).figures).toMatchObject({
        measured_from_us,
        downtime_us,
      });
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
    expect(stage.says.loss).toMatch(/^The copy of x=9 on s1.* will be overwritten/);
    expect(stage.says.tile.availability).toMatch(/^Up for 1 of 2 clients/);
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
  expect(stage.says.tile.availability).toMatch(/^Down for .*the uptime is [34]\d\.\d %/);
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
  expect(stage.says.tile.consistency).toMatch(/^0 violations; 1 stale read; s3, s4 and s5 had the same data/);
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
  expect(stage.says.tile.availability).toMatch(/^Up .*The rollout of Deployment web has stalled/);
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
  expect(stage.says.problems).toMatch(/wait for a retry .* retry in \d+ s kill-node/);
});
