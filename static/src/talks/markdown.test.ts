import { expect, it } from 'vitest';
import { toHtml, toPlainText } from './markdown';

function rendered(source: string): HTMLElement {
  return Object.assign(document.createElement('div'), { innerHTML: toHtml(source) });
}

const texts = (source: string, selector: string): string[] =>
  [...rendered(source).querySelectorAll(selector)].map(({ textContent }) => textContent);

it.each([
  ['A **quorum** decides', 'strong', ['quorum']],
  ['这是**“多数派”**的决定，**注意：**下一步', 'strong', ['“多数派”', '注意：']],
  ['3. a\n1. b\n   - c\n1. d', '.marker', ['3.', '4.', '•', '5.']],
  ['| n | f |\n|---|---|\n| 5 | 2 |', 'td', ['5', '2']],
  ['```py\nif a < b: pass\n```', '.hljs-keyword', ['if', 'pass']],
  ['```unknown\n<b>a</b>\n```', 'pre code', ['<b>a</b>\n']],
  ['多数派是$n/2$个', 'math', ['n/2']],
  ['$$\\frac{a}{b}$$', 'math[display=block] mfrac', ['ab']],
  ['So $\\frac{<b>$ fails', '.mistake', ['\\frac{<b>']],
  ['$$\\begin{alignat}{1}a\\end{alignat}$$', 'mi', ['a']],
  ['$$\\begin {alignat} {999999999}a\\end{alignat}$$', '.mistake', [expect.stringContaining('999')]],
  ['$\\def\\a{xx}\\a\\a$', '.mistake', ['\\def\\a{xx}\\a\\a']],
])('renders %j', (source, selector, expected) => expect(texts(source, selector)).toEqual(expected));

it.each(['$5 and $6', '$5-$6', '价格是$5和$6', 'From $5 to 6 $', '<img src=x onerror=alert(1)> <b>a</b>'])(
  'leaves %j as text',
  (source) => {
    expect(texts(source, '*')).toEqual([source]);
  },
);

it.each([
  ['https://example.org/a', true],
  ['HTTP://example.org', true],
  ['mailto:a@example.org', true],
  ['javascript:alert(1)', false],
  ['data:text/html,a', false],
  ['file:///a', false],
  ['//example.org', false],
  ['/api/v1/runs', false],
])('decides whether %s is a link', (url, isLink) => {
  expect(texts(`[a](${url})`, 'a[target=_blank][rel~=noreferrer]')).toEqual(isLink ? ['a'] : []);
});

it.each([
  '![a](https://example.org/a.png)',
  '$\\includegraphics{https://example.org/a.png}$',
  '$\\href{javascript:alert(1)}{a}$',
  '$\\style{background:url(https://example.org)}{a}$',
])('fetches and runs nothing for %j', (source) => {
  expect(rendered(source).querySelector('[src], [href^=javascript], [style*=url]')).toBeNull();
});

it('gives the words without their markup', () => {
  expect(toPlainText('**A** [b](https://example.org)\n\n- `c`\n- $d$')).toBe('A b\n• c\n• d');
});
