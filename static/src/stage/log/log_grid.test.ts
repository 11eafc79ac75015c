import { afterEach, describe, expect, it } from 'vitest';
import { useProtocolTerms } from '../../i18n';
import { stateOf } from '../../model/fixture';
import { stageStyle } from '../../model/routine_messages';
import type { Entities, Fields } from '../../model/state';
import { entryLabel } from '../../model/entry_label';
import { BAR, CELL, GAP, logGrid, nextCell, type GridOptions } from './log_grid';
import { factsOf, lossOf, progressOf } from './log_summary';

const MARKS = { committed: '', stored: '?', lost: '!', learned: '*', snapshot: '', hole: '_', empty: '' };

const ROOM = 9 * CELL;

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

/** Return the column numbers, and one line per replica with its cells (a bar is a dot), its commit marker and its note. */
function drawn(state: Entities, options: Partial<GridOptions> = {}): string[] {
  const { columns, rows } = logGrid(state, { room: ROOM, ...options });
  const lines = rows.map(({ cells, committed, note }) => {
    const words = cells.map(({ label, state, copy }) => (label || (copy ? '.' : '')) + MARKS[state]);
    if (committed !== undefined) words.splice(committed, 0, '|');
    return [...words, note && `(${note})`].join(' ').trim();
  });
  return [columns.map(({ slot, afterGap }) => (afterGap ? `… ${slot}` : slot)).join(' '), ...lines];
}

afterEach(() => useProtocolTerms(''));

describe('a replaced entry', () => {
  const LOG = 'a=1 b=1 leader-started@2 |';
  const commit = { 3: { voters: [], value: [['leader-started']], displaced: { s2: [commandOf('x=7')] } } };
  const replaced = () => cluster('raft', [LOG, LOG, LOG], [2, 's1'], { commit });

  it('is named after the cells of the replica that had it', () => {
    expect(drawn(replaced()).slice(1, 3)).toEqual(['a=1 b=1 no-op |', 'a=1 b=1 no-op | (replaced x=7)']);
  });

  it('takes the room of older entries, unless a text may refer to them', () => {
    expect(drawn(replaced(), { room: 3 * CELL })[2]).toBe('no-op | (replaced x=7)');
    expect(drawn(replaced(), { room: 3 * CELL, isGuided: true })[2]).toBe('a=1 b=1 no-op |');
  });

  it('is left out if it does not fit, or if a lesson asks about it', () => {
    expect(drawn(replaced(), { room: 2 * CELL })[2]).toBe('b=1 no-op |');
    expect(drawn(replaced(), { hideLosses: true })[2]).toBe('a=1 b=1 . |');
  });
});

it.each([
  [5 * CELL, 'a=1 b=1 c=1 (on disk)'],
  [3 * CELL, 'a=1 b=1 c=1'],
])('keeps whole logs under manual delivery, and a note only if it fits in %i', (room, row) => {
  const state = cluster('raft', ['a=1 b=1 c=1 |', 'a=1 b=1 c=1'], [1, 's1'], { delivery: { delivery: {} } });
  expect(drawn(state, { room })[2]).toBe(row);
});

describe.each(['raft', 'multipaxos'] as const)('%s', (protocol) => {
  it("shows every slot, and labels only the user's entries", () => {
    const state = cluster(protocol, ['a=1 lease bind | lease', 'a=1 lease | bind', 'a=1 |']);
    expect(drawn(state)).toEqual(['1 2 3 4', 'a=1 . db on c1 | .?', 'a=1 . | db on c1?', 'a=1 |']);
  });

  it.each<[Partial<GridOptions>, string]>([
    [{}, '. . |'],
    [{ slots: [2] }, '. lease |'],
    [{ isGuided: true }, 'no-op . |'],
  ])('labels other entries with %j', (options, row) => {
    expect(drawn(cluster(protocol, ['no-op lease |']), options)[1]).toBe(row);
  });

  it.each<[GridOptions['omittedBars'], string]>([
    [undefined, '1 2 3 4 5'],
    ['settled', '2 … 4 5'],
    ['all', '2 … 4'],
  ])('leaves out %s bars', (omittedBars, columns) => {
    const state = cluster(protocol, ['lease a=1 lease b=1 | lease', 'lease a=1 lease b=1 |']);
    expect(drawn(state, { isGuided: true, omittedBars })[0]).toBe(columns);
  });

  it('keeps the bars of a log that has nothing else', () => {
    expect(drawn(cluster(protocol, ['lease lease |']), { isGuided: true, omittedBars: 'all' })[1]).toBe(
      '. . |',
    );
  });

  it('draws the first slots of an empty log for a lesson', () => {
    const state = cluster(protocol, ['|']);
    expect([false, true].map((isGuided) => drawn(state, { isGuided })[0])).toEqual(['', '1 2 3']);
  });

  it('counts a lag that is more than entries on their way', () => {
    const full = 'a=1 lease lease lease lease |';
    expect(drawn(cluster(protocol, [full, full, 'a=1 |'])).at(-1)).toBe('a=1 | (4 behind)');
  });

  it('scrolls a long log by several bars at a time', () => {
    const firstSlot = (count: number) =>
      logGrid(cluster(protocol, [`${'lease '.repeat(count)}|`]), { room: 20 * BAR }).columns[0]!.slot;
    expect([20, 21, 28, 29, 2000].map(firstSlot)).toEqual([1, 9, 9, 17, 1985]);
  });

  it('remembers a commit that only a crashed leader knew of', () => {
    const commit = {
      1: { node: 's1', voters: ['s1', 's2'], value: [['put', 'x', '1']], at_us: 7_250_000, seq: 9 },
    };
    const state = cluster(protocol, ['x=1', '| x=1', '|'], [2, 's2'], { commit });
    const grid = logGrid(state, { room: ROOM });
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
    const grid = logGrid(state, { room: ROOM });
    expect(
      factsOf(state, grid, 1, grid.rows[0]!.cells[0]!)
        .map(([, value]) => value)
        .slice(2),
    ).toEqual(['s1 (2 needed)', 'will be overwritten']);
  });

  it("draws only the messages of the user's entries in the foreground", () => {
    const state = cluster(protocol, ['| lease x=7', '|', '|']);
    const history = { state, landmarks: [], nowUs: 0, cursorSeq: 0, between: () => [] };
    const isFaint = (label: (string | number)[], kind = String(label[0]), dst = 's2'): boolean =>
      stageStyle(history, { kind, src: 's1', dst, sent_us: 0, arrives_us: 1, label }, false).faint;
    const proposal = (slot: number) => (protocol === 'raft' ? ['append', 1, slot] : ['accept', slot]);
    expect([1, 2, 3].map((slot) => isFaint(proposal(slot)))).toEqual([true, false, false]);
    expect([1, 2].map((slot) => isFaint(['commit', slot]))).toEqual([true, false]);
    const write = ['request', 'put', 'x', '8'];
    expect(['s1', 's2'].map((dst) => isFaint(write, 'client-request', dst))).toEqual([false, true]);
  });

  it.each([
    ['x=7', '| x=7! (5 behind)', /^The copy of x=7 on s1 will be overwritten: .*2/],
    ['city=Tromso', '| city=…so! (5 behind)', /^The copy of city=Tromso on s1 will be overwritten/],
    ['lease', '| lease! (5 behind)', /^(Slot|Entry) 2 on s1 will be overwritten/],
  ])('keeps %s in view if it will be overwritten', (entry, row, caption) => {
    const majority = 'a=1 b=2@2 c=3@2 d=4@2 e=5@2 f=6@2 |';
    const state = cluster(protocol, [`a=1 | ${entry}`, majority, majority], [2, 's2']);
    expect(drawn(state, { room: 4 * CELL + GAP }).slice(0, 2)).toEqual(['2 … 4 5 6', row]);
    expect(lossOf(state, logGrid(state, { room: ROOM }))).toMatch(caption);
  });

  it('does not call an entry lost while the one that conflicts with it is uncommitted', () => {
    const state = cluster(protocol, ['a=1 | x=7', 'a=1 | y=2@2', 'a=1 |'], [2, 's2']);
    expect(drawn(state).slice(1, 3)).toEqual(['a=1 | x=7?', 'a=1 | y=2?']);
  });

  it.each([[{ slots: [1] }], [{ disputed: [1] }], [{ pod: 'default/db' }]])(
    'goes back to the entry named by %j',
    (options) => {
      expect(
        drawn(cluster(protocol, ['bind b=2 c=3 d=4 e=5 f=6 |']), { ...options, room: 4 * CELL + GAP }),
      ).toEqual(['1 … 4 5 6', 'db on c1 d=4 e=5 f=6 |']);
    },
  );

  it('shows a received snapshot', () => {
    const state = cluster(protocol, ['a=1 b=2 c=3 |', 'a=1 b=2 c=3 |', '_ _ c=3 |']);
    expect(drawn(state, { snapshots: new Map([['s3', 2]]) })[3]).toBe('snapshot snapshot c=3 |');
  });

  it('counts the replicas that can vote, not an old entry, while there is no quorum', () => {
    const state = cluster(protocol, ['a=1 |', 'a=1', 'a=1']);
    expect(progressOf(state, logGrid(state, { room: ROOM }))).toMatchObject({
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
    [['x=1 |', '| x=1', '|'], 1, 'Committed up to entry 1'],
  ])('describes %j in term %d', (lines, term, expected) => {
    const state = cluster('raft', lines, [term, 's1']);
    expect(progressOf(state, logGrid(state, { room: ROOM }))?.text).toBe(expected);
  });

  it('predicts no loss when a faulty leader has committed an entry of an earlier term', () => {
    const state = cluster('raft', ['x=1 |', '| x=1', 'no-op@2'], [3, 's1']);
    const claims = [{ slot: 1, value: [['put', 'x', '1']] }];
    expect(lossOf(state, logGrid(state, { room: ROOM, disputed: [1] }), claims)).toBe('');
  });

  it('predicts no loss for a faulty leader that lacks a committed entry', () => {
    const state = cluster('raft', ['| x=1 y=2', 'z=3@2 |', '| z=3@2'], [3, 's1']);
    expect(lossOf(state, logGrid(state, { room: ROOM }))).toContain('will be overwritten');
    expect(lossOf(state, logGrid(state, { room: ROOM, disputed: [1] }))).toBe('');
  });

  it('loses everything after a conflict', () => {
    const state = cluster('raft', ['| lease x=7 y=8', 'no-op@2 |', 'no-op@2 |'], [2, 's2']);
    expect(drawn(state)[1]).toBe('| .! x=7! y=8!');
    expect(lossOf(state, logGrid(state, { room: ROOM }))).toBe(
      'The copies of x=7, y=8 on s1 will be overwritten: entry 1 of term 2 is committed instead',
    );
  });

  it('names a committed entry that no log holds any more', () => {
    const state = cluster('raft', ['no-op@2 |', 'no-op@2 |', 'no-op@2 |'], [2, 's2']);
    const claims = [{ slot: 1, value: [['put', 'x', '1']] }];
    expect(lossOf(state, logGrid(state, { room: ROOM }), claims)).toBe(
      'x=1 was committed as entry 1, and is lost: no-op of term 2 replaced it',
    );
  });
});

describe('Multi-Paxos', () => {
  it('shows holes, and values that a replica fetched in place of its own vote', () => {
    const state = cluster('multipaxos', ['a=1@2 b=2@2 c=3@2 |', 'a=1@2 b=2@2 c=3@2 |', 'x=7 | _ c=3@2']);
    expect(drawn(state)[3]).toBe('a=1* | _ c=3? (replaced x=7)');
  });

  it('counts the votes of a chosen slot before any replica has learned that', () => {
    const state = cluster('multipaxos', ['| x=1', '| x=1', '|']);
    expect(progressOf(state, logGrid(state, { room: ROOM }))?.text).toBe('Slot 1 is on 2 of 3 replicas');
  });

  it('does not call a vote lost if a later ballot chose the same value', () => {
    expect(drawn(cluster('multipaxos', ['x=7@2 |', 'x=7@2 |', '| x=7']))[3]).toBe('| x=7?');
  });
});

it.each([
  [[['put', 'x', '2']], 'x=2'],
  [[['put', 'k6', 'w1-1234']], 'k6=…234'],
  [[['put', 'customers/4711', 'a']], 'write'],
  [[['cas', 'x', '1', '2']], 'x:1→2'],
  [
    [
      ['lease', 'c1'],
      ['bind', 'job-1-3', 'c2'],
    ],
    'A on c2',
  ],
  [[['bind', 'job-1-3', 'gpu-worker-42']], 'place A'],
  [[['status', 'job-1-3', 'Succeeded']], 'A done'],
  [[['create', 'Job', 'job-']], 'create'],
  [
    [
      ['job', 'db'],
      ['create', 'Pod', 'db'],
    ],
    'create db',
  ],
  [[['reconfigure', 1, 'remove', 's2']], 'drop s2'],
  [[['status', 'job-1-3', 'Running']], 'A status'],
  [[['node', 'c1', 'KubeletReady']], 'c1 status'],
  [[], 'no-op'],
])('labels %j as %s', (value, expected) => {
  expect(entryLabel(stateOf({ 'task-number': { 'default/job-1-3': { number: 0 } } }), value)).toBe(expected);
});

it.each([
  [[0, 1], 'ArrowRight', [0, 2]],
  [[0, 2], 'ArrowRight', [0, 2]],
  [[0, 2], 'ArrowDown', [2, 0]],
  [[0, 2], 'ArrowUp', [0, 2]],
  [[0, 2], 'Home', [0, 0]],
  [[1, 5], '', [0, 2]],
] as const)('moves the focus from %j with "%s" to %j', (from, key, expected) => {
  const { rows } = logGrid(cluster('raft', ['a=1 b=2 c=3 |', '|', 'a=1 |']), { room: ROOM });
  expect(nextCell(rows, from, key)).toEqual(expected);
});

it.each([
  [['| a@2 b@3 c@4', '| a@2 d@5', '| a@2 d@5'], '', 'is committed, but no running replica knows'],
  [['| a@2 b@3', '| a@2', '|'], '', 'is on a majority'],
  [['| a@2', '| a@2', '| b@3'], 's1', "only with an entry of the leader's own term"],
  [['| a@2 c@4', '| a@2 c@4', '| b@3'], 's1', 'no leader knows that yet'],
])('describes the first entry of %j, led by "%s"', (lines, leader, expected) => {
  const state = cluster('raft', lines, [4, leader]);
  expect(progressOf(state, logGrid(state, { room: ROOM }))?.text).toContain(expected);
});

it.each([
  ['raft', ['lost']],
  ['external', ['stored']],
])('predicts an overwrite only for a built-in protocol: %s', (protocol, states) => {
  const run = { run: { constants: { heartbeat_us: 1, terms: true, protocol } } };
  const state = cluster('raft', ['a@2 |', 'a@2 |', '| b@1'], [2, 's1'], { run });
  const grid = logGrid(state, { room: ROOM });
  expect(grid.rows[2]!.cells.map((cell) => cell.state)).toEqual(states);
  expect(lossOf(state, grid) === '').toBe(protocol === 'external');
});
