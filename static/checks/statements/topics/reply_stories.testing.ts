/** Stories in which promises report a value, requests are refused, and entries are replaced. */
import { on, split, type Step, type Story } from '../story.testing';

const WRITE = { type: 'put-key', client: 'w1', key: 'x', value: '7' };
const HEAL = { type: 'heal-network' };
const intervalUs = 100_000;
/** Only s1 and s2 store the write. */
const MINORITY_WRITE: Step = [0.8, split('s1', 's2', 'w1'), { ...WRITE, via: 's1' }];

export const REPLY_STORIES: Record<string, Story> = {
  'a promise reports a write in time': {
    intervalUs,
    steps: [MINORITY_WRITE, [2, ...on('kill', 's1', 's5'), HEAL, ...on('time-out', 's4')]],
  },
  'a promise reports a write too late': {
    intervalUs,
    steps: [
      MINORITY_WRITE,
      [0, ...on('kill', 's1'), HEAL, { type: 'delay-link', src: 's2', dst: 's4', delay_us: 600_000 }],
      [3, ...on('time-out', 's4')],
    ],
  },
  ...Object.fromEntries(
    ['explore', 'explore:raft'].map((scenario): [string, Story] => [
      `an old leader is rejected, and its write is replaced, in ${scenario}`,
      { scenario, intervalUs: 200_000, steps: [MINORITY_WRITE, [1.5, ...on('time-out', 's4')], [3, HEAL]] },
    ]),
  ),
  'the Raft voters support a rival': {
    scenario: 'explore:raft',
    intervalUs,
    steps: [
      [0.1, ...on('kill', 's1'), split('s5')],
      [1, ...on('time-out', 's3')],
      [0.5, ...on('kill', 's3')],
      [1, HEAL, ...on('time-out', 's5')],
    ],
  },
  'the Raft voters are in a later term': {
    scenario: 'explore:raft',
    intervalUs,
    steps: [
      [2, ...on('kill', 's5'), ...on('time-out', 's3')],
      [2, ...on('time-out', 's2')],
      [0.5, ...on('kill', 's2')],
      [1, ...on('restart', 's5'), ...on('time-out', 's5')],
    ],
  },
};
