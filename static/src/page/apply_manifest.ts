/** Applies a dropped or pasted manifest. It needs the YAML parser, so load it on demand. */
import { parseAllDocuments } from 'yaml';
import { withoutSchemas } from '../model/schemas';
import { refusalText, ui } from '../i18n';
import { at, list, text, type Entities } from '../model/state';
import type { AppState } from './app.svelte';
import { dialogs } from './dialogs.svelte';
import { stageFocus } from './focus.svelte';

const BUILT_IN = ['', 'default', 'kube-system', 'kube-public', 'kube-node-lease'];

function missingNamespaces(state: Entities, manifest: string): string[] {
  try {
    const objects = parseAllDocuments(manifest)
      .flatMap((one): unknown => (one.errors.length > 0 ? [] : one.toJS()))
      .flatMap((one) => [one, ...list(at(one, 'items'))]);
    const own = objects
      .filter((one) => at(one, 'kind') === 'Namespace')
      .map((one) => at(one, 'metadata', 'name'));
    const used = new Set(objects.map((one) => text(at(one, 'metadata', 'namespace'))));
    return [...used].filter((name) => ![...BUILT_IN, ...own].includes(name) && !state.get('Namespace', name));
  } catch {
    return []; // The server says what is wrong.
  }
}

/** Apply a manifest, creating the namespaces that it lacks. If it is rejected, open it in the editor with the errors. */
export async function applyManifest(app: AppState, source: string): Promise<void> {
  const trimmed = withoutSchemas(source);
  const names = missingNamespaces(app.timeline.state, trimmed);
  const added = names.map((name) => `apiVersion: v1\nkind: Namespace\nmetadata: ${JSON.stringify({ name })}`);
  const manifest = [...added, trimmed].join('\n---\n');
  const response = await app.send({ type: 'submit-manifest', manifest }, { quietRefusal: true });
  if (!response.ok) {
    dialogs.opened = {
      name: 'submit',
      subject: 'manifest',
      text: manifest,
      rejection: refusalText(response.refused),
    };
    return;
  }
  if (names.length > 0) app.toasts.info(ui('drop-namespaces', { names: names.join(', ') }));
  if (app.look === null) stageFocus.choose('kubernetes');
}
