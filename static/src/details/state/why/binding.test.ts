import { expect, it } from 'vitest';
import type { Landmark } from '../../../history/types';
import { bindingText } from './binding';

const ATTEMPT = { node: 'c5', atUs: 13_292_000, ballot: '1.s1', attempt: 1 };
const PICKED = 'The scheduler picked c5 at 13.292 s, in ballot 1.s1, attempt 1.';

const bound = (pod: string, pickedUs: number, atUs: number): Landmark =>
  ({ tag: 'pod-bound', atUs, fields: { pod, attempt: { at_us: pickedUs } } }) as unknown as Landmark;

it('dates a binding that the next leader committed by its commit, not by the choice', () => {
  expect(bindingText([bound('default/a', 13_292_000, 18_349_000)], 'default/a', ATTEMPT)).toBe(
    `${PICKED} The pod was bound at 18.349 s, once the log had committed that choice.`,
  );
});

it('does not use the binding of another pod, or of a later pod with the same name', () => {
  const others = [bound('default/b', 13_292_000, 14_000_000), bound('default/a', 30_000_000, 31_000_000)];
  expect(bindingText(others, 'default/a', ATTEMPT)).toBe(PICKED);
});
