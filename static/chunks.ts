/** Groups the modules into a few chunks. One per panel took about 140 requests, which a whole class sends at once. */

interface ModuleGraph {
  getModuleInfo(id: string): { importers: readonly string[]; dynamicImporters: readonly string[] } | null;
}

/** Other pages, and large code that most visits never load. */
const ON_DEMAND =
  /\/(Embed|Preview|SideBySide|Site|Slides|Start)\.svelte$|\/(editor|zh|yaml_text|image|markdown|plotter|video_encoder)\.ts$|node_modules/;

/** Return a module's chunk, from the modules that import it statically. Null leaves the choice to the bundler. */
export function chunkOf(id: string, graph: ModuleGraph): string | null {
  if (/\/src\/(main|phone)\.ts$/.test(id)) return null;
  const users = new Set([id]);
  for (const user of users)
    for (const importer of graph.getModuleInfo(user)?.importers ?? []) users.add(importer);
  const isUsedBy = (entry: string): boolean => [...users].some((user) => user.endsWith(`/src/${entry}.ts`));
  if (isUsedBy('main')) return isUsedBy('phone') ? 'common' : 'dashboard';
  const isPanel = (user: string): boolean =>
    !ON_DEMAND.test(user) && !!graph.getModuleInfo(user)?.dynamicImporters.length;
  return !isUsedBy('phone') && [...users].some(isPanel) ? 'panels' : null;
}
