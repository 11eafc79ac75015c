import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { Plugin } from 'vite';

const ID = /^[\w-]+=/gm;

/** Comments and most spaces of the syntax are only for translators. */
const compact = (path: string): string =>
  readFileSync(path, 'utf8')
    .replace(/^#.*/gm, '')
    .replace(/\{ (\$\w+) \}/g, '{$1}')
    .replace(/\{ (\$\w+) ->/g, '{$1 ->')
    .replace(/^ +(?=\*?\[[\w-]+\]|\})/gm, ' ')
    .replace(/^([\w-]+) = ?/gm, '$1=');

/** Return an expression for a catalogue. If its IDs begin with the name of its file, that is written only once. */
function withSharedPrefix(text: string, path: string): string {
  const prefix = `${basename(path, '.ftl')}-`;
  const short = text.replace(ID, (id) => id.slice(prefix.length));
  if (short.replace(ID, `${prefix}$&`) !== text) return JSON.stringify(text);
  return `${JSON.stringify(short)}.replace(${ID}, '${prefix}$&')`;
}

/** Return a translation's messages in the order of the English IDs, or undefined if it has other IDs. */
function inEnglishOrder(text: string, english: string): string[] | undefined {
  const ids: string[] = text.match(ID) ?? [];
  const englishIds: string[] = english.match(ID) ?? [];
  const messages = text.split(ID).slice(1);
  if (ids.toSorted().join() !== englishIds.toSorted().join()) return undefined;
  return englishIds.map((id) => messages[ids.indexOf(id)]!.trimEnd());
}

/** Bundles the catalogues as compact text. A translation takes its IDs from the English file, which is always loaded. */
export const withoutFluentComments: Plugin = {
  name: 'without-fluent-comments',
  apply: 'build',
  enforce: 'pre',
  load(id) {
    if (!id.endsWith('.ftl?raw')) return null;
    const path = id.replace(/\?raw$/, '');
    const englishPath = path.replace(/[^/]+(?=\/[^/]+$)/, 'en');
    this.addWatchFile(path);
    const text = compact(path);
    const messages = path !== englishPath && inEnglishOrder(text, compact(englishPath));
    if (!messages) return `export default ${withSharedPrefix(text, path)}`;
    return `import files from '/src/i18n/en.ts';
      const [, english] = Object.entries(files).find(([name]) => name.endsWith('/${basename(path)}'));
      const messages = ${JSON.stringify(messages)};
      export default (english.match(${ID}) ?? []).map((id, index) => id + messages[index]).join('\\n');`;
  },
};
