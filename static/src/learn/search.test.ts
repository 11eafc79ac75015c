import { expect, it } from 'vitest';
import { bestMatches } from './search';

const ITEMS = Object.entries({
  phases: 'Why does Paxos need two phases? Paxos 为什么需要两个阶段？',
  timeout: 'Did my timed-out write happen? 超时的写入到底生效了吗？',
  leaders: 'Can there be two leaders at once? 会同时出现两个领导者吗？',
  crash: 'When the leader crashes 领导者宕机之后',
  retry: 'A retry storm 重试风暴',
}).map(([id, text]) => ({ id, text }));

it.each([
  ['a question in other words', 'why two phases?', ['phases']],
  ['every item with a word', 'Leader', ['leaders', 'crash']],
  ['only the items with all words, if there are any', 'leader crashed', ['crash']],
  ['the items with most words otherwise', 'write timed out yesterday', ['timeout']],
  ['a long question with two known words', 'Is it safe to resend a write that timed out late?', ['timeout']],
  ['another form of a word', 'retries', ['retry']],
  ['an unfinished word', 'pax', ['phases']],
  ['a filler on its own', 'why', ['phases']],
  ['a Chinese question', '领导者宕机了怎么办', ['crash']],
  ['both scripts without a space', 'ｐａｘｏｓ两个阶段', ['phases']],
  ['nothing inside a word', 'ash', []],
  ['nothing for one stray word', 'two purple elephants', []],
  ['nothing for punctuation', '(.*[', []],
])('finds %s', (_, query, expected) => {
  expect(bestMatches(query, ITEMS).map(({ id }) => id)).toEqual(expected);
});
