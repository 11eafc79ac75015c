<!--
@component
Submits work to the cluster: a manifest or a trace. The last tab takes a real cluster instead.
Given an object such as "Pod/default/web" in place of a tab, it shows only the editor.
-->
<script lang="ts">
  import { useApp } from '../page/app.svelte';
  import { ui } from '../i18n';
  import ClusterForm from './ClusterForm.svelte';
  import Dialog from '../widgets/Dialog.svelte';
  import ManifestForm from './ManifestForm.svelte';
  import TraceForm from './TraceForm.svelte';

  type Tab = 'manifest' | 'trace' | 'cluster';
  const TABS = { manifest: ManifestForm, trace: TraceForm, cluster: ClusterForm } as const;
  const NAMES = Object.keys(TABS) as Tab[];

  interface Props {
    onclose: () => void;
    initialTab?: string;
  }

  let { onclose, initialTab }: Props = $props();
  const app = useApp();
  // svelte-ignore state_referenced_locally
  let tab = $state<Tab>(NAMES.find((name) => name === initialTab) ?? 'manifest');
  const [kind, ...key] = $derived(initialTab?.split('/') ?? []);
  const isEditing = $derived(key.length > 0);
  const Form = $derived(TABS[tab]);

  function onTabKey(event: KeyboardEvent): void {
    const by = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (by === 0) return;
    tab = NAMES[(NAMES.indexOf(tab) + by + NAMES.length) % NAMES.length] ?? 'manifest';
    document.getElementById(`submit-${tab}`)?.focus();
  }
</script>

<Dialog title={isEditing ? ui('challenge-edit', { kind, name: key.at(-1) }) : ui('submit-work')} {onclose}>
  {#if !isEditing}
    <div class="tabs" role="tablist" aria-label={ui('submit-kinds')}>
      {#each NAMES as name (name)}
        <button class="button quiet" role="tab" id="submit-{name}" aria-selected={tab === name} aria-controls="submit-panel" tabindex={tab === name ? 0 : -1} onclick={() => (tab = name)} onkeydown={onTabKey}>{ui(`submit-${name}`)}</button>
      {/each}
    </div>
  {/if}
  <div id="submit-panel" role={isEditing ? undefined : 'tabpanel'} aria-labelledby={isEditing ? undefined : `submit-${tab}`}>
    {#if isEditing}<ManifestForm ondone={onclose} isEditing />{:else}<Form ondone={onclose} />{/if}
    {#if app.disabledReason !== ''}<p class="off">{app.disabledReason}</p>{/if}
  </div>
</Dialog>

<style>
  .tabs { display: flex; flex-wrap: wrap; gap: 4px; margin-bottom: 16px; }
  .off { color: var(--ink-3); margin-top: 8px; }
  #submit-panel :global(.form) { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: 12px; }
  #submit-panel :global(.form.manifest) { grid-template-columns: minmax(0, 1fr); }
  #submit-panel :global(.form label:not(.choice)) { display: flex; flex-direction: column; gap: 4px; color: var(--ink-2); font-size: var(--t-12); }
  #submit-panel :global(.form :is(input:not([type='radio'], [type='file']), textarea)) { font-family: var(--font-data); width: 100%; }
  #submit-panel :global(.form textarea) { height: auto; padding: 6px 8px; resize: vertical; }
  #submit-panel :global(.form input:user-invalid) { border-color: var(--bad); }
  #submit-panel :global(.form :is(.whole, fieldset, .note, .end)) { grid-column: 1 / -1; }
  #submit-panel :global(.form fieldset) { border: 0; display: flex; gap: 16px; flex-wrap: wrap; }
  #submit-panel :global(.form legend) { color: var(--ink-2); font-size: var(--t-12); padding-bottom: 6px; }
  #submit-panel :global(.form .choice) { display: flex; gap: 6px; align-items: center; cursor: pointer; }
  #submit-panel :global(.form .note) { color: var(--ink-3); font-size: var(--t-12); line-height: 18px; }
  #submit-panel :global(.form .end) { display: flex; justify-content: flex-end; gap: 8px; }
</style>
