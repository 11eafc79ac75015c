import { parseSync, Visitor, type ESTree, type Plugin } from 'vite';

/** The libraries that parse and render a slide's text. They have no limit of their own on their work. */
const LIBRARIES = ['@mdit/plugin-tex', 'markdown-it', 'markdown-it-cjk-friendly', 'temml'];
const METER = `${import.meta.dirname.replaceAll('\\', '/')}/src/talks/meter.ts`;
export const METERED = new RegExp(`/node_modules/(${LIBRARIES.join('|')})/(?!node_modules).*\\.m?js(\\?|$)`);

const CONSTANT_TIME = /^(at|call|charAt|charCodeAt|codePointAt|endsWith|pop|push|startsWith|substring)$/;
/** The built-in methods whose work may grow with their operands. */
const LINEAR_TIME = [Array, Function, RegExp, String]
  .flatMap(({ prototype }) => Object.getOwnPropertyNames(prototype))
  .filter((name) => !CONSTANT_TIME.test(name));

/**
 * Return a module that calls `spend` in each iteration of a loop, and in each function that has statements.
 * It calls `weigh` for whatever it spreads, and for the operands of built-in methods.
 */
export function metered(code: string): string {
  const insertions: [at: number, text: string][] = [];
  const inLoop = ({ body }: { body: ESTree.Statement }): void =>
    void insertions.push([body.start, '{$spend();'], [body.end, '}']);
  const inFunction = ({ body }: ESTree.Function | ESTree.ArrowFunctionExpression): void => {
    if (body?.type === 'BlockStatement') insertions.push([body.start + 1, '$spend();']);
  };
  const weigh = ({ start, end }: ESTree.Span): void => void insertions.push([start, ' $weigh('], [end, ')']);
  const inCall = ({ callee, arguments: operands }: ESTree.CallExpression): void => {
    if (callee.type !== 'MemberExpression' || callee.computed || !LINEAR_TIME.includes(callee.property.name))
      return;
    // A call around part of an optional chain would keep the rest from being skipped.
    const isInChain = code.slice(callee.start, callee.object.end).includes('?.');
    if (callee.object.type !== 'Super' && !isInChain) weigh(callee.object);
    operands.filter(({ type }) => type !== 'SpreadElement').forEach(weigh);
  };
  new Visitor({
    CallExpression: inCall,
    SpreadElement: ({ argument }) => weigh(argument),
    ForStatement: inLoop,
    ForInStatement: inLoop,
    ForOfStatement: inLoop,
    WhileStatement: inLoop,
    DoWhileStatement: inLoop,
    FunctionDeclaration: inFunction,
    FunctionExpression: inFunction,
    ArrowFunctionExpression: inFunction,
  }).visit(parseSync('library.mjs', code).program);
  insertions.sort(([one], [other]) => one - other);
  const pieces = insertions.map(([at, text], index) => text + code.slice(at, insertions[index + 1]?.[0]));
  return `import { spend as $spend, weigh as $weigh } from '${METER}';${code.slice(0, insertions[0]?.[0])}${pieces.join('')}`;
}

/** Makes the libraries count their steps, so that `src/talks/meter.ts` can stop them. */
export const withMetering: Plugin = {
  name: 'with-metering',
  // The development server would otherwise load them without this plugin.
  config: () => ({ optimizeDeps: { exclude: LIBRARIES } }),
  transform: { filter: { id: METERED }, handler: (code) => ({ code: metered(code), map: null }) },
};
