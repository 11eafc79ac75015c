import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

/** The catalogues are bundled as text, and their comments and the spaces around `=` are only for translators. */
export const withoutFluentComments: Plugin = {
  name: 'without-fluent-comments',
  apply: 'build',
  enforce: 'pre',
  load(id) {
    if (!id.endsWith('.ftl?raw')) return null;
    const path = id.replace(/\?raw$/, '');
    this.addWatchFile(path);
    const text = readFileSync(path, 'utf8')
      .replace(/^#.*/gm, '')
      .replace(/^([\w-]+) = /gm, '$1=');
    return `export default ${JSON.stringify(text)}`;
  },
};
