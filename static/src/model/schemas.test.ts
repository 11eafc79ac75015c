import { expect, it } from 'vitest';
import { SCHEMAS_KEPT_MAX, STUB, withoutSchemas } from './schemas';

it('schemas are blanked, and other lines keep their numbers', () => {
  const text = [
    'versions:',
    '- name: v1',
    '  schema:',
    '    openAPIV3Schema:',
    '      description: |-',
    '        Text',
    '',
    '      type: object',
    '  served: true',
    '---',
    'kind: Pod',
  ];
  const padding = `${'#'.repeat(SCHEMAS_KEPT_MAX)}\n`;
  expect(withoutSchemas(text.join('\n'))).toBe(text.join('\n'));
  expect(
    withoutSchemas(padding + text.join('\n'))
      .slice(padding.length)
      .split('\n'),
  ).toEqual([...text.slice(0, 3), `    openAPIV3Schema: ${STUB}`, '', '', '', '', ...text.slice(8)]);
});

it('a manifest without schemas is unchanged', () =>
  expect(withoutSchemas('kind: Pod\n')).toBe('kind: Pod\n'));
