/** Routes files dropped on the page by their type. */
import { track } from '../activity';
import { isDatabase, readFileText } from '../wire/files';
import { kindOf } from '../wire/rest';
import { ui } from '../i18n';
import type { AppState } from './app.svelte';
import { dialogs } from './dialogs.svelte';
import { openNewRun, paramsOf } from './new_run';

const CONCATENABLE_KINDS = new Set(['cluster', 'manifest']);
/** Pasted text only ever applies a manifest. */
const pasted = new WeakSet<File>();

/** Return a pasted manifest as a file. Other text is ignored, as is anything that is pasted into a field or a dialog. */
export function pastedFiles({ target, clipboardData, defaultPrevented }: ClipboardEvent): File[] {
  const isInField =
    target instanceof Element &&
    target.closest(
      'input:not([type=range], [type=checkbox], [type=radio]), textarea, [contenteditable], dialog',
    ) !== null;
  if (isInField || defaultPrevented || dialogs.opened !== null) return [];
  const text = clipboardData?.getData('text') ?? '';
  // Unrelated text on the clipboard must not be sent to the server.
  if (!/\bapiVersion["']?\s*:/.test(text))
    return [...(clipboardData?.files ?? [])].filter(({ name }) => /\.ya?ml$/i.test(name));
  const file = new File([text], 'clipboard');
  pasted.add(file);
  return [file];
}

/** Open dropped files. Several are accepted if they belong together: a trace's two tables, or kubectl output. Throws a user-facing Error. */
export async function openDroppedFiles(app: AppState, files: readonly File[]): Promise<void> {
  const [first] = files;
  if (first === undefined) return;
  if (files.length === 1 && (await isDatabase(first))) return void (await openNewRun(app, { file: first }));
  const texts = await Promise.all(files.map(readFileText));
  const kinds = await Promise.all(texts.map(kindOf));
  if (pasted.has(first) && kinds[0] !== 'manifest') return;
  const [pods, nodes] = ['trace-pods', 'trace-nodes'].map((kind) =>
    files.filter((_, at) => kinds[at] === kind),
  ) as [File[], File[]];
  const isTrace = pods.length + nodes.length === files.length && pods.length <= 1 && nodes.length <= 1;
  if (isTrace) return dialogs.open('submit', 'trace', undefined, { pods: pods[0], nodes: nodes[0] });
  const unknown = files[kinds.indexOf('unknown')];
  if (unknown !== undefined) throw new Error(ui('drop-unknown', { name: unknown.name }));
  if (files.length > 1 && !kinds.every((kind) => CONCATENABLE_KINDS.has(kind)))
    throw new Error(ui('drop-one'));
  const text = texts.join('\n---\n');
  const params = paramsOf(files.length === 1 ? kinds[0]! : await kindOf(text), text);
  if (params === undefined) {
    if (!app.canAct || dialogs.opened !== null) return dialogs.open('submit', 'manifest', text);
    return (await track('component', import('./apply_manifest'))).applyManifest(app, text);
  }
  if (params.file === undefined) app.toasts.info(ui('drop-reading', { name: first.name }));
  await openNewRun(app, params);
}
