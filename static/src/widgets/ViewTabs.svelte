<!--
@component
The tabs of a region that several views share. Each view puts them at the start of its header (`.ph`), in place of a title.
-->
<script lang="ts" module>
  /** The ID of a tab that was chosen with an arrow key. It gets the focus when its view has loaded. */
  let tabToFocus = '';
</script>

<script lang="ts">
  import { onMount } from 'svelte';
  import { useApp } from '../page/app.svelte';
  import { viewShortcut, showView, currentView, availableViews, type Region } from '../page/views.svelte';
  import { ui } from '../i18n';

  interface Props {
    region: Region;
  }

  let { region }: Props = $props();
  const app = useApp();
  const views = $derived(availableViews(app, region));
  const current = $derived(currentView(app, region));
  let root = $state<HTMLDivElement>();

  // Scroll the active tab into view on narrow screens.
  $effect(() => {
    const tab = document.getElementById(`view-${region}-${current.id}`);
    if (root === undefined || tab === null) return;
    root.scrollLeft += Math.max(0, tab.getBoundingClientRect().right - root.getBoundingClientRect().right);
  });

  onMount(() => {
    if (!tabToFocus.startsWith(`view-${region}-`)) return;
    root?.querySelector<HTMLElement>(`#${tabToFocus}`)?.focus();
    tabToFocus = '';
  });

  function onKeyDown(event: KeyboardEvent): void {
    const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const next = views[(views.indexOf(current) + by + views.length) % views.length]!;
    tabToFocus = `view-${region}-${next.id}`;
    showView(app, region, next.id);
  }
</script>

<div class="views" role="tablist" aria-label={ui(`views-${region}`)} bind:this={root}>
  {#each views as view (view.id)}
    <button role="tab" id="view-{region}-{view.id}" aria-selected={view === current} aria-controls="region-{region}" tabindex={view === current ? 0 : -1}
      data-group={app.isNeutral ? undefined : view.group} title="{view.label} ({viewShortcut(region, view)})" onclick={() => showView(app, region, view.id)} onkeydown={onKeyDown}>{view.label}</button>
  {/each}
</div>

<style>
  .views { display: flex; gap: 2px; align-self: stretch; margin-left: -8px; min-width: 0; overflow-x: auto; scrollbar-width: none; }
  button { padding: 0 8px; font-weight: 600; color: var(--ink-3); border-bottom: 2px solid transparent; white-space: nowrap; }
  .views:has([data-group]) button { position: relative; padding-top: 11px; }
  [data-group] { margin-left: 6px; box-shadow: -1px 0 0 var(--line); }
  [data-group]::before { content: attr(data-group) / ''; position: absolute; left: 8px; top: 1px; font-size: 11px; line-height: 13px; font-weight: 500; color: var(--ink-3); pointer-events: none; }
  button:hover { color: var(--ink); }
  button[aria-selected="true"] { color: var(--ink); border-color: var(--ink); }
  button:focus-visible { outline-offset: -3px; }
</style>
