<!--
@component
Makes a node selectable, and shows its actions next to it while it is selected.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { ui } from '../../i18n';
  import { canPropose, PROPOSED_VALUES, valueName } from '../../model/roles';
  import { useApp } from '../../page/app.svelte';
  import { showView } from '../../page/views.svelte';
  import { actionsFor, perform } from '../map/actions';
  import { MapView } from '../map/view.svelte';

  interface Props {
    node: string;
    /** The node's state, for screen readers. */
    description: string;
    /** Where the actions open, so that they stay inside the drawing. */
    above: boolean;
    alignRight: boolean;
    children: Snippet;
  }

  let { node, description, above, alignRight, children }: Props = $props();
  const app = useApp();
  const view = new MapView(app, false);
  const selected = $derived(app.selection?.kind === 'node' && app.selection.id === node);
  const proposes = $derived((app.kind('memory'), canPropose(app.timeline.state, node)));
  let button = $state<HTMLButtonElement>();

  function close({ detail }: MouseEvent): void {
    app.select(null);
    // A click from the keyboard has no detail.
    if (detail === 0) button?.focus();
  }
</script>

<div class="anchor">
  <button class="node" bind:this={button} aria-label="{node} {description}" aria-expanded={selected} disabled={app.embedded}
    onclick={() => app.select(selected ? null : 'node', node)}>{@render children()}</button>
  {#if selected}
    <div class="actions" class:above class:right={alignRight} role="group" aria-label={ui('node-actions', { node })}>
      {#each proposes ? PROPOSED_VALUES : [] as value (value)}
        <button disabled={!app.canAct} onclick={(event) => (void app.send({ type: 'propose-value', node, value }), close(event))}>{ui('decree-propose', { value: valueName(value) })}</button>
      {/each}
      {#each actionsFor(view.nodes.get(node)?.health ?? 'up').filter(({ code }) => app.allowedCommands?.includes(`${code}-node`) ?? true) as { code, label, enabled } (code)}
        <button disabled={!enabled || !app.canAct} onclick={(event) => (void perform(app, code, [node], view.layout), close(event))}>{label}</button>
      {/each}
      {#if app.view === 'dash'}<button onclick={() => showView(app, 'side', 'inspector')}>{ui('cluster-details')}</button>{/if}
      {#if app.disabledReason}<p>{app.disabledReason}</p>{/if}
    </div>
  {/if}
</div>

<style>
  .anchor { position: relative; }
  .node { display: block; border-radius: 50%; }
  .node[aria-expanded='true'] { outline: 2px solid var(--ink); outline-offset: 2px; }
  .node:hover:enabled { filter: brightness(1.12); }
  .actions { position: absolute; left: 0; top: calc(100% + 8px); z-index: 5; display: grid; width: max-content; min-width: 8em; max-width: 13em; padding: 4px; border: 1px solid var(--line-strong); border-radius: var(--r-2); background: var(--raise); box-shadow: var(--shadow); }
  .above { top: auto; bottom: calc(100% + 8px); }
  .right { left: auto; right: 0; }
  .actions button { min-height: max(var(--hit), 2.1em); padding: 0 .7em; border-radius: var(--r-1); text-align: left; }
  .actions button:hover:enabled { background: var(--surface-2); }
  .actions button:disabled, p { color: var(--ink-3); }
  p { padding: .3em .7em; }
</style>
