/** The path prefix under which a proxy serves the application. Every URL of the server is built and parsed here. */
/** The prefix without a final slash, such as `/user/ana/proxy/5000`, or "". The page names it relative to its first address. */
export const ROOT = rootOf(globalThis.document?.body?.dataset.root);

function rootOf(reference: string | undefined): string {
  return reference === undefined ? '' : new URL(reference, location.href).pathname.replace(/\/$/, '');
}

/** Return the URL of one of the server's paths, such as `/runs`. */
export const rooted = (path: string): string => ROOT + path;

/** Return the URL of a run's dashboard. */
export const runUrl = (run: string): string => rooted(`/r/${encodeURIComponent(run)}`);

/** Return the server's address as this browser reaches it, for links that leave the page. */
export const serverAddress = (): string => location.origin + ROOT;

/** Return a URL's path without the prefix. */
export const routePath = ({ pathname }: Pick<Location, 'pathname'> = location): string =>
  pathname.slice(ROOT.length);
