/** What a user does in Explore, with its real components on the simulator's runs. */
import { fireEvent, screen } from '@testing-library/svelte';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { useSimulator, type SimulatedRun } from '../../checks/simulator.testing';
import { on, play, split, type Story } from '../../checks/statements/story.testing';
import { STARTING_POINTS } from '../design/design';
import Dialogs from '../dialogs/Dialogs.svelte';
import { formatMessage, ui } from '../i18n';
import { nodesOf } from '../model/state';
import { attributes, click, clickOn, fill, shown, textOf } from '../page/component.testing';
import { stageFocus } from '../page/focus.svelte';
import { showSection } from '../page/views.svelte';
import { following } from '../stage/steps/following.svelte';
import { ONE_TASK, startService } from '../stage/workloads/commands';
import { pageUrl, setUrl } from '../wire/root';
import Overview from './Overview.svelte';
import './views';

const TASK = { ...ONE_TASK, client: 'w1', name: 'mine', duration_ms: 20_000 };
const WRITE = { type: 'put-key', client: 'w1', key: 'x', value: '7' };
const STEPS_MAX = 50;
const [MINE, SELECTION] = ['[data-task^="default/mine"]', '[data-selection]'];

const stage = (code: string, fields = {}) => formatMessage('stage', code, fields);
const work = (code: string, fields = {}) => formatMessage('work', code, fields);
const all = (selector: string) => [...document.querySelectorAll<HTMLInputElement>(selector)];
const replicas = (state: string) => attributes(`[data-replica][data-state=${state}]`, 'data-replica');
const busyNode = () => attributes('[data-compute][data-tasks="1"]', 'data-compute')[0]!;

let run: SimulatedRun;
useSimulator();

async function explore(story: Partial<Story> = {}): Promise<void> {
  run = await play({ steps: [], ...story }, true);
  onTestFinished(() => (following.close(run.app), stageFocus.choose('both'), setUrl(pageUrl('/'))));
  await run.mount(Overview);
}

/** Click an element, then the buttons of its menu that start with these texts, and let time pass. */
async function act(selector: string, items: string[] = [], seconds = 0): Promise<void> {
  await clickOn(selector);
  for (const text of items)
    await fireEvent.click(
      all('.menu button').find((one) => textOf(one).replace(/\s+/g, ' ').startsWith(` [${text}`))!,
    );
  await run.draw(seconds);
}

/** Let time pass until the page has this element. */
async function until(selector: string, stepS: number): Promise<void> {
  for (let steps = 0; steps < STEPS_MAX && all(selector).length === 0; steps++) await run.draw(stepS);
  expect(all(selector), selector).not.toEqual([]);
}

describe('Follow', () => {
  /** Wait for the first step, press Next until the step has this code, and return its sentence. */
  async function stepTo(code = ''): Promise<string> {
    await vi.waitFor(() => expect(following.stepping).toBe(true));
    for (await run.draw(); code && all(`[data-step=${code}]`).length === 0; await run.draw()) {
      expect(shown('[data-follow] button'), `before the step ${code}`).toContain('[Next]');
      await click('Next');
    }
    return shown('[data-step]');
  }

  it('follows a read to its value, and lists it among the events', async () => {
    await explore({ steps: [[2, WRITE]] });
    await clickOn('[data-node=w1]');
    await fill(stage('request'), 'x=1');
    await click('Read');
    await run.draw(3);
    expect(shown('[data-stream]')).toContain('read of x');
    expect(shown('[data-step-line=consensus] b')).toBe('Read x');
    await clickOn('[data-step-line=consensus] button');
    expect(await stepTo('read')).toContain('x is 7');
  });

  it('follows an election that a replica loses because of its log', async () => {
    await explore({ scenario: 'explore:raft', steps: [[3, ...on('kill', 's5'), WRITE]] });
    await act('button[data-node=s5]', [stage('restart-time-out')], 2);
    await clickOn('[data-step-line=consensus] button');
    expect(await stepTo('refused')).toMatch(/index \d+ in term \d+, and the voter's at index \d+/);
    expect(shown('[data-follow] h2')).toContain(formatMessage('follow', 'election-of', { node: 's5' }));
    expect(shown('[data-rule] [data-state=fails]')).toContain(formatMessage('rule', 'raft-vote-2'));
    await stepTo('cannot-win');
    expect(shown('[data-follow] button')).toContain('[Next: disabled]');
  });

  it('follows a task to the node that the scheduler picks, and dims the other tasks', async () => {
    await explore({ steps: [[10, { ...TASK, duration_ms: 2_000 }]] });
    await clickOn('[data-step-line=task] button');
    await stepTo('picked');
    expect(shown('[data-follow] li b')).toMatch(/^1 Submit.* 2 Schedule.* 3 Run 4 Result$/);
    const node = shown('[data-rule] [data-state=taken] b');
    expect(await stepTo('started')).toContain(`on ${node} starts task C`);
    await stepTo('reported');
    expect(shown('[data-task]:not(.dimmed) b')).toBe('C');
  });

  it('follows a node failure from its menu, which does not displace a task from its line', async () => {
    await explore();
    const node = busyNode();
    run.commands.push({ ...TASK, duration_ms: 60_000 }, ...on('kill', node));
    await run.draw(40);
    await clickOn('[data-step-line=task] button');
    await stepTo();
    expect([attributes('[data-step]', 'data-step'), shown('[data-rule]')]).toEqual([['task-sent'], '']);
    await act('[aria-label="Stop following"]');
    await act(`button[data-node=${node}]`, ['Follow']);
    await stepTo();
    expect(attributes('[data-rule]', 'data-rule')).toEqual(['node-lifecycle']);
    await stepTo('pods-evicted');
    expect(shown('[data-rule] [data-state=taken]')).toBe(formatMessage('rule', 'eviction-then'));
    expect(await stepTo('pods-created')).toMatch(/creates pod [A-Z]/);
    await stepTo('node-replaced');
  });

  it("follows a failed request without the scheduler's verdicts", async () => {
    await explore();
    run.commands.push(...startService(run.timeline.state));
    await run.draw(10);
    run.send({ type: 'set-requests', service: 'web', rate: 200, queue: 2 });
    stageFocus.choose('kubernetes');
    await run.draw(2);
    screen.getByTitle(formatMessage('service', 'follow')).click();
    await stepTo();
    expect([all('[data-step-number="1"]').length, shown('[data-note=chosen]')]).toEqual([1, '']);
  });
});

describe('the stage', () => {
  it.each([
    ['paxos', 'multipaxos', 5, 6, 1],
    ['raft', 'raft', 5, 6, 1],
    ['decision', 'singledecree', 9, 0, 0],
    ['manual', 'multipaxos', 5, 0, 0],
    ['regions', 'multipaxos', 5, 6, 1],
    ['large', 'multipaxos', 7, 200, 1],
  ])('of the starting point %s runs %s', async (point, protocol, storage, compute, trafficSwitches) => {
    await explore(STARTING_POINTS[point]);
    expect(all('#cluster-consensus')[0]!.parentElement!.textContent).toContain(ui(`protocol-${protocol}`));
    const parts = [all('[data-replica]'), nodesOf(run.timeline.state, 'compute'), all('[role=switch]')];
    expect(parts.map(({ length }) => length)).toEqual([storage, compute, trafficSwitches]);
  });

  it('writes through the leader, and reads the same key on another client', async () => {
    await explore({ scenario: 'explore:raft', settings: { replicas: 15 } });
    await click(stage('invitation'));
    expect([all('.menu select')[0]!.value]).toEqual(replicas('leader'));
    await fill(stage('request'), 'k=5');
    await click('Write');
    await run.draw();
    expect([shown('.menu'), shown('[data-node=w1]')]).toEqual(['', '[client w1 k=5 waits]']);
    await run.draw(3);
    await act('[data-node=w2]', ['Read'], 3);
    expect(shown('[data-node=w1], [data-node=w2]')).toBe('[client w1 k=5 ✓] [client w2 read k: 5]');
  });

  it("starts an election, and begins and ends a fault, in a replica's menu", async () => {
    await explore();
    const [[leader], [node]] = [replicas('leader'), replicas('follower')];
    const button = `[data-replica] [data-node=${node}]`;
    await clickOn(button);
    expect(shown('.menu')).toContain(stage('fact-last'));
    expect(shown('.menu')).not.toContain(stage('pre-vote', { leader }));
    await click(stage('time-out'));
    await run.draw(5);
    expect(replicas('leader')).toEqual([node]);
    await act(button, [stage('more'), formatMessage('fault', 'slow-disk'), ui('fault-begin')]);
    expect(all(`${button} [data-fault]`)).toHaveLength(1);
    await act(button, [ui('end-of', { title: '' }).trim()]);
    expect(all('[data-fault]')).toEqual([]);
  });

  it('counts only voters on the sides of a partition', async () => {
    await explore({ scenario: 'spares', steps: [[0, split('s1')]] });
    expect(all('[data-caption=cut-off]')[0]!.textContent).toBe('Cut off: 1 of 3');
  });

  it('adds a spare as a voter, and removes it', async () => {
    await explore({ scenario: 'spares' });
    for (const [action, members] of Object.entries({ add: 's1, s2, s3 and s6', remove: 's1, s2 and s3' })) {
      await act('[data-replica] [data-node=s6]', [stage('more'), ui(`action-${action}-replica`)], 10);
      expect(/Configuration \d took effect: (.*?) ?;/.exec(shown('[data-stream]'))![1]).toBe(members);
    }
  });

  it('partitions the cluster, heals it, and rewinds to its start', async () => {
    await explore();
    const [old] = replicas('leader');
    await act('.actions .network', [], 15);
    expect([all('.barrier').length, replicas('leader').map((node) => node === old)]).toEqual([1, [false]]);
    await act('.actions .network');
    expect(all('.barrier')).toEqual([]);
    await fireEvent.keyDown(screen.getByLabelText(ui('time')), { key: 'Home' });
    await run.draw();
    expect(all('.task')).toEqual([]);
    await click(ui('overview-to-live'));
    await run.draw();
    expect(all('.task')).not.toEqual([]);
  });

  it('shows a selected task from the queue to the node with the best score', async () => {
    await explore({ steps: [[0, { ...ONE_TASK, name: 'mine' }]] });
    await until(MINE, 0.2);
    await clickOn(MINE);
    await until('[data-waiting][title$=commits]', 0.2);
    const [, node] = /^C goes to (c\d) when entry \d+ commits$/.exec(all('[data-waiting]')[0]!.title)!;
    await until(`${MINE}.running`, 0.5);
    expect(shown('table')).toContain(`C on ${node}`);
    expect(shown('[data-waiting]')).toMatch(new RegExp(`C \\(mine, .* on ${node}: running`));
    expect(all(`[data-compute=${node}] [data-note=chosen]`)).toHaveLength(1);
    expect(all('[data-note=scored]')).toHaveLength(5);
  });

  it("marks the scheduler's replica, and opens its menu", async () => {
    await explore();
    const [node] = replicas('leader');
    const [scheduler, replica] = [all('[data-actor=scheduler] button'), all(`[data-replica=${node}] button`)];
    expect(shown('[data-actor=scheduler]')).toContain(work('actor-on-leader', { node }));
    await fireEvent.pointerEnter(replica[0]!, { pointerType: 'mouse' });
    expect(all('.hovered')).toContain(scheduler[0]);
    await fireEvent.pointerLeave(replica[0]!);
    await fireEvent.pointerEnter(scheduler[0]!, { pointerType: 'mouse' });
    expect(all('.hovered')).toContain(replica[0]);
    await act('[data-actor=scheduler] button', ['Kill']);
    run.send(ONE_TASK);
    await run.draw(0.5);
    expect(shown('[data-actor=scheduler]')).toContain(work('actor-needs-leader'));
    expect([attributes('[data-token]', 'data-token'), shown('.hovered')]).toEqual([['api api'], '']);
  });

  it('undoes a bad rollout, and completes a good one', async () => {
    stageFocus.choose('kubernetes');
    await explore();
    await act('[data-nodes-menu]', [work('scoring-pack-about')], 5);
    await click(work('add-deployment'));
    await run.draw(10);
    expect(attributes('[data-compute]', 'data-tasks')).toContain('4');
    for (const [item, version, failing] of [
      [work('roll-out-bad', { version: 'v2' }), 'v1', 1],
      [ui('rollout-undo'), 'v1', 0],
      [work('roll-out-bad', { version: 'v3' }), 'v1', 1],
      [work('roll-out-good', { version: 'v4' }), 'v4', 0],
    ] as const) {
      await act('[data-workload-menu=web]', [`${item} kubectl`], 30);
      const running = all('.task.running').filter(({ textContent }) => textContent.includes(version));
      expect([running.length, all('.task.failing').length], item).toEqual([3, failing]);
    }
    for (const name of ['web', 'web']) await click(ui('scale-up', { name }));
    await run.draw(10);
    expect(shown('[data-facts]')).toContain(work('counts', { desired: 5, serving: 5 }));
  });
});

describe('Events', () => {
  it('says who had a lost write, and leads to the election', async () => {
    await explore({ steps: [[14, split('s1', 's2', 'w1'), { ...WRITE, via: 's1' }]] });
    await act('[data-outcome=never] button');
    expect(shown('[data-outcome=never]')).toMatch(/x=7 never took effect.*so it cannot know/);
    expect(shown('[data-outcome=never]')).toContain('Only s1 and s2 stored it. s3, s4 and s5 elected');
    await act('[data-outcome=never] .actions button');
    expect(shown('[data-step-line=consensus]')).toContain('wins with the promises');
  });

  it('says that a task on an isolated node completed twice', async () => {
    await explore({ steps: [[0, TASK]] });
    await until(`${MINE}.running`, 0.5);
    const node = run.timeline.landmarks.findLast(({ tag }) => tag === 'pod-bound')!.fields.node;
    run.send({ type: 'isolate-node', node });
    const row = '[data-outcome=task-repeated]';
    await until(row, 10);
    await act(`${row} button`);
    expect(shown(row)).toMatch(new RegExp(`Task C.* completed twice.*One successful result.*C on ${node}`));
  });
});

describe('State', () => {
  async function open(section: 'pods' | 'nodes' | 'workloads', row: string): Promise<void> {
    showSection(run.app, section);
    await run.draw();
    await act(`[data-rows] [data-row^="${row}"]`);
  }

  it("lists every node's scores for a bound pod", async () => {
    await explore({ steps: [[5, TASK]] });
    await open('pods', 'default/mine');
    const [node] = /\bc\d\b/.exec(shown('[data-row^="default/mine"]'))!;
    expect(shown(`${SELECTION} h3`)).toContain(ui('task-title', { name: 'C' }));
    expect(shown(SELECTION)).toContain(ui('why-bound', { at: '|' }).split('|')[0]);
    expect(screen.getByText(ui('bound-here')).closest('tr')!.querySelector('th')!.textContent).toBe(node);
    await click(ui('score-show-all'));
    const table = `table[aria-label="${ui('why-table')}"]`;
    expect(shown(`${table} thead`)).toContain('Node Resources Fit');
    await clickOn(`${table} thead button`);
    expect(shown(`${table} tbody th`).match(/c\d/g)).toEqual(nodesOf(run.timeline.state, 'compute'));
  });

  it('taints a node, and adds another', async () => {
    await explore();
    await run.mount(Dialogs);
    const node = busyNode();
    await open('nodes', node);
    expect(shown(SELECTION)).toMatch(new RegExp(`${ui('field-requested')} [1-9]\\d*m`));
    await act(`${SELECTION} [aria-haspopup]`, [stage('more'), ui('action-taint')]);
    await fill(ui('taint-key'), 'disk');
    await fill(ui('taint-value'), 'old');
    await click(ui('taint-go'));
    await run.draw(4);
    expect([shown('dialog'), shown(SELECTION)]).toEqual(['', expect.stringContaining('disk=old:NoSchedule')]);
    await click(ui('add-node-custom'));
    expect((await screen.findByLabelText<HTMLInputElement>(ui('add-node-name'))).value).toBe('c7');
    await click(ui('add-node'));
    await run.draw(5);
    expect([shown('dialog'), all('[data-row=c7]').length]).toEqual(['', 1]);
  });

  it('shows why a load scales a Deployment, and what its deletion takes along', async () => {
    await explore();
    run.send({ type: 'submit-manifest', manifest: await run.call('workload_views.web_manifest') });
    await run.draw(15);
    await open('workloads', 'default/web');
    expect(shown(SELECTION)).toMatch(/Deployment web\D+2\D+2 /);
    const [slider] = all(`${SELECTION} .load input`);
    await fireEvent.input(slider!, { target: { value: slider!.max } });
    await fireEvent.change(slider!);
    await run.draw(70);
    expect(shown(SELECTION)).toMatch(/Deployment web\D+6\D+6 /);
    expect(all(`table[aria-label="${ui('workload-pods')}"] tbody th`)).toHaveLength(6);
    await click(ui('events-title'));
    expect(shown(SELECTION)).toMatch(/SuccessfulRescale.*above target/);
    await click(ui('selection-overview'));
    await clickOn(`${SELECTION} .acts button`);
    const dependents = { what: '1 ReplicaSet and 6 pods', count: 7, scaler: 'web' };
    expect(shown(SELECTION)).toContain(ui('delete-dependents', dependents));
    await act(`${SELECTION} .acts [role=group] button`, [], 10);
    expect(shown('[data-rows]')).not.toContain('[web] Deployment');
  });
});
