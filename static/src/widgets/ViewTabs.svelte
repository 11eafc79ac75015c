<!--
@component
The tabs that choose a region's panel, and the button that closes it.
-->
<script lang="ts">
  import { formatValue, ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import {
    availableViews,
    closeView,
    openView,
    showView,
    viewShortcut,
    type Region,
  } from '../page/views.svelte';
  import Icon from './Icon.svelte';

  interface Props {
    region: Region;
  }

  let { region }: Props = $props();
  const app = useApp();
  const views = $derived(availableViews(app, region));
  const current = $derived(openView(app, region));
  let root = $state<HTMLDivElement>();

  // Scroll the active tab into view on narrow screens.
  $effect(() => {
    const tab = document.getElementById(`view-${region}-${current?.id}`);
    if (root === undefined || tab === null) return;
    root.scrollLeft += Math.max(0, tab.getBoundingClientRect().right - root.getBoundingClientRect().right);
  });

  function onKeyDown(event: KeyboardEvent, index: number): void {
    const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const { id } = views[(index + by + views.length) % views.length]!;
    showView(app, region, id);
    document.getElementById(`view-${region}-${id}`)?.focus();
  }
</script>

<div class="tabs">
  <div class="views" role="tablist" aria-label={ui(`views-${region}`)} bind:this={root}>
    {#each views as view, index (view.id)}
      {@const selected = view === current}
      {@const subject = view.id === 'inspector' ? app.selection?.id : undefined}
      <button
        role="tab"
        id="view-{region}-{view.id}"
        class:marked={subject !== undefined && !selected}
        aria-selected={selected}
        aria-controls={selected ? `region-${region}` : undefined}
        tabindex={view === (current ?? views[0]) ? 0 : -1}
        title="{view.label}{subject === undefined ? '' : `: ${formatValue(subject)}`} ({viewShortcut(
          region,
          view,
        )})"
        onclick={() => showView(app, region, view.id)}
        onkeydown={(event) => onKeyDown(event, index)}
      >
        {view.label}
      </button>
    {/each}
  </div>
  <button
    class="ib"
    disabled={current === undefined}
    aria-label={current && ui('close-panel', { view: current.label })}
    onclick={() => closeView(app, region)}
  >
    <Icon name="cross" size={12} />
  </button>
</div>

<style>
  .tabs {
    display: flex;
    align-items: center;
    align-self: stretch;
    min-width: 0;
  }
  .views {
    display: flex;
    align-self: stretch;
    min-width: 0;
    overflow-x: auto;
    scrollbar-width: none;
  }
  .views button {
    position: relative;
    padding: 0 6px;
    font-weight: 600;
    color: var(--ink-3);
    border-block: 2px solid transparent;
    white-space: nowrap;
  }
  .views button:hover {
    color: var(--ink);
  }
  .views [aria-selected='true'] {
    color: var(--ink);
    border-bottom-color: var(--ink);
  }
  .views button:focus-visible {
    outline-offset: -3px;
  }
  /* Something is selected, and the closed inspector describes it. */
  .marked::after {
    content: '';
    position: absolute;
    top: 5px;
    right: 0;
    width: 6px;
    height: 6px;
    border-radius: 50%;
    background: var(--ink);
  }
  .ib:disabled {
    visibility: hidden;
  }
</style>
