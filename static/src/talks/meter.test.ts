import { expect, it } from 'vitest';
import { metered } from '../../metering';
import { spend, weigh, withinSteps } from './meter';

const [ITEMS, TEXT] = [Array(10_000).fill(0), 'a'.repeat(100_000)];

function run(code: string): unknown {
  const work = new Function('$spend', '$weigh', 'items', 'text', metered(code).replace(/^import .*?;/, ''));
  return withinSteps(100, () => work(spend, weigh, ITEMS.slice(), TEXT));
}

it.each([
  'for (const item of items);',
  'items.forEach(() => {})',
  '[].push(...items)',
  '[].push.apply([], items)',
  'items.splice(0, 1)',
  'items.unshift(0)',
  '[].concat(items)',
  'new Array(1e6).fill(0)',
  '"a".repeat(1e6).toUpperCase()',
  'text.replace(/b/g, "")',
  '/b/.test(text)',
])('stops %s', (code) => expect(() => run(code)).toThrow(RangeError));

it.each([
  ['items.push(1); items.pop(); text.charAt(1)', 'items.length', 10_000],
  ['let a = [1]; for (const b of [2]) a = a.concat(b);', '[...a].join("")', '12'],
  ['const a = {}', 'a.b?.c.slice(1)', undefined],
])('runs %s', (code, result, expected) => expect(run(`${code}; return(${result})`)).toBe(expected));
