import { expect, it } from 'vitest';
import { around, differences, editable } from './yaml_text';

const pod = (image: string, resourceVersion = '1001') => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', uid: 'api1.1.1', resourceVersion },
  spec: { containers: [{ name: 'c', image }] },
  status: { phase: 'Running' },
});

it('leaves to the server what it says', () => {
  expect(editable(pod('nginx'))).toBe('apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n  uid: api1.1.1\nspec:\n  containers:\n    - name: c\n      image: nginx\n');
});

it('marks the lines that differ, and not the version that every write changes', () => {
  const marked = differences(pod('nginx'), pod('httpd', '1002')).filter((line) => line.mark !== '');
  expect(marked).toEqual([
    { text: '      image: nginx', mark: '-' },
    { text: '      image: httpd', mark: '+' },
  ]);
});

it('shows what is near a change, and leaves out the rest', () => {
  const shown = around(differences(pod('nginx'), pod('httpd')), 1).map((line) => line.text);
  expect(shown).toEqual(['…', '    - name: c', '      image: nginx', '      image: httpd', 'status:', '…']);
});

it('takes an object that is new as a whole', () => {
  expect(differences(null, pod('nginx')).every((line) => line.mark === '+' || line.text === '')).toBe(true);
});
