/** Import rules between the dashboard's folders. */
import { readdirSync, readFileSync } from 'node:fs';
import paths, { dirname } from 'node:path';
import { describe, expect, it } from 'vitest';

// The rules are written with forward slashes, which Windows also accepts.
const slashed = (path: string): string => path.replaceAll(paths.sep, '/');
const join = (...parts: string[]): string => slashed(paths.join(...parts));
const resolve = (...parts: string[]): string => slashed(paths.resolve(...parts));
const relative = (from: string, to: string): string => slashed(paths.relative(from, to));

const SRC = resolve(process.cwd(), 'src');

function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? filesIn(join(folder, entry.name)) : [join(folder, entry.name)],
  );
}

const files = filesIn(SRC).filter((file) => /\.(ts|svelte)$/.test(file));
const handwritten = files.filter((file) => !file.endsWith('.gen.ts'));
const shipped = handwritten.filter((file) => !/\.test\.ts$|testing\.ts$|fixture\.ts$/.test(file));

/** Return a file's runtime imports. Type-only imports are not dependencies. */
function importsOf(file: string): string[] {
  const found = readFileSync(file, 'utf8').matchAll(/(?:^|\n)\s*(?:import|export)\s+(?!type )(?:[^;'"]*?from\s+)?'([^']+)'|import\('([^']+)'\)/g);
  return [...found].map((match) => (match[1] ?? match[2])!);
}

const folderOf = (path: string): string => relative(SRC, path).split('/')[0]!.replace(/^((main|phone)\.ts|\w+\.css)$/, 'shell');

/** The folders that draw nothing of their own, with those that each may import. */
const BASE: Readonly<Record<string, readonly string[]>> = {
  activity: [],
  geometry: [],
  contract: [],
  engine: [],
  i18n: ['geometry'],
  history: ['contract'],
  wire: ['activity', 'contract', 'engine', 'history', 'i18n'],
  model: ['activity', 'contract', 'i18n'],
  page: ['activity', 'contract', 'geometry', 'history', 'model', 'wire', 'i18n'],
  widgets: ['activity', 'model', 'page', 'i18n', 'wire'],
};
/** The things on the screen. Each imports only the base and the layers before its own. ESLint cannot check this, because it skips older files. */
const LAYERS = [
  ['stage'],
  ['details'],
  ['talks'],
  ['challenges', 'class', 'design'],
  ['dialogs', 'header'],
  ['learn', 'measure', 'present', 'runs', 'what_if'],
  ['site'],
  ['shell'],
];

function allowed(folder: string): readonly string[] {
  const layer = LAYERS.findIndex((names) => names.includes(folder));
  const base = Object.keys(BASE).filter((name) => name !== 'engine' || folder === 'shell');
  return BASE[folder] ?? (layer < 0 ? [] : [...base, ...LAYERS.slice(0, layer).flat()]);
}

const folders = [...new Set(shipped.map(folderOf))].sort();

describe('folders', () => {
  it.each(folders)('%s imports only what it may', (folder) => {
    const violations = shipped
      .filter((file) => folderOf(file) === folder)
      .flatMap((file) =>
        importsOf(file)
          .filter((path) => path.startsWith('.'))
          .map((path) => folderOf(resolve(dirname(file), path)))
          .filter((other) => other !== folder && !allowed(folder).includes(other))
          .map((other) => `${relative(SRC, file)} imports ${other}`),
      );
    expect(violations).toEqual([]);
  });

  it('the base has no import cycles', () => {
    const names = Object.keys(BASE);
    expect(names.filter((name, at) => BASE[name]!.some((other) => names.indexOf(other) >= at))).toEqual([]);
  });

  it('only wire and engine import Socket.IO and MessagePack', () => {
    const importers = shipped.filter((file) => importsOf(file).some((path) => /socket\.io|msgpack/.test(path)));
    expect(importers.map(folderOf).every((folder) => folder === 'wire' || folder === 'engine')).toBe(true);
  });

  it('scenes are pure: no component, no canvas, no clock, no network', () => {
    const scenes = shipped.filter((file) => /[/_](scene|layout|gestures|paths|window)\.ts$/.test(file));
    expect(scenes.length).toBeGreaterThan(5);
    const impure = scenes.filter((file) => /(?<!type [^;]{0,200})from '[^']*\.svelte'|\bdocument\.|performance\.now|Date\.now|fetch\(/.test(readFileSync(file, 'utf8')));
    expect(impure.map((file) => relative(SRC, file))).toEqual([]);
  });

  it('a component that draws from the stage neither subscribes by hand nor infers its mode', () => {
    const components = shipped.filter((file) => file.endsWith('.svelte') && readFileSync(file, 'utf8').includes('useStage()'));
    expect(components.length).toBeGreaterThan(5);
    expect(components.filter((file) => /app\.(look|kind)\b|throttle\.stamp|new AppState/.test(readFileSync(file, 'utf8')))).toEqual([]);
  });

  it('only page asks what kind of page or run it is, and the others read app.offers', () => {
    const askers = shipped.filter((file) => /\bapp\.(isTest|isNeutral|embedded)\b(?! =|, app\.theme)/.test(readFileSync(file, 'utf8')));
    expect(askers.filter((file) => folderOf(file) !== 'page').map((file) => relative(SRC, file))).toEqual([]);
  });

  it('only wire/storage uses browser storage, which throws when it is blocked', () => {
    const users = shipped.filter((file) => /(local|session)Storage/.test(readFileSync(file, 'utf8')));
    expect(users.map((file) => relative(SRC, file))).toEqual(['wire/storage.ts']);
  });

  it('only the navigator changes which run is shown', () => {
    const changesRun = /\bapp\.(session|timeline|meta|driver|access|lesson|loaded|failure|connection|preview) = |\bapp\.use\(|setUrl\(runUrl/;
    expect(shipped.filter((file) => changesRun.test(readFileSync(file, 'utf8')))).toEqual([]);
  });

  it('error messages come from the message catalogue', () => {
    const english = shipped.filter((file) => /new \w*(Error|Failed)\((\w+, )*(\d+, '[^']*', )?['`][A-Z][a-z]* [a-z]/.test(readFileSync(file, 'utf8')));
    expect(english.map((file) => relative(SRC, file))).toEqual([]);
  });

  it('only the health model reads who leads or claims to', () => {
    const readsClaims = /'tally', 'leadership'|\.leading\b|(?<!fields\?\.)\brole [!=]== 'leader'/;
    const readers = shipped.filter((file) => readsClaims.test(readFileSync(file, 'utf8')));
    expect(readers.map((file) => relative(SRC, file))).toEqual(['model/health/leaders.ts']);
  });

  it('only the health model reads which machines are served, and only the report since when they are not', () => {
    const derives = /function (sidesOf|cutOff\w*|usersOf)\b|figures\??\.down_since_us|'tally', 'service'/;
    const readers = shipped.filter((file) => derives.test(readFileSync(file, 'utf8'))).map((file) => relative(SRC, file));
    expect(readers.filter((file) => !/^model\/(health|report)\//.test(file))).toEqual([]);
  });

  it('the checks of statements import nothing that makes them', () => {
    const imported = filesIn(join(SRC, '../checks/statements/checks')).flatMap(importsOf);
    expect(imported.filter((path) => !/^\.\/|^node:|\/contract\/|\/history\/entry$/.test(path))).toEqual([]);
  });

  it('production code does not import test helpers', () => {
    const violations = shipped.filter((file) => importsOf(file).some((path) => /testing$|fixture$/.test(path)));
    expect(violations.map((file) => relative(SRC, file))).toEqual([]);
  });
});
