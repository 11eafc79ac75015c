import * as fc from 'fast-check';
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
  ['$\\newcommand{\\q}{Q}\\q\\cap\\q$', 'mi', ['Q', 'Q']],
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

const grid = (rows: number, columns: number, cell: string, bar: string, end: string): string =>
  Array(rows).fill(Array(columns).fill(cell).join(bar)).join(end);
const matrix = (name: string, body: string): string => `$$\\begin{${name}}${body}\\end{${name}}$$`;

it.each([
  [
    'a full table',
    `${grid(1, 8, 'a', '|', '')}\n${grid(1, 8, ':-:', '|', '')}\n${grid(120, 8, '1', '|', '\n')}`,
    'td',
    960,
  ],
  ['a table with short rows', `a|b|c|d|e|f\n-|-|-|-|-|-\n${'|1|\n'.repeat(20)}`, 'td', 120],
  ['a full matrix', matrix('pmatrix', grid(30, 30, '1', '&', '\\\\')), 'mtd', 900],
  ['empty aligned equations', matrix('align', grid(10, 10, '', '&', '\\\\')), 'mtr', 10],
  ['many formulas', '$a$ '.repeat(500), 'math', 500],
  ['many lines', 'a\n'.repeat(200), 'br', 199],
  ['a continued fraction', `$${'1+\\frac1{'.repeat(12)}x${'}'.repeat(12)}$`, 'mfrac', 12],
  ['a long reaction', `$\\ce{${'2H2 + O2 -> 2H2O + '.repeat(20)}H}$`, 'math', 1],
  ['a long list', '- a\n'.repeat(500), 'li', 500],
])('renders %s', (_name, source, selector, count) => {
  expect(rendered(source).querySelectorAll(selector)).toHaveLength(count);
});

// Without a limit on the steps, several of these would never end.
it.each([
  ['a ragged table', `${'|a'.repeat(250)}\n${'|-'.repeat(250)}\n${'a\n'.repeat(499)}`],
  ['a ragged matrix', matrix('matrix', `${'a&'.repeat(490)}${'\\\\a'.repeat(326)}`)],
  ['a count of columns', '$$\\begin{alignat}{999999999}a\\end{alignat}$$'],
  ['a count from a macro', '$$\\def\\n{Infinity}\\begin{alignat}{\\n}a\\end{alignat}$$'],
  ['a macro that doubles', '$\\def\\a#1{\\a{#1#1}}\\a x$'],
  ['nested macros', `$\\def\\a#1{#1#1#1#1}${'\\a{'.repeat(20)}x${'}'.repeat(20)}$`],
  [
    'copies of arguments',
    `$\\def\\b#1{${'#1'.repeat(300)}}\\def\\a#1{\\b{${'#1'.repeat(150)}}}\\a{${'x'.repeat(200)}}$`,
  ],
  [
    'such copies without a definition',
    `$\\set{\\set{${'##1'.repeat(300)}}{${'#1'.repeat(150)}}}{${'x'.repeat(200)}}$`,
  ],
  ['nested groups', `$${'{'.repeat(400)}x${' y}'.repeat(400)}$`],
  ['nested quotations', `${'>'.repeat(90)} a`],
])('shows %s as its source', (_name, source) => {
  expect(texts(source, '.mistake')).toEqual([expect.stringContaining(source.replaceAll('$', ''))]);
  expect(toPlainText(source).length).toBeLessThanOrEqual(source.length);
});

it('renders the rest of a text whose formula costs too much, and the next text', () => {
  expect(texts('*a* $\\def\\a#1{\\a{#1#1}}\\a x$ $b$', 'em, math')).toEqual(['a', 'b']);
});

it('gives HTML in proportion to any text', () => {
  const examples = [
    [
      [
        [`[a]: https://example.org/${'长'.repeat(900)}\n\n`, 1],
        ['[a] ', 250],
      ],
    ],
  ] as [string, number][][][];
  const pieces =
    String.raw`$$ $ \begin{matrix} \end{matrix} & \\ { } \def\a#1{ #1 \a \sqrt |a |- [a] > * - a`.split(' ');
  const repeated = fc.tuple(fc.constantFrom(...pieces, '\n'), fc.constantFrom(1, 1, 1, 3, 200));
  fc.assert(
    fc.property(fc.array(repeated, { maxLength: 12 }), (parts) => {
      const source = parts
        .map(([piece, count]) => piece.repeat(count))
        .join('')
        .slice(0, 2_000);
      expect(toHtml(source).length).toBeLessThanOrEqual(140 * (source.length + 20));
    }),
    { seed: 1, examples: examples as never },
  );
});

it('gives the words without their markup', () => {
  expect(toPlainText('**A** [b](https://example.org)\n\n- `c`\n- $d$')).toBe('A b\n• c\n• d');
});
