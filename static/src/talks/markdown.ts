/**
 * Renders the Markdown of a slide, with highlighted code and TeX formulas. HTML stays text, and nothing is fetched.
 *
 * It is loaded on demand by `caption.svelte.ts`, and is built as a file of its own, so it shares no state with the page.
 */
import { tex } from '@mdit/plugin-tex';
import MarkdownIt, { type Token } from 'markdown-it';
import cjkFriendly from 'markdown-it-cjk-friendly';
import temml from 'temml';
import formulaStyle from 'temml/dist/Temml-Local.css?inline';
import { highlight } from './code_languages';
import textStyle from './markdown.css?inline';
import { withinSteps } from './meter';

export const STYLE = formulaStyle + textStyle;
const LINK = /^(https?:\/\/|mailto:)/i;
/** A formula cannot ask for a box larger than this, in em and in points. */
const FORMULA_SIZE_MAX: [number, number] = [20, 400];
/** What a text may cost for each of its characters. A dense table or matrix needs less than half of this. */
const [STEPS_PER_CHAR, HTML_PER_CHAR] = [400, 140];
/** A text counts as this much longer, for the cost that even the shortest has. */
const SPARE_CHARS = 20;

/** The time that a browser needs for the layout grows much faster than the depth of the elements. */
const DEPTH_MAX = 64;

function depthOf(html: string): number {
  let [depth, deepest] = [0, 0];
  for (const [, slash] of html.matchAll(/<(\/?)(?![bh]r>)[^>]*[^/]>/g))
    deepest = Math.max(deepest, (depth += slash ? -1 : 1));
  return deepest;
}

const withinBudget = <T>(source: string, work: () => T): T =>
  withinSteps(STEPS_PER_CHAR * (source.length + SPARE_CHARS), work);

/** Return HTML whose size and cost are in proportion to its source. Otherwise, or after an error, return that source. */
function bounded(source: string, render: () => string): string {
  let reason = '';
  try {
    const html = withinBudget(source, render);
    if (html.length <= HTML_PER_CHAR * (source.length + SPARE_CHARS) && depthOf(html) <= DEPTH_MAX)
      return html;
  } catch (error) {
    reason = (error as Error).message;
  }
  const [text, title] = [source, reason].map(parser.utils.escapeHtml);
  return `<code class="mistake" title="${title}">${text}</code>`;
}

const formula = (source: string, displayMode: boolean): string =>
  bounded(source, () =>
    temml.renderToString(source, { displayMode, throwOnError: true, maxSize: FORMULA_SIZE_MAX }),
  );

/** Give each list item its marker as text, so that an exported SVG image has it too. */
function markItems(tokens: readonly Token[]): void {
  const numbers: (number | undefined)[] = [];
  for (const token of tokens) {
    if (token.type === 'bullet_list_open') numbers.push(undefined);
    else if (token.type === 'ordered_list_open') numbers.push(Number(token.attrGet('start') ?? 1));
    else if (token.type.endsWith('_list_close')) numbers.pop();
    else if (token.type === 'list_item_open') {
      const number = numbers.pop();
      numbers.push(number === undefined ? undefined : number + 1);
      token.info = number === undefined ? '•' : `${number}.`;
    }
  }
}

const parser = new MarkdownIt({ html: false, breaks: true, highlight })
  .use(cjkFriendly)
  .use(tex, { delimiters: 'all', mathFence: true, render: formula })
  .disable('image');
parser.validateLink = (url) => LINK.test(url);
parser.core.ruler.push('markers', ({ tokens }) => markItems(tokens));
parser.renderer.rules.list_item_open = (tokens, at) => `<li><span class="marker">${tokens[at]!.info}</span> `;
parser.renderer.rules.link_open = (tokens, at, _options, _environment, renderer) =>
  `<a${renderer.renderAttrs(tokens[at]!)} target="_blank" rel="noopener noreferrer">`;

// The parser prepares its rules when it first needs them, which a budget must not interrupt.
parser.render('- *a*');

/** A slide, its thumbnail and their layout each ask for the same text. */
function rememberingLast(convert: (source: string) => string): (source: string) => string {
  let last = { source: '', result: '' };
  return (source) => (source === last.source ? last : (last = { source, result: convert(source) })).result;
}

export const toHtml = rememberingLast((source) => bounded(source, () => parser.render(source)));

function wordsOf({ type, content, children, info }: Token): string {
  if (children) return children.map(wordsOf).join('');
  if (type === 'list_item_open') return `${info} `;
  if (/^t[hd]_close$/.test(type)) return ' ';
  return /break$|^(paragraph|heading|tr)_close$/.test(type) ? '\n' : content;
}

/** Return the words without markup. A formula stays TeX. */
export const toPlainText = rememberingLast((source) => {
  try {
    return withinBudget(source, () => parser.parse(source, {}).map(wordsOf).join('').trim());
  } catch {
    return source;
  }
});
