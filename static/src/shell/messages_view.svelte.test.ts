/** What the Messages view draws of real runs. */
import { render } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { describe, expect, it } from 'vitest';
import { consensusLine } from '../stage/steps/line/consensus';
import { taskLine } from '../stage/steps/line/task';
import { overlaps } from '../geometry/plane';
import { leaderOf } from '../model/health/leaders';
import { Diagram } from '../details/messages/diagram.svelte';
import { isRelated } from '../details/messages/messages';
import { itemAt, sceneOf } from '../details/messages/scene';
import SpaceTime from '../details/messages/SpaceTime.svelte';
import { appContext } from '../page/app.svelte';
import { ONE_TASK } from '../stage/workloads/commands';
import type { Command } from '../wire/socket';
import { SimulatedRun, useSimulator } from '../../checks/simulator.testing';

const TRAFFIC = { type: 'set-background', on: true };
const WRITE = { type: 'put-key', client: 'w1', key: 'x', value: '7' };
const TASK = { ...ONE_TASK, client: 'w1', duration_ms: 8000 };
const killLeader = ({ timeline }: SimulatedRun) => ({ type: 'kill-node', node: leaderOf(timeline.state) });

type Step = [command: Command | typeof killLeader, seconds: number];

useSimulator();

async function play(scenario: string, ...steps: Step[]): Promise<SimulatedRun> {
  const run = await new SimulatedRun().open(scenario);
  for (const [command, seconds] of steps) {
    run.send(typeof command === 'function' ? command(run) : command);
    expect(await run.wait(seconds)).toEqual([]);
  }
  return run;
}

function draw({ app }: SimulatedRun, adjust: (diagram: Diagram) => unknown = () => {}) {
  let content!: Diagram['content'];
  let subject: Diagram['subject'];
  $effect.root(() => {
    const diagram = new Diagram(app);
    adjust(diagram);
    ({ content, subject } = diagram);
  })();
  const scene = sceneOf(content, [], { width: 1250, height: 320 });
  const labels = scene.labels.flatMap(({ arrow, text }) => (arrow ? text : []));
  return { ...scene, content, subject, texts: labels, names: scene.lanes.map(({ id }) => id).join(' ') };
}

it('drops its step line when the user goes back to before the subject', async () => {
  const { app, timeline } = await play('explore', [WRITE, 2]);
  const { container } = render(SpaceTime, { context: appContext(app), props: {} });
  expect(container.querySelector('.step-line')).not.toBeNull();
  await timeline.seekUs(0);
  app.update(performance.now() + 1_000);
  flushSync();
  expect(container.querySelector('.step-line')).toBeNull();
});

describe.each([
  ['explore', 'prepare', 'promise', 'accept'],
  ['explore:raft', 'request-vote', 'vote', 'append'],
])('in %s with traffic', (scenario, request, response, proposal) => {
  it('shows who voted for whom in an election, and only its messages', async () => {
    const run = await play(scenario, [TRAFFIC, 3], [killLeader, 10]);
    const { content, names, labels, arrows } = draw(run);
    const won = run.timeline.landmarks.findLast(({ tag }) => tag === 'leader-elected')!.fields;
    const votes = arrows.filter(({ message }) => message.kind === response && message.dst === won.node);
    expect([won.node, ...votes.map(({ message }) => message.src)]).toEqual(
      expect.arrayContaining(won.promised_by as string[]),
    );
    expect(names).toBe('s1 s2 s3 s4 s5');
    expect(content.steps.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5]);
    expect(labels.map(({ arrow }) => arrow?.message.kind)).toEqual(
      expect.arrayContaining([request, response, proposal]),
    );
    expect(labels.filter((a) => labels.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
    expect(arrows.some(({ message }) => message.end?.outcome === 'dropped')).toBe(true);
  });

  it('shows a write as a bar on its client, and keeps the last election within reach', async () => {
    const run = await play(scenario, [TRAFFIC, 3], [WRITE, 5]);
    const { names, bars, texts } = draw(run);
    expect(names).toBe('w1 s1 s2 s3 s4 s5');
    expect(bars.map(({ text, result }) => `${text} ${result}`)).toEqual([
      expect.stringMatching(/^put x=7 ✓ done/),
    ]);
    expect(texts).toEqual(expect.arrayContaining(['put x=7', `${proposal} x=7`, 'ok']));
    const { subject } = draw(run, ({ axis }) => (axis.range = 'election'));
    expect(subject?.sentence).toMatch(/^s\d won (ballot \d\.s\d|term \d) with .* of s\d, s\d and s\d\.$/);
  });

  it.each<[string, Step[], typeof consensusLine | typeof taskLine]>([
    ['an election', [[killLeader, 10]], consensusLine],
    ['a write', [[WRITE, 4]], consensusLine],
    ['a task', [[TASK, 16]], taskLine],
  ])('draws each band of %s where the step line is at that step', async (_, steps, lineOf) => {
    const run = await play(scenario, [TRAFFIC, 3], ...steps);
    const bands = draw(run).content.steps;
    expect(bands.length).toBeGreaterThan(2);
    for (const { number, fromUs, toUs } of bands) {
      await run.timeline.seekUs((fromUs + toUs) / 2);
      expect(lineOf(run.timeline)?.done).toBe(number - 1);
    }
  });
});

it.each([
  ['heartbeats', 'heartbeat'],
  ['traffic', 'client-request'],
  ['kubernetes', 'kube'],
] as const)('hides %s until they are asked for', async (topic, kind) => {
  const run = await play('explore', [TRAFFIC, 3], [killLeader, 10]);
  const has = ({ arrows }: ReturnType<typeof draw>) =>
    arrows.some(({ message, isBackground }) => isBackground && message.kind === kind);
  expect([
    has(draw(run, ({ axis }) => (axis.range = 'run'))),
    has(draw(run, ({ shown, axis }) => [shown.add(topic), (axis.range = 'run')])),
  ]).toEqual([false, true]);
});

it('shows a message that was selected on the stage, although its topic is hidden', async () => {
  const run = await play('explore');
  const [id] = run.timeline.state.kind('message').keys();
  run.app.select('message', id);
  expect(draw(run).arrows.map(({ message }) => String(message.id))).toContain(id);
});

it('follows a task from its client to its node and back', async () => {
  const { names, texts, bars } = draw(await play('explore', [TASK, 16]));
  expect(names).toMatch(/^w1 api1 s1 s2 s3 s4 s5 c\d$/);
  expect(texts).toEqual(expect.arrayContaining(['task', 'create Job', '1 pod assigned', 'result']));
  expect(bars.map(({ activity }) => activity.node)).toEqual(['w1', names.slice(-2)]);
});

it('draws the retries of a task that was sent to a crashed leader, and their redirects', async () => {
  const run = await play('explore', [TRAFFIC, 3], [killLeader, 3], [TASK, 20]);
  const messages = draw(run).arrows.map(({ message }) => message);
  const attempts = messages.filter(({ label }) => label[1] === 'create' || label[1] === 'redirect');
  expect(attempts.map(({ src, dst, label }) => `${src} ${label[1]} ${dst}`)).toEqual([
    'api1 create s2',
    's2 redirect api1',
    'api1 create s1',
    'api1 create s4',
    's4 redirect api1',
    'api1 create s3',
  ]);
});

it('draws a ballot of single-decree Paxos, with the proposers first', async () => {
  const run = await play('single-decree', [{ type: 'propose-value', node: 'p1', value: 'blue' }, 4]);
  const { names, texts, content, subject } = draw(run);
  expect(subject?.line).toBe('decree');
  expect(names).toBe('p1 p2 a1 a2 a3 a4 a5 l1 l2');
  expect(texts.slice(0, 4)).toEqual(['prepare 1.p1', 'promise 1.p1', 'accept blue', 'accepted']);
  expect(content.steps).toHaveLength(5);
});

it("hides a scenario's own load, except for the key that is checked", async () => {
  const run = await play('classroom');
  expect(draw(run).bars).toEqual([]);
  const { bars } = draw(run, (diagram) => ([diagram.key, diagram.axis.range] = ['k1', 'run']));
  expect(new Set(bars.map(({ activity }) => activity.operation?.key))).toEqual(new Set(['k1']));
});

it('draws a message in flight as far as it has come, and an open operation up to now', async () => {
  const run = await play('explore', [WRITE, 0.1]);
  const { arrows, bars, scale } = draw(run);
  const [{ to, target }, nowX] = [arrows[0]!, scale.toX(run.timeline.nowUs)];
  expect(to.x).toBeCloseTo(nowX);
  expect(to.y).toBeLessThan(target.y);
  expect(bars[0]!.x + bars[0]!.w).toBeCloseTo(nowX);
});

it('finds the message at a point, with its causes and effects', async () => {
  const scene = draw(await play('explore', [killLeader, 10]));
  const label = scene.labels.find(({ arrow }) => arrow?.message.kind === 'promise')!;
  expect(itemAt(scene, { x: label.x + 2, y: label.y + 2 })).toBe(label.arrow);
  const { message } = label.arrow!;
  const causes = scene.arrows.filter(
    (one) => one.message.seq < message.seq && isRelated(one.message, message),
  );
  expect(causes.map((one) => [one.message.kind, one.message.dst])).toEqual([['prepare', message.src]]);
});
