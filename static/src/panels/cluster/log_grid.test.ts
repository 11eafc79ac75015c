import { afterEach, describe, expect, it } from 'vitest';
import { useProtocolTerms } from '../../i18n';
import { stateOf } from '../../model/fixture';
import { stageStyle } from '../../model/routine_messages';
import type { Entities, Fields } from '../../model/state';
import { entryLabel } from '../../model/entry_label';
import { extentOf, logGrid, nextCell, type GridOptions } from './log_grid';
import { factsOf, lossOf, progressOf } from './log_summary';

const MARKS = { committed: '', stored: '?', lost: '!', learned: '*', snapshot: '', hole: '_', empty: '' };

const COMMANDS: Record<string, string[]> = { bind: ['bind', 'db', 'c1'], lease: ['lease', 'c1'] };

function commandOf(text: string): string[] {
  const [key, value] = text.split('=');
  return value !== undefined ? ['put', key!, value] : (COMMANDS[text] ?? [text]);
}

/**
 * Build a state from one line per replica. `x=1@2` is a write in term 2, `_` a slot without an entry, and `|` the
 * commit index. A line without `|` is a crashed replica.
 */
function cluster(
  protocol: 'raft' | 'multipaxos',
  lines: string[],
  leader: [number, string] = [1, 's1'],
  more: Record<string, Record<string, Fields>> = {},
): Entities {
  useProtocolTerms(protocol);
  const kinds: Record<string, Record<string, Fields>> = { node: {}, memory: {}, vote: {} };
  for (const [index, line] of lines.entries()) {
    const node = `s${index + 1}`;
    const words = line.split(' ');
    kinds.node![node] = { role: 'storage', state: words.includes('|') ? 'up' : 'down' };
    const role = node === leader[1] ? 'leader' : 'follower';
    if (words.includes('|')) kinds.memory![node] = { chosen: words.indexOf('|'), role, ballot: leader };
    for (const [at, word] of words.filter((one) => one !== '|').entries()) {
      const [command, round = 1] = word.split('@');
      if (word !== '_')
        kinds.vote![`${at + 1}/${node}`] = {
          node,
          slot: at + 1,
          ballot: [Number(round), 's1'],
          value: [commandOf(command!)],
        };
    }
  }
  const constants = { heartbeat_us: 1, terms: protocol === 'raft' };
  return stateOf({
    ...kinds,
    run: { run: { constants } },
    tally: { leadership: { leader: leader[1] } },
    ...more,
  });
}

/** Return the column numbers, and one line per replica with its cells, its commit marker and its note. */
function drawn(state: Entities, options: Partial<GridOptions> = {}): string[] {
  const { columns, rows } = logGrid(state, { columns: 4, ...options });
  const lines = rows.map(({ cells, committed, note }) => {
    const words = cells.map(({ label, state }) => label + MARKS[state]);
    if (committed !== undefined) words.splice(committed, 0, '|');
    return [...words, note && `(${note})`].join(' ').trim();
  });
  return [columns.map(({ slot, afterGap }) => (afterGap ? `… ${slot}` : slot)).join(' '), ...lines];
}

afterEach(() => useProtocolTerms(''));

describe.each(['raft', 'multipaxos'] as const)('%s', (protocol) => {
  it('gives each replica its own commit marker, and folds lease renewals away', () => {
    const state = cluster(protocol, ['a=1 lease b=2 | c=3', 'a=1 lease | b=2', 'a=1 |']);
    expect(drawn(state)).toEqual(['1 … 3 4', 'a=1 b=2 | c=3?', 'a=1 | b=2?', 'a=1 | (2 behind)']);
  });

  it.each([
    [1, [1, 2, 3]],
    [5, [3, 4, 5]],
  ])('pages back to slot %i, with routine entries', (until, slots) => {
    const state = cluster(protocol, Array(3).fill('a=1 b=2 c=3 lease e=5 f=6 |'), [1, 's1']);
    expect(logGrid(state, { columns: 3, until }).columns.map(({ slot }) => slot)).toEqual(slots);
  });

  it('counts a lag up to the commit index, although its slot has no column', () => {
    const full = 'a=1 lease b=2 lease |';
    expect(drawn(cluster(protocol, [full, full, 'a=1 |'])).at(-1)).toBe('a=1 | (3 behind)');
  });

  it('shows only the latest slots if leases are not logged', () => {
    const run = {
      run: { constants: { heartbeat_us: 1, terms: protocol === 'raft', unlogged_leases: true } },
    };
    const full = 'a=1 b=2 c=3 lease e=5 f=6 |';
    expect(drawn(cluster(protocol, [full, full, 'a=1 |'], [1, 's1'], { run }))).toEqual([
      '2 3 … 5 6',
      'b=2 c=3 e=5 f=6 |',
      'b=2 c=3 e=5 f=6 |',
      '| (5 behind)',
    ]);
  });

  it('remembers a commit that only a crashed leader knew of', () => {
    const commit = {
      1: { node: 's1', voters: ['s1', 's2'], value: [['put', 'x', '1']], at_us: 7_250_000, seq: 9 },
    };
    const state = cluster(protocol, ['x=1', '| x=1', '|'], [2, 's2'], { commit });
    const grid = logGrid(state, { columns: 4 });
    expect(progressOf(state, grid)?.text).toMatch(
      /1 is (committed|chosen), but no running replica knows it yet/,
    );
    expect(
      factsOf(state, grid, 1, grid.rows[1]!.cells[0]!)
        .map(([, value]) => value)
        .slice(1),
    ).toEqual([
      protocol === 'raft' ? 's1, in term 1' : 's1, in ballot 1.s1',
      's1 and s2 (2 needed)',
      'at 7.250 s, when s1 had heard from s1 and s2',
      'committed, but no running replica knows it yet',
    ]);
  });

  it("does not give an overwritten entry its successor's commit", () => {
    const commit = { 1: { node: 's2', voters: ['s2', 's3'], value: [['put', 'y', '2']], at_us: 1, seq: 9 } };
    const state = cluster(protocol, ['| x=7', 'y=2@2 |', 'y=2@2 |'], [2, 's2'], { commit });
    const grid = logGrid(state, { columns: 4 });
    expect(
      factsOf(state, grid, 1, grid.rows[0]!.cells[0]!)
        .map(([, value]) => value)
        .slice(2),
    ).toEqual(['s1 (2 needed)', 'will be overwritten']);
  });

  it('mutes the messages of hidden entries only', () => {
    const state = cluster(protocol, ['| lease x=7', '|', '|']);
    const isFaint = (slot: number, moving = false): boolean => {
      const label = protocol === 'raft' ? ['append', 1, slot] : ['accept', slot];
      return stageStyle(
        state,
        { kind: String(label[0]), src: 's1', dst: 's2', sent_us: 0, arrives_us: 1, label },
        moving,
      ).faint;
    };
    expect([isFaint(1), isFaint(2), isFaint(2, true), isFaint(3)]).toEqual([true, false, false, false]);
  });

  it("keeps the end of a crashed replica's disk in view", () => {
    const full = 'a=1 b=2 c=3 d=4 e=5 f=6 g=7 |';
    expect(drawn(cluster(protocol, [full, full, 'a=1 b=2']))).toEqual([
      '2 … 5 6 7',
      'b=2 e=5 f=6 g=7 |',
      'b=2 e=5 f=6 g=7 |',
      'b=2 (5 behind)',
    ]);
  });

  it('keeps an entry that will be overwritten in view', () => {
    const majority = 'a=1 b=2@2 c=3@2 d=4@2 e=5@2 f=6@2 |';
    const state = cluster(protocol, ['a=1 | x=7', majority, majority], [2, 's2']);
    expect(drawn(state).slice(0, 3)).toEqual(['2 … 4 5 6', '| x=7! (5 behind)', 'b=2 d=4 e=5 f=6 |']);
    expect(lossOf(state, logGrid(state, { columns: 4 }))).toMatch(/^x=7 on s1 will be overwritten: .*2/);
  });

  it('does not call an entry lost while the one that conflicts with it is uncommitted', () => {
    const state = cluster(protocol, ['a=1 | x=7', 'a=1 | y=2@2', 'a=1 |'], [2, 's2']);
    expect(drawn(state).slice(1, 3)).toEqual(['a=1 | x=7?', 'a=1 | y=2?']);
  });

  it.each([[{ slot: 1 }], [{ disputed: [1] }], [{ pod: 'default/db' }]])(
    'goes back to the entry named by %j',
    (options) => {
      expect(drawn(cluster(protocol, ['bind b=2 c=3 d=4 e=5 f=6 |']), options)).toEqual([
        '1 … 4 5 6',
        'db→c1 d=4 e=5 f=6 |',
      ]);
    },
  );

  it('shows a received snapshot', () => {
    const state = cluster(protocol, ['a=1 b=2 c=3 |', 'a=1 b=2 c=3 |', '_ _ c=3 |']);
    expect(drawn(state, { snapshots: new Map([['s3', 2]]) })[3]).toBe('snapshot snapshot c=3 |');
  });

  it('counts the replicas that can vote, not an old entry, while there is no quorum', () => {
    const state = cluster(protocol, ['a=1 |', 'a=1', 'a=1']);
    expect(progressOf(state, logGrid(state, { columns: 4 }))).toMatchObject({
      outage: true,
      votes: 1,
      needed: 2,
    });
  });
});

describe('Raft', () => {
  it.each([
    [['| x=1', '|', '|'], 1, 'Entry 1 has 1 of the 2 copies it needs'],
    [['| x=1', '| x=1', '|'], 1, 'Entry 1 has enough copies, but no leader knows that yet'],
    [
      ['| x=1', '| x=1', '|'],
      3,
      'Entry 1 is on a majority, but no running replica has marked it as committed',
    ],
    [['x=1 |', '| x=1', '|'], 1, 'Entry 1 is committed'],
  ])('describes %j in term %d', (lines, term, expected) => {
    const state = cluster('raft', lines, [term, 's1']);
    expect(progressOf(state, logGrid(state, { columns: 4 }))?.text).toBe(expected);
  });

  it('predicts no loss when a faulty leader has committed an entry of an earlier term', () => {
    const state = cluster('raft', ['x=1 |', '| x=1', 'no-op@2'], [3, 's1']);
    const claims = [{ slot: 1, value: [['put', 'x', '1']] }];
    expect(lossOf(state, logGrid(state, { columns: 4, disputed: [1] }), claims)).toBe('');
  });

  it('predicts no loss for a faulty leader that lacks a committed entry', () => {
    const state = cluster('raft', ['| x=1 y=2', 'z=3@2 |', '| z=3@2'], [3, 's1']);
    expect(lossOf(state, logGrid(state, { columns: 4 }))).toContain('will be overwritten');
    expect(lossOf(state, logGrid(state, { columns: 4, disputed: [1] }))).toBe('');
  });

  it('loses everything after a conflict', () => {
    const state = cluster('raft', ['| lease x=7 y=8', 'no-op@2 |', 'no-op@2 |'], [2, 's2']);
    expect(drawn(state)[1]).toBe('| lease! x=7! y=8! (1 behind)');
    expect(lossOf(state, logGrid(state, { columns: 4 }))).toBe(
      'x=7, y=8 on s1 will be overwritten: entry 1 of term 2 is committed instead',
    );
  });

  it('names a committed entry that no log holds any more', () => {
    const state = cluster('raft', ['no-op@2 |', 'no-op@2 |', 'no-op@2 |'], [2, 's2']);
    const claims = [{ slot: 1, value: [['put', 'x', '1']] }];
    expect(lossOf(state, logGrid(state, { columns: 4 }), claims)).toBe(
      'x=1 was committed as entry 1, and is lost: no-op of term 2 replaced it',
    );
  });
});

describe('Multi-Paxos', () => {
  it('shows holes, and values that a replica fetched in place of its own vote', () => {
    const state = cluster('multipaxos', ['a=1@2 b=2@2 c=3@2 |', 'a=1@2 b=2@2 c=3@2 |', 'x=7 | _ c=3@2']);
    expect(drawn(state)[3]).toBe('a=1* | _ c=3? (1 behind)');
  });

  it('counts the votes of a chosen slot before any replica has learned that', () => {
    const state = cluster('multipaxos', ['| x=1', '| x=1', '|']);
    expect(progressOf(state, logGrid(state, { columns: 4 }))?.text).toBe('Slot 1 has 2 of 3 votes');
  });

  it('does not call a vote lost if a later ballot chose the same value', () => {
    expect(drawn(cluster('multipaxos', ['x=7@2 |', 'x=7@2 |', '| x=7']))[3]).toBe('| x=7?');
  });
});

it.each([
  [[['put', 'x', '2']], 'x=2'],
  [[['put', 'k6', 'w1-1234']], 'k6=…34'],
  [[['put', 'customers/4711', 'a']], 'write'],
  [[['cas', 'x', '1', '2']], 'x:1→2'],
  [
    [
      ['lease', 'c1'],
      ['bind', 'job-1-3', 'c2'],
    ],
    'A→c2',
  ],
  [[['bind', 'job-1-3', 'gpu-worker-42']], 'place A'],
  [[['status', 'job-1-3', 'Succeeded']], 'A done'],
  [[['create', 'Job', 'job-']], 'submit'],
  [[['reconfigure', 1, 'remove', 's2']], 'drop s2'],
  [
    [
      ['lease', 'c1'],
      ['lease', 'c2'],
      ['lease', 'c3'],
      ['more', 5],
    ],
    'batch',
  ],
  [[['create', 'Pod', 'job-1-3']], 'new A'],
  [[['create', 'Pod', 'job-9-3-r2']], 'new'],
  [[['register', 'c1']], 'c1 joins'],
  [[['node', 'c1', 'NodeStatusUnknown']], 'c1 lost'],
  [[['open-session']], 'connect'],
  [[['read-objects']], 'read'],
  [[], 'no-op'],
])('labels %j as %s', (value, expected) => {
  expect(entryLabel(stateOf({ 'task-number': { 'default/job-1-3': { number: 0 } } }), value)).toBe(expected);
});

it.each([
  [{ restartCount: 0, state: { running: {} } }, 'A runs'],
  [{ restartCount: 0, state: { waiting: { reason: 'CrashLoopBackOff' } } }, 'A status'],
  [{ restartCount: 3, state: { running: {} } }, 'A status'],
])('labels the report of a pod with the container %j as %s', (container, expected) => {
  const Pod = { 'default/web-1': { status: { containerStatuses: [container] } } };
  const state = stateOf({ Pod, 'task-number': { 'default/web-1': { number: 0 } } });
  expect(entryLabel(state, [['status', 'web-1', 'Running']])).toBe(expected);
});

it.each([
  [[0, 1], 'ArrowRight', [0, 2]],
  [[0, 2], 'ArrowRight', [0, 2]],
  [[0, 2], 'ArrowDown', [2, 0]],
  [[0, 2], 'ArrowUp', [0, 2]],
  [[0, 2], 'Home', [0, 0]],
  [[1, 5], '', [0, 2]],
] as const)('moves the focus from %j with "%s" to %j', (from, key, expected) => {
  const { rows } = logGrid(cluster('raft', ['a=1 b=2 c=3 |', '|', 'a=1 |']), { columns: 4 });
  expect(nextCell(rows, from, key)).toEqual(expected);
});

it.each([
  [['| a@2 b@3 c@4', '| a@2 d@5', '| a@2 d@5'], '', 'is committed, but no running replica knows'],
  [['| a@2 b@3', '| a@2', '|'], '', 'is on a majority'],
  [['| a@2', '| a@2', '| b@3'], 's1', "only with an entry of the leader's own term"],
  [['| a@2 c@4', '| a@2 c@4', '| b@3'], 's1', 'no leader knows that yet'],
])('describes the first entry of %j, led by "%s"', (lines, leader, expected) => {
  const state = cluster('raft', lines, [4, leader]);
  expect(progressOf(state, logGrid(state, { columns: 9 }))?.text).toContain(expected);
});

it('measures only the labels that a narrow cell must show', () => {
  expect(extentOf(cluster('raft', ['| no-op x=1']))).toEqual({ slots: 2, labelLength: 3 });
  expect(extentOf(cluster('raft', ['| deploy x=1'])).labelLength).toBe(6);
});

it.each([
  ['raft', ['lost']],
  ['external', ['stored']],
])('predicts an overwrite only for a built-in protocol: %s', (protocol, states) => {
  const run = { run: { constants: { heartbeat_us: 1, terms: true, protocol } } };
  const state = cluster('raft', ['a@2 |', 'a@2 |', '| b@1'], [2, 's1'], { run });
  const grid = logGrid(state, { columns: 4 });
  expect(grid.rows[2]!.cells.map((cell) => cell.state)).toEqual(states);
  expect(lossOf(state, grid) === '').toBe(protocol === 'external');
});

describe('the shared prefix', () => {
  const SAME = 'a=1 a=2 a=3 a=4 a=5 a=6';
  const ALL = `${SAME} |`;

  it.each<[string, string[], Partial<GridOptions>, number | undefined, number[]]>([
    ['keeps the latest entries', [ALL, ALL, ALL], {}, 4, [5, 6]],
    ['ends before what a replica lacks', [ALL, ALL, 'a=1 a=2 a=3 a=4 |'], {}, 2, [3, 4, 5, 6]],
    ['ends with the disk of a crashed replica', [ALL, ALL, 'a=1 a=2 a=3 a=4'], {}, 2, [3, 4, 5, 6]],
    ['keeps the slot that is pointed at', [ALL, ALL, ALL], { slot: 3 }, 2, [3, 4, 5, 6]],
    ['is empty if a replica has nothing', [ALL, ALL, '|'], {}, undefined, [2, 3, 4, 5, 6]],
    [
      'ends before entries that differ',
      [ALL, ALL, ALL.replace('a=2', 'b=2')],
      {},
      undefined,
      [2, 3, 4, 5, 6],
    ],
    ['is open while the reader pages', [ALL, ALL, ALL], { until: 4 }, undefined, [1, 2, 3, 4, 5]],
  ])('%s', (_name, lines, options, until, slots) => {
    const { fold, columns } = logGrid(cluster('multipaxos', lines), {
      columns: 5,
      keepShared: 2,
      ...options,
    });
    expect([fold?.until, columns.map(({ slot }) => slot)]).toEqual([until, slots]);
  });
});
