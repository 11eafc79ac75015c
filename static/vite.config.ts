import { readFileSync, readdirSync } from 'node:fs';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { svelteTesting } from '@testing-library/svelte/vite';
import { defineConfig } from 'vitest/config';
import { chunkOf } from './chunks.ts';
import { withoutFluentComments } from './fluent_comments.ts';
import { withoutExtraFonts } from './font_subsets.ts';
import { scaleOnLargeScreens } from './large_screens.ts';
import { METERED, withMetering } from './metering.ts';

const TESTS = ['src', 'checks']
  .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`))
  .filter((file) => file.endsWith('.test.ts'))
  .map((file) => file.replaceAll('\\', '/')); // These become glob patterns, also on Windows.
const testsWith = (pattern: RegExp): string[] => TESTS.filter((file) => pattern.test(readFileSync(file, 'utf8')));
/** Tests that mock a module. They need isolation, or the mock would leak into other files. */
const MOCKING = testsWith(/vi\.mock\(/);
/** Tests that start Python or compile components. Like the isolated ones, they run in `make test-slow`. */
const SLOW = [...testsWith(/child_process|@testing-library/), '{src,checks}/**/*.svelte.test.ts'];

// Flask serves static/dist as /static/ and finds the hashed names in dist/manifest.json,
// under the key of the entry, "src/main.ts".
export default defineConfig({
  // Relative, because a proxy may add a path prefix.
  base: './',
  plugins: [svelte(), svelteTesting({ autoCleanup: false }), withoutFluentComments, withMetering],
  publicDir: false,
  // The message catalogues are outside this folder.
  server: { fs: { allow: ['..'] } },
  css: { postcss: { plugins: [withoutExtraFonts, scaleOnLargeScreens] } },
  build: {
    outDir: 'dist',
    emptyOutDir: true,
    manifest: 'manifest.json',
    target: 'es2022',
    sourcemap: false,
    // The content security policy is script-src 'self', so nothing may be inlined as a data: URL.
    assetsInlineLimit: 0,
    rolldownOptions: {
      input: ['src/main.ts', 'src/phone.ts'],
      preserveEntrySignatures: false,
      output: { codeSplitting: { includeDependenciesRecursively: false, groups: [{ name: chunkOf }] } },
    },
  },
  test: {
    environment: 'happy-dom',
    // Under Wine, the default pool of child processes hung after a few files.
    pool: process.platform === 'win32' ? 'threads' : 'forks',
    // Other packages are loaded without the plugins.
    server: { deps: { inline: [METERED] } },
    setupFiles: ['./vitest.setup.ts'],
    // Long enough for a busy machine: only a hung test reaches it.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    restoreMocks: true,
    unstubGlobals: true,
    // Isolating every file took three quarters of the run time.
    projects: [
      { extends: true, test: { name: 'quick', include: ['{src,checks}/**/*.test.ts'], exclude: [...SLOW, ...MOCKING], isolate: false } },
      { extends: true, test: { name: 'slow', include: SLOW, exclude: MOCKING, isolate: false } },
      { extends: true, test: { name: 'slow-isolated', include: MOCKING } },
    ],
  },
});
