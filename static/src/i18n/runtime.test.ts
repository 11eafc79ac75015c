import { FluentResource } from '@fluent/bundle';
import { expect, it } from 'vitest';
import en from './en';
import { Catalog } from './runtime';
import zh from './zh';

it.each([
  ['en', en],
  ['zh', zh],
])('finds every message that Fluent does in %s', (language, files) => {
  const { body } = new FluentResource(Object.values(files).join('\n'));
  expect(new Catalog(language, files).ids).toEqual(body.map(({ id }) => id));
});

it('resolves references to messages and terms that have not been used yet', () => {
  const catalog = new Catalog('en', {
    file: 'a = { b }!\n# Comment\nb =\n    Hello, { -name }\n\n-name = Synod\n',
  });
  expect(catalog.text('a')).toBe('Hello, Synod!');
});
