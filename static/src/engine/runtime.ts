/** Starts Pyodide in a web worker from the files that `synod site` writes (app/site/engine.py). */
import { openAssetCache } from './asset_cache';

/** A gzipped file. Its URL is relative to the site, and `bytes` is its size as stored. */
interface Asset {
  url: string;
  bytes: number;
}

export interface EngineManifest {
  /** The URL of the module worker, relative to the site. */
  worker: string;
  loader: Asset;
  glue: Asset;
  wasm: Asset;
  stdlib: Asset;
  /** The other archives, which are also compressed with Zstandard. */
  archives: Asset[];
  /** The URLs of the files that only the export of an offline page reads, by their paths. */
  offline_page: Record<string, string>;
  info: Record<string, string>;
  env: Record<string, string>;
}

/** The part of Emscripten's file system that Synod uses. */
interface FileSystem {
  mkdirTree(path: string): void;
  unlink(path: string): void;
  readFile(path: string): Uint8Array<ArrayBuffer>;
  writeFile(path: string, data: Uint8Array | string, options?: { canOwn: boolean }): void;
}

/** The part of Pyodide's API that Synod uses. Its npm package is not installed, because only `synod site` needs it. */
export interface PyodideInterface {
  FS: FileSystem;
  pyimport<Module = unknown>(name: string): Module;
  runPython<Result = unknown>(code: string): Result;
  toPy(value: Uint8Array): { destroy(): void };
}

/** An archive whose memory the files in `paths` share. */
interface Unpacked {
  buffer: ArrayBufferLike & { transfer?(length: number): unknown };
  paths: string[];
}

/** Long enough for the first requests, which import further modules. */
const RELEASE_AFTER_MS = 8000;
const IMPORTED_FILES = `
import sys
specs = filter(None, (getattr(module, "__spec__", None) for module in list(sys.modules.values())))
"\\n".join(spec.cached or spec.origin or "" for spec in specs)
`;

/** A placeholder for the files that Pyodide would fetch itself. */
const EMPTY_URL = 'data:,';

/** Browsers lack Zstandard. The output goes to JavaScript in pieces, because Python's heap never shrinks. */
const DECOMPRESS = `
def decompress(data):
    import importlib, _zstd, js

    importlib.invalidate_caches()
    packed, decompressor, offset = data.to_bytes(), _zstd.ZstdDecompressor(), 0
    output = js.Uint8Array.new(_zstd.get_frame_info(packed)[0])
    while piece := b"" if decompressor.eof else decompressor.decompress(packed, 1 << 20):
        output.subarray(offset, offset + len(piece)).assign(piece)
        packed, offset = b"", offset + len(piece)
    return output

decompress
`;

/** Download and start Python, after which `import app` works. `baseUrl` is the absolute URL of the site. */
export async function loadRuntime(
  manifest: EngineManifest,
  baseUrl: string | URL,
  onProgress: (loadedBytes: number, totalBytes: number) => void = () => {},
): Promise<PyodideInterface> {
  const { loader, glue, wasm, stdlib, archives, info, env } = manifest;
  const total = [loader, glue, wasm, stdlib, ...archives].reduce((sum, asset) => sum + asset.bytes, 0);
  const cache = await openAssetCache(baseUrl);
  const unpacked: Unpacked[] = [];
  let loaded = 0;
  const read = (asset: Asset, type = '') =>
    readAsset(new URL(asset.url, baseUrl), type, cache, (bytes) => onProgress((loaded += bytes), total));
  const readBytes = async (asset: Asset) => new Uint8Array(await (await read(asset)).arrayBuffer());

  // Python starts while the other archives are still arriving.
  const python = Promise.all([
    read(loader, 'text/javascript').then(
      importModule<{ loadPyodide(options: object): Promise<PyodideInterface> }>,
    ),
    read(glue, 'text/javascript').then(importModule<{ default: unknown }>),
    read(wasm, 'application/wasm').then((response) => WebAssembly.compileStreaming(response)),
    readBytes(stdlib),
  ]).then(([{ loadPyodide }, { default: createPyodideModule }, module, library]) =>
    withModule(module, () =>
      loadPyodide({
        createPyodideModule,
        indexURL: EMPTY_URL,
        stdLibURL: EMPTY_URL,
        packageBaseUrl: EMPTY_URL,
        lockFileContents: { info, packages: {} },
        env: { ...env, PYTHONDONTWRITEBYTECODE: '1' },
        fsInit: (files: FileSystem) => void unpacked.push(unpack(library, files)),
      }),
    ),
  );
  const install = async (asset: Asset) => {
    const [pyodide, packed] = await Promise.all([python, readBytes(asset)]);
    const decompress = pyodide.runPython<{ (data: Uint8Array): Uint8Array; destroy(): void }>(DECOMPRESS);
    unpacked.push(unpack(decompress(packed), pyodide.FS));
    decompress.destroy();
  };
  await Promise.all(archives.map(install));
  const pyodide = await python;
  setTimeout(() => releaseImported(pyodide, unpacked.splice(0)), RELEASE_AFTER_MS);
  return pyodide;
}

/** Download the files for exporting an offline page. None is written unless all arrive. */
export async function loadOfflinePage(
  { FS }: PyodideInterface,
  manifest: EngineManifest,
  baseUrl: string,
): Promise<void> {
  const cache = await openAssetCache(baseUrl);
  const files = Object.entries(manifest.offline_page).map(async ([path, url]) => {
    const response = await readAsset(new URL(url, baseUrl), '', cache, () => {});
    return [path, new Uint8Array(await response.arrayBuffer())] as const;
  });
  for (const [path, data] of await Promise.all(files)) {
    FS.mkdirTree(path.slice(0, path.lastIndexOf('/')));
    FS.writeFile(path, data, { canOwn: true });
  }
}

/** Return an asset's decompressed content. A download is cached once its gzip checksum has been verified. */
async function readAsset(
  url: URL,
  type: string,
  cache: Cache | undefined,
  onBytes: (bytes: number) => void,
): Promise<Response> {
  const cached = await cache?.match(url).catch(() => undefined);
  const response = cached ?? (await fetch(url));
  if (!response.ok) throw new Error(`${url.href}: HTTP ${response.status}`);
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  const count = new TransformStream<Uint8Array<ArrayBuffer>, BufferSource>({
    transform(chunk, output) {
      if (!cached) chunks.push(chunk);
      onBytes(chunk.length);
      output.enqueue(chunk);
    },
  });
  const store = new TransformStream({
    // Without room in the cache, the next visit downloads the file again.
    flush: () =>
      cached ? undefined : cache?.put(url, new Response(new Blob(chunks.splice(0)))).catch(() => {}),
  });
  const content = response
    .body!.pipeThrough(count)
    .pipeThrough(new DecompressionStream('gzip'))
    .pipeThrough(store);
  return new Response(content, { headers: { 'Content-Type': type } });
}

async function importModule<Module>(response: Response): Promise<Module> {
  const url = URL.createObjectURL(await response.blob());
  try {
    return (await import(/* @vite-ignore */ url)) as Module;
  } finally {
    URL.revokeObjectURL(url);
  }
}

/**
 * Make Pyodide use a compiled module. It has no option for that, needs the host to send the right MIME type, and
 * waits forever if the module cannot be instantiated.
 */
function withModule<Result>(module: WebAssembly.Module, start: () => Promise<Result>): Promise<Result> {
  const original = WebAssembly.instantiateStreaming;
  return new Promise((resolve, reject) => {
    WebAssembly.instantiateStreaming = async (_response, imports) => {
      WebAssembly.instantiateStreaming = original;
      const instance = WebAssembly.instantiate(module, imports);
      instance.catch(reject);
      return { module, instance: await instance };
    };
    start().then(resolve, reject);
  });
}

function unpack(archive: Uint8Array, files: FileSystem): Unpacked {
  let offset = 4 + new DataView(archive.buffer).getUint32(0, true);
  const index = JSON.parse(new TextDecoder().decode(archive.subarray(4, offset))) as [string, number][];
  for (const folder of new Set(index.map(([path]) => path.slice(0, path.lastIndexOf('/')))))
    files.mkdirTree(folder);
  for (const [path, size] of index)
    files.writeFile(path, archive.subarray(offset, (offset += size)), { canOwn: true });
  return { buffer: archive.buffer, paths: index.map(([path]) => path) };
}

/** Delete the files of the modules that are loaded, and free the archives. That saves over 20 MB. */
function releaseImported(pyodide: PyodideInterface, archives: Unpacked[]): void {
  const { FS } = pyodide;
  const imported = new Set(pyodide.runPython<string>(IMPORTED_FILES).split('\n'));
  for (const { buffer, paths } of archives) {
    for (const path of paths) {
      const copy = imported.has(path) ? undefined : FS.readFile(path);
      FS.unlink(path);
      if (copy) FS.writeFile(path, copy, { canOwn: true });
    }
    // Otherwise it stays until a full garbage collection, which is rare in this worker.
    buffer.transfer?.(0);
  }
}
