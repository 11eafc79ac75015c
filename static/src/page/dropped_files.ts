/** Routes files dropped on the page by their type. */
import { track } from '../activity';
import { isDatabase, readFileText } from '../wire/files';
import { ui } from '../i18n';
import type { AppState } from './app.svelte';
import { dialogs } from './dialogs.svelte';
import { kindOf, openNewRun, paramsOf } from './new_run';

const CONCATENABLE_KINDS = new Set(['cluster', 'manifest']);
/** Every supported YAML or JSON file has one of these keys. */
const KNOWN_KEY = /["']?\b(?:apiVersion|kind|machines|synod)["']?\s*:/;
/** The column that identifies a trace's pod table. */
const POD_TABLE_COLUMN = /creation[_ -]time/i;

/** Return a pasted manifest as a file. Other text is ignored, as is anything that is pasted into a field or a dialog. */
export function pastedFiles({ target, clipboardData, defaultPrevented }: ClipboardEvent): File[] {
  const isInField =
    target instanceof Element &&
    target.closest(
      'input:not([type=range], [type=checkbox], [type=radio]), textarea, [contenteditable], dialog',
    ) !== null;
  if (isInField || defaultPrevented || dialogs.opened !== null) return [];
  const text = clipboardData?.getData('text') ?? '';
  const isManifest = /\bapiVersion["']?\s*:/.test(text) && kindOf(text) === 'manifest';
  return isManifest
    ? [new File([text], 'clipboard')]
    : [...(clipboardData?.files ?? [])].filter(({ name }) => /\.ya?ml$/i.test(name));
}

/** Open dropped files. Several are accepted if they belong together: a trace's two tables, or kubectl output. Throws a user-facing Error. */
export async function openDroppedFiles(app: AppState, files: readonly File[]): Promise<void> {
  const [first] = files;
  if (first === undefined) return;
  if (files.length === 1 && (await isDatabase(first))) return void (await openNewRun(app, { file: first }));
  const texts = await Promise.all(files.map(readFileText));
  const kinds = texts.map(kindOf);
  const [pods, nodes] = [true, false].map((isPodTable) =>
    files.filter((_, at) => POD_TABLE_COLUMN.test(texts[at]!) === isPodTable),
  ) as [File[], File[]];
  const isTrace = kinds.every((kind) => kind === 'trace') && pods.length <= 1 && nodes.length <= 1;
  if (isTrace) return dialogs.open('submit', 'trace', undefined, { pods: pods[0], nodes: nodes[0] });
  if (files.length > 1 && !kinds.every((kind) => CONCATENABLE_KINDS.has(kind)))
    throw new Error(ui('drop-one'));
  const unsupported = texts.findIndex(
    (text) => !KNOWN_KEY.test(text) || text.includes('KubeSchedulerConfiguration'),
  );
  if (unsupported >= 0) throw new Error(ui('drop-unknown', { name: files[unsupported]!.name }));
  const text = texts.join('\n---\n');
  const params = paramsOf(text);
  if (params === undefined) {
    if (!app.canAct || dialogs.opened !== null) return dialogs.open('submit', 'manifest', text);
    return (await track('component', import('./apply_manifest'))).applyManifest(app, text);
  }
  if (params.file === undefined) app.toasts.info(ui('drop-reading', { name: first.name }));
  await openNewRun(app, params);
}
