import { describe, expect, it } from 'vitest';
import type { WireEntry } from '../../history/types';
import { machine, stateOf, storage } from '../../model/fixture';
import type { Fields } from '../../model/state';
import { latestResponse } from './client';
import { partitionSides, replicaScene, timerLeft } from './replicas';
import { firstCrossing, ringOf } from './ring';
import { packetsOf } from './traffic';

const NODES = ['s1', 's2', 's3', 's4', 's5'];
const ELLIPSE = { x: 300, y: 200, rx: 200, ry: 150 };
const PORTS = { client: { x: 0, y: 0 }, kubernetes: { x: 600, y: 0 } };

function cluster(kinds: Record<string, Record<string, Fields>> = {}, down: string[] = []) {
  const memory = Object.fromEntries(NODES.filter((node) => !down.includes(node)).map((node) => [node, { role: node === 's1' ? 'leader' : 'follower', ballot: [1, 's1'], leading: node === 's1' }]));
  return stateOf({
    tally: { leadership: { leader: down.includes('s1') ? '' : 's1' } },
    ...kinds,
    memory: { ...memory, ...kinds.memory },
    node: { ...storage(...NODES.map((node): [string, string] => [node, down.includes(node) ? 'down' : 'up'])), c1: machine('a'), c2: machine('b'), api1: { role: 'api', state: 'up' } },
  });
}

describe('the ring', () => {
  const subsets = Array.from({ length: 30 }, (_, bits) => NODES.filter((_node, index) => ((bits + 1) >> index) & 1));

  it.each(subsets.map((side) => [side.join()]))('draws a line between %s and the rest, and through no other link', (side) => {
    const sideOf = (node: string) => Number(side.includes(node));
    const { places, barriers } = ringOf(NODES, sideOf, ELLIPSE);
    for (const [index, a] of NODES.entries()) {
      for (const b of NODES.slice(index + 1)) expect(firstCrossing([places.get(a)!, places.get(b)!], barriers) !== undefined, `${a}-${b}`).toBe(sideOf(a) !== sideOf(b));
    }
  });

  it('leaves the nodes in place if each side is already an arc', () => {
    expect(ringOf(NODES, (node) => Number(['s5', 's1'].includes(node)), ELLIPSE).places).toEqual(ringOf(NODES, () => 0, ELLIPSE).places);
  });
});

describe('messages', () => {
  const message = { kind: 'accept', src: 's1', dst: 's2', sent_us: 0, arrives_us: 100, label: ['accept', 1] };

  it('moves a message in proportion to its delay', () => {
    const ring = ringOf(NODES, () => 0, ELLIPSE);
    const [packet] = packetsOf(cluster({ message: { 1: message } }), ring, PORTS, 25);
    expect(packet!.x).toBeCloseTo(0.75 * ring.places.get('s1')!.x + 0.25 * ring.places.get('s2')!.x);
  });

  it.each([50, 99])('stops a blocked message at the partition line (at %d us)', (nowUs) => {
    const state = cluster({ message: { 1: { ...message, dst: 's3' } }, partition: { 1: { groups: [['s1'], NODES.slice(1)] } } });
    const ring = ringOf(NODES, partitionSides(state), ELLIPSE);
    expect(packetsOf(state, ring, PORTS, nowUs)[0]!.y).toBeCloseTo(ring.barriers[0]![0].y);
  });
});

describe('replicas', () => {
  it.each([[1_000, 1], [4_000, 0.25], [6_000, 0]])('at %d us, %d of the election timeout is left', (nowUs, left) => {
    expect(timerLeft(cluster({ memory: { s2: { timer_from_us: 1_000, timer_due_us: 5_000 } } }), 's2', nowUs)).toBe(left);
  });

  it('draws no timer if the run does not record it', () => {
    expect(timerLeft(cluster(), 's2', 0)).toBeUndefined();
  });

  it('counts votes towards the quorum and shows who has the entry', () => {
    const vote = Object.fromEntries(['s1', 's3'].map((node) => [`${node}/7`, { node, slot: 7, ballot: [1, 's1'], value: [['put', 'x', '3']] }]));
    const { replicas, count } = replicaScene(cluster({ vote }, ['s5']), 3);
    expect(count).toMatchObject({ label: 'Votes for x=3', votes: 2, needed: 3, members: 5 });
    expect(replicas.map(({ state, entries }) => `${state} ${entries[0]!.label}`)).toEqual(['leader x=3', 'follower ', 'follower x=3', 'follower ', 'down ']);
  });

  it('labels a vote from an older ballot with its own value', () => {
    const cast = (node: string, round: number, value: string) => ({ node, slot: 7, ballot: [round, 's1'], value: [['put', 'x', value]] });
    const { replicas } = replicaScene(cluster({ vote: { a: cast('s1', 2, '1'), b: cast('s2', 1, '2') } }), 3);
    expect(replicas.slice(0, 2).map(({ entries }) => `${entries[0]!.state} ${entries[0]!.label}`)).toEqual(['accepted x=1', 'older x=2']);
  });

  it('goes back in the log to a highlighted slot', () => {
    const vote = Object.fromEntries([1, 2, 3, 4, 5, 6].map((slot) => [slot, { node: 's1', slot, ballot: [1, 's1'], value: [['put', 'x', String(slot)]] }]));
    const { replicas, count } = replicaScene(cluster({ vote }), 3, 3);
    expect([replicas[0]!.entries.map(({ slot }) => slot), count?.label]).toEqual([[1, 2, 3], 'Votes for x=3']);
  });

  it('counts the replicas that can vote, not an old entry, while there is no quorum', () => {
    const vote = Object.fromEntries(NODES.map((node) => [`${node}/7`, { node, slot: 7, ballot: [1, 's1'], value: [['put', 'x', '3']] }]));
    expect(replicaScene(cluster({ vote }, ['s1', 's2', 's3']), 3).count).toMatchObject({ phase: 'outage', votes: 2, needed: 3 });
  });

  it('does not draw a leader without a quorum as the leader', () => {
    expect(replicaScene(cluster({}, ['s2', 's3', 's4']), 0).replicas[0]).toMatchObject({ state: 'candidate', label: 'leader without a quorum' });
  });
});

it.each([
  [['put', 'x', '3'], 'ok', null, 'x = 3 ✓'],
  [['get', 'x'], 'ok', '3', 'read x: 3'],
  [['get-as-is', 'x', 's2'], 'ok', { value: '1' }, 'read x: 1'],
  [['put', 'x', '3'], 'unknown', null, 'timed out: put x = 3'],
])('describes the response to %j (%s)', (operation, status, result, expected) => {
  const entries: WireEntry[] = [[1, 0, null, ['operation-invoked', 'w1', 'a', 1, operation], []], [2, 5, 1, ['operation-ended', 'w1', 'a', 1, status, result], []]];
  expect(latestResponse(entries)).toBe(expected);
});
