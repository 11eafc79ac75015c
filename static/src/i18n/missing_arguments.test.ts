import { expect, it } from 'vitest';
import { Catalog } from './runtime';

const catalog = new Catalog('en', {
  test: `
plain = from { $node }
named = { NAME($node) }
selected = { $node ->
    [s1] first
   *[other] another
  }
optional = done{ OPTIONAL($node, before: " on ") }
guarded = { HAS($node) ->
    [yes] on { $node }
   *[no] nowhere
  }
`,
});

// vitest.setup.ts turns the console error into an exception.
it.each(['plain', 'named', 'selected'])('fails the test if the message "%s" lacks its argument', (id) => {
  expect(() => catalog.text(id, {})).toThrow(`Missing message argument: $node in ${id}`);
  expect(() => catalog.parts(id, {})).toThrow(`Missing message argument: $node in ${id}`);
});

it.each([
  ['optional', {}, 'done'],
  ['guarded', {}, 'nowhere'],
  ['plain', { node: '{$node}' }, 'from {$node}'],
])('accepts the message "%s" with %j', (id, fields, expected) => {
  expect(catalog.text(id, fields)).toBe(expected);
});
