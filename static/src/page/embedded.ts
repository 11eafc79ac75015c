import { ui } from '../i18n';
import { routePath } from '../wire/root';

/** The parameters of `/embed/<run>?from=&to=&view=`. */
export interface EmbedParams {
  run: string;
  view: string;
  fromUs?: number;
  toUs?: number;
  /** The same-origin parent page controls the time. */
  follows: boolean;
}

/** Parse an embed URL, or return an error message. `views` lists the valid views, with the default first. */
export function parseEmbedUrl(address: Pick<Location, 'pathname' | 'search'>, views: readonly string[]): EmbedParams | string {
  const query = new URLSearchParams(address.search);
  const times: Record<string, number | undefined> = {};
  for (const name of ['from', 'to']) {
    const value = query.get(name);
    if (value === null || value === '') continue;
    if (!/^\d{1,9}(\.\d{1,6})?s?$/.test(value)) return ui('embed-time', { name, value });
    times[name] = Math.round(parseFloat(value) * 1_000_000);
  }
  const { from: fromUs, to: toUs } = times;
  if (toUs !== undefined && toUs <= (fromUs ?? 0)) return ui('embed-span', { from: query.get('from') ?? '0', to: query.get('to') });
  const view = query.get('view') || views[0]!;
  if (!views.includes(view)) return ui('embed-view', { value: view, views: views.join(', ') });
  const run = decodeURIComponent(routePath(address).split('/')[2] ?? '');
  return { run, view, fromUs, toUs, follows: query.has('follows') };
}
