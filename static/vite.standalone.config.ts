import { readdirSync, renameSync, rmSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build, defineConfig, type Plugin } from 'vite';
import { withoutFluentComments } from './fluent_comments.ts';
import { withoutExtraFonts } from './font_subsets.ts';
import { scaleOnLargeScreens } from './large_screens.ts';
import { withMetering } from './metering.ts';

const OUTPUT = 'dist/alone';
/** A server may be running, so the files are moved into place only when all are complete. */
const UNFINISHED = 'dist/alone.partial';

const COMPONENTS = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.svelte'))
  .sort()
  .map((file) => resolve('src', file));

/** Numbers the components' classes. Hashes do not compress, and would add 5 kB to the static site's first screen. */
function cssHash({ filename }: { filename: string }): string {
  const index = COMPONENTS.indexOf(resolve(filename));
  if (index < 0) throw new Error(`${filename} is not a component in src`);
  return `_${index}`;
}

/** An exported run has no gallery, so the demos' pictures would only enlarge it. */
const withoutPictures: Plugin = {
  name: 'without-pictures',
  load: (id) => (id.endsWith('/talks/pictures.ts') ? 'export const pictureOf = () => undefined;' : null),
};

/** An inlined worker is a data: URL, which the pages' policies forbid. GIFs are encoded on the main thread instead. */
const withoutGifWorker: Plugin = {
  name: 'without-gif-worker',
  enforce: 'pre',
  load: (id) => (/modern-gif.*worker.*\?url$/.test(id) ? 'export default undefined;' : null),
};

/**
 * Large modules that the first screen and most exported runs do not use. Each is built as a file of its own, with a copy
 * of what it imports, so it must share no state with the page. app/site/build.py adds them to the site.
 */
const SEPARATE = ['dialogs/editor', 'talks/markdown', 'widgets/export/video_encoder'];
const SEPARATE_IMPORT = new RegExp(`import\\(['"]\\./(${SEPARATE.map((path) => basename(path)).join('|')})['"]\\)`, 'g');

const withoutSeparateModules: Plugin = {
  name: 'without-separate-modules',
  enforce: 'post',
  transform(code) {
    const changed = code.replace(SEPARATE_IMPORT, "importFromSite('$1')");
    return changed === code ? null : `import { importFromSite } from '/src/wire/site_modules.ts';\n${changed}`;
  },
};

/** Neither the static site nor an exported run has a server, so they do not need Socket.IO. */
const withoutSockets: Plugin = {
  name: 'without-sockets',
  load: (id) =>
    id.endsWith('/wire/network.ts')
      ? "export const createSocket = () => { throw new Error('no server'); }, findProxyProblem = async () => undefined;"
      : null,
};

/** Builds the static site's workers and the separate modules, each as one file, and moves the finished build into place. */
const withWorkers: Plugin = {
  name: 'with-workers',
  async writeBundle() {
    for (const name of [...SEPARATE, 'engine/worker', 'engine/service_worker']) {
      const isModule = SEPARATE.includes(name);
      const output = { codeSplitting: false, entryFileNames: '[name].js' };
      const rolldownOptions = { input: `src/${name}.ts`, output, preserveEntrySignatures: isModule && ('strict' as const) };
      await build({
        configFile: false,
        plugins: [withMetering],
        publicDir: false,
        build: {
          outDir: UNFINISHED,
          emptyOutDir: false,
          target: 'es2022',
          modulePreload: false,
          assetsInlineLimit: Infinity,
          license: isModule && { fileName: `${basename(name)}_licenses.txt` },
          rolldownOptions,
        },
      });
    }
    rmSync(OUTPUT, { recursive: true, force: true });
    renameSync(UNFINISHED, OUTPUT);
  },
};

// Builds the dashboard as one script and one style sheet with inlined fonts, which `synod runs export --html` embeds
// (app/history/exports/replay.py). It must run after the main build, which empties dist.
export default defineConfig({
  plugins: [svelte({ compilerOptions: { cssHash } }), withoutFluentComments, withoutPictures, withoutGifWorker, withoutSeparateModules, withoutSockets, withWorkers],
  publicDir: false,
  css: { postcss: { plugins: [withoutExtraFonts, scaleOnLargeScreens] } },
  build: {
    outDir: UNFINISHED,
    target: 'es2022',
    sourcemap: false,
    modulePreload: false,
    assetsInlineLimit: Infinity,
    cssCodeSplit: false,
    license: { fileName: 'licenses.txt' },
    rolldownOptions: {
      input: 'src/main.ts',
      output: {
        format: 'iife',
        codeSplitting: false,
        entryFileNames: 'page.js',
        assetFileNames: 'page[extname]',
      },
    },
  },
});
