import { ACTIONS_MAX } from '../contract/constants.gen';
import { expect, test } from 'vitest';
import { batch } from '../wire/batch';
import { actionLabel, whyNotPrepared } from './actions';

const kill = (node: string) => ({ type: 'kill-node', node });
const manifest = (object: object) => ({ type: 'submit-manifest', manifest: JSON.stringify([object]) });

test('a label names every command of its action', () => {
  expect(actionLabel({ type: 'put-key', client: 'w1', key: 'x', value: '7' })).toBe('Write x=7');
  expect(actionLabel(batch([kill('s1'), kill('s2')]))).toMatch(/^Kill s1.+kill s2$/);
});

test('a Secret, a large manifest, YAML and a seventh action are not prepared', () => {
  expect(whyNotPrepared(manifest({ kind: 'Pod' }), ACTIONS_MAX - 1)).toBe('');
  expect(whyNotPrepared(manifest({ kind: 'Secret' }), 0)).toContain('Secret');
  expect(whyNotPrepared(manifest({ note: 'x'.repeat(20_000) }), 0)).toContain('too large');
  expect(whyNotPrepared({ type: 'submit-manifest', manifest: 'kind: Pod' }, 0)).toContain('YAML');
  expect(whyNotPrepared(kill('s1'), ACTIONS_MAX)).toContain('6 actions');
});
