import { expect, test } from 'vitest';
import type { Access } from '../wire/socket';
import { describeOwnership, ownerText } from './ownership';

const ACCESS: Access = { role: 'student', student: '', in_class: true, whose: 'own', owner_name: 'Ana', projected: '' };

test.each<[Partial<Access>, string, string | undefined]>([
  [{ role: 'drive', whose: 'default' }, 'Shared cluster', 'copy'],
  [{ role: 'watch', whose: 'anyone' }, 'Shared sandbox', undefined],
  [{}, 'Your sandbox', undefined],
  [{ whose: 'lecturer' }, 'Lecturer’s cluster (view only)', 'copy'],
  [{ whose: 'student', projected: 'r1' }, 'Ana’s sandbox (view only)', 'copy'],
  [{ role: 'drive', whose: 'student' }, 'Ana’s sandbox', 'project'],
  [{ role: 'drive', whose: 'student', owner_name: '', projected: 'r1' }, 'A former student’s sandbox', 'unproject'],
  [{ role: 'drive', whose: 'lecturer', projected: 'r2' }, 'Lecturer’s cluster', 'unproject'],
])('%o is labelled "%s"', (access, label, action) => {
  expect(describeOwnership({ ...ACCESS, ...access }, 'r1', false)).toEqual({ label, action });
});

test('the lecturer is told that the class sees the run', () => {
  const { label } = describeOwnership({ ...ACCESS, role: 'drive', whose: 'lecturer' }, 'r1', false, true);
  expect(label).toBe('On the class’s screen');
});

test.each([
  ['', 'Lecturer’s cluster'],
  ['lecturer', 'Lecturer’s cluster'],
  ['ana', 'Your sandbox'],
  ['ben', 'A classmate’s sandbox'],
])('in a student’s list, a run of "%s" is "%s"', (owner, text) => {
  expect(ownerText({ owner }, { ...ACCESS, student: 'ana' })).toBe(text);
});
