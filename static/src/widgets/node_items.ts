/** The Kubernetes actions on a node, shared by all menus. */
import { dialogs } from '../page/dialogs.svelte';
import type { AppState } from '../page/app.svelte';
import { plural, ui } from '../i18n';
import type { MenuItem } from './ContextMenu.svelte';
import { at, list, record, text, type Entities } from '../model/state';
import { boundPods } from '../model/load';
import { taintText } from '../model/node_text';
import { kubectlOf } from '../model/kubectl';

export function nodeItems(app: AppState, node: string): MenuItem[] {
  const object = app.timeline.state.get('Node', node);
  if (object === undefined) return [];
  const disabled = !app.canAct;
  const cordoned = at(object, 'spec', 'unschedulable') === true;
  const cordon = { type: cordoned ? 'uncordon-node' : 'cordon-node', node };
  const items: MenuItem[] = [
    { label: ui(cordoned ? 'action-uncordon' : 'action-cordon'), hint: kubectlOf(cordon), disabled, run: () => void app.send(cordon) },
    { label: ui('action-drain'), hint: kubectlOf({ type: 'drain-node', node }), disabled, confirm: () => drainConfirmation(app.timeline.state, node), run: () => drain(app, node) },
    { label: ui('action-taint'), disabled, run: () => dialogs.open('taint', node) },
  ];
  for (const taint of list(at(object, 'spec', 'taints'))) {
    const key = text(record(taint).key);
    if (key.startsWith('node.kubernetes.io/')) continue;
    items.push({ label: ui('action-untaint', { taint: taintText(taint) }), disabled, run: () => void app.send({ type: 'untaint-node', node, key, effect: text(record(taint).effect) }) });
  }
  items.push({ label: ui('action-remove-node'), hint: kubectlOf({ type: 'remove-node', node }), disabled, confirm: () => removalConfirmation(app.timeline.state, node), run: () => void app.send({ type: 'remove-node', node }) });
  return items;
}

/** Drain a node. Undo only uncordons it, because evicted pods do not move back. */
function drain(app: AppState, node: string): void {
  void app.send({ type: 'drain-node', node }, { undo: { command: () => ({ type: 'uncordon-node', node }), text: ui('undo-drain') } });
}

/** Return the confirmation text for a drain. DaemonSet pods are not counted, because they are not evicted. */
export function drainConfirmation(state: Entities, node: string): string {
  const pods = (boundPods(state).get(node) ?? []).filter((pod) => !pod.owner.startsWith('DaemonSet/'));
  const bare = pods.filter((pod) => pod.owner === '' && pod.job === '').length;
  return `${ui('drain-confirm', { node })} ${pods.length === 0 ? ui('drain-no-pods') : ui('drain-evicts', { pods: plural(pods.length, 'pod'), count: pods.length, bare: bare === 0 ? '' : bare })}`;
}

/** Return the confirmation text for removing a node. */
export function removalConfirmation(state: Entities, node: string): string {
  const pods = boundPods(state).get(node) ?? [];
  return `${ui('remove-node-confirm', { node })} ${pods.length === 0 ? ui('remove-node-no-pods') : ui('remove-node-loses-pods', { pods: plural(pods.length, 'pod'), count: pods.length })}`;
}
