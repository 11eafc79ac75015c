import { expect, it } from 'vitest';
import { messageLabel, shortMessageLabel } from './message_labels';

it.each([
  [['request', 'open-session'], 'open session'],
  [['request', 'put', 'y', '2'], 'put y=2'],
  [['request', 'get', 'k4'], 'get k4'],
  [['request', 'cas', 'k4', '1', '2'], 'cas k4: 1 → 2'],
  [['request', 'append', 'k4', '7'], 'append k4 + 7'],
  [['request', 'lease', 'c1'], 'lease of c1'],
  [['request', 'create', 'Job', 'count'], 'create Job count'],
  [['request', 'a-plugin-operation'], 'a plugin operation'],
  [['reply', 'not-leader'], 'reply not leader'],
  [['accept', 46], 'accept 46'],
  [['append', 46, 46], 'append 46'],
  [['append', 46, 48], 'append 46–48'],
  [['append', 46, 45], 'append'],
  [['vote', 'yes'], 'vote yes'],
  [['program', 'echo_ok'], 'echo_ok'],
  [['Gossip', 'round=3'], 'Gossip round=3'],
])('describes the message %j as "%s"', (label, expected) => {
  expect([messageLabel(label), shortMessageLabel(label)]).toEqual([expected, expected]);
});

it('shortens a long label for a drawing', () => {
  expect(shortMessageLabel(['request', 'put', 'customers/4711/address', 'x'])).toBe('put customers/4711/…');
});
