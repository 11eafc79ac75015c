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

export const STYLE = formulaStyle + textStyle;
const LINK = /^(https?:\/\/|mailto:)/i;
/** A formula cannot ask for a box larger than this, in em and in points. */
const FORMULA_SIZE_MAX: [number, number] = [20, 400];
/** With a macro or a count of columns, a few characters can ask for more output than a page can render. */
const MACRO_DEFINITION = /\\([gex]?def|(future)?let|(re)?newcommand|providecommand)(?![a-z])/i;
const MANY_COLUMNS = /\\begin\{align(ed)?at\*?\}(?!\{\d\})/;
const SPACE_OR_COMMENT = /(\\\S)|%.*|\s/g;

function mistake(source: string, reason = ''): string {
  const [text, title] = [source, reason].map(parser.utils.escapeHtml);
  return `<code class="mistake" title="${title}">${text}</code>`;
}

/** Return MathML, or the source of a formula that has a mistake. */
function formula(source: string, displayMode: boolean): string {
  if (MACRO_DEFINITION.test(source) || MANY_COLUMNS.test(source.replaceAll(SPACE_OR_COMMENT, '$1')))
    return mistake(source);
  try {
    return temml.renderToString(source, { displayMode, throwOnError: true, maxSize: FORMULA_SIZE_MAX });
  } catch (error) {
    return mistake(source, (error as Error).message);
  }
}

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

/** A slide, its thumbnail and their layout each ask for the same text. */
let last = { source: '', html: '' };

export function toHtml(source: string): string {
  if (source !== last.source) last = { source, html: parser.render(source) };
  return last.html;
}

function wordsOf({ type, content, children, info }: Token): string {
  if (children) return children.map(wordsOf).join('');
  if (type === 'list_item_open') return `${info} `;
  if (/^t[hd]_close$/.test(type)) return ' ';
  return /break$|^(paragraph|heading|tr)_close$/.test(type) ? '\n' : content;
}

/** Return the words without markup. A formula stays TeX. */
export const toPlainText = (source: string): string => parser.parse(source, {}).map(wordsOf).join('').trim();
