/** Loads the large modules that the one-script build leaves out. The static site has each as a gzipped file,
 * and an offline page encloses those that its talk needs. */
import { siteCatalog } from './catalog';

const loaded = new Map<string, unknown>();

/** The build calls this in place of `import()`. After a failure, the next call retries. */
export async function importFromSite(name: string): Promise<unknown> {
  if (loaded.has(name)) return loaded.get(name);
  const enclosed = document.getElementById(`enclosed-${name}`)?.textContent;
  const { body } = enclosed
    ? new Response(Uint8Array.from(atob(enclosed), (letter) => letter.charCodeAt(0)))
    : await fetch(siteCatalog()!.modules![name]!);
  const code = await new Response(body!.pipeThrough(new DecompressionStream('gzip'))).text();
  const url = URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
  const module: unknown = await import(/* @vite-ignore */ url);
  URL.revokeObjectURL(url);
  loaded.set(name, module);
  return module;
}
