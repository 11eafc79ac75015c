import { expect, it } from 'vitest';
import { wrapText } from './image';

it.each([
  ['', []],
  ['s1 was killed', ['s1 was', 'killed']],
  ['a b c d e', ['a b c d', 'e']],
  ['incomprehensibilities are', ['incompre', 'hensibil', 'ities', 'are']],
  ['s1 领导者崩溃后开始选举', ['s1 领导者崩溃', '后开始选举']],
])('%j wraps to lines of eight characters', (text, lines) => expect(wrapText(text, 8, (line) => line.length)).toEqual(lines));
