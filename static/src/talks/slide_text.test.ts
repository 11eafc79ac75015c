import { expect, it } from 'vitest';
import { blocksOf, breakItem, isSubtitle, withoutSecondMarker } from './slide_text';

it.each([
  ['', []],
  ['One\n\nTwo\n', [['One'], [''], ['Two']]],
  ['Agenda\n- a\n* b\n  - c\nEnd', [['Agenda'], ['•a', '•b', ' •c'], ['End']]],
  ['1. a\r\n7) b\n3、丙', [['1.a', '7.b', '3.丙']]],
  ['-5 degrees\n1.5 s later\n*bold*', [['-5 degrees'], ['1.5 s later'], ['*bold*']]],
])('finds the lines and lists of %j', (text, blocks) => {
  const found = blocksOf(text).map((lines) =>
    lines.map((one) => ' '.repeat(one.depth) + one.marker + one.text),
  );
  expect(found).toEqual(blocks);
});

it.each([
  ['', true],
  ['Platform team\n4 January', true],
  ['- one item', false],
  ['a\nb\nc\nd', false],
  ['long '.repeat(40), false],
])('decides whether %j is a subtitle', (text, expected) => expect(isSubtitle(text)).toBe(expected));

it.each([
  ['- a|', '- a\n- |'],
  ['Agenda\n9. a|b\nEnd', 'Agenda\n9. a\n10. |b\nEnd'],
  ['1. a\n  * b|', '1. a\n  * b\n  * |'],
  ['1、甲|', '1、甲\n2、|'],
  ['- a\n- |\nEnd', '- a\n|\nEnd'],
  ['- |a', '- \n- |a'],
  ['|- a', undefined],
  ['- a\nplain|', undefined],
])('turns %j into %j on Enter', (before, after) => {
  const broken = breakItem(before.replace('|', ''), before.indexOf('|'));
  expect(broken && `${broken.text.slice(0, broken.caret)}|${broken.text.slice(broken.caret)}`).toBe(after);
});

it.each([
  ['- a\n- - |', '- a\n- |'],
  ['1. a\n2. 2. |b', '1. a\n2. |b'],
  ['- a - |', undefined],
  ['2. 3. |', undefined],
])('turns %j into %j when a marker is typed twice', (before, after) => {
  const kept = withoutSecondMarker(before.replace('|', ''), before.indexOf('|'));
  expect(kept && `${kept.text.slice(0, kept.caret)}|${kept.text.slice(kept.caret)}`).toBe(after);
});
