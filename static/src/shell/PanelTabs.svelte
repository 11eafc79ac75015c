<!--
@component
The tabs of Details. One wide and one narrow panel can be open together. A tab's cross, or the Delete key, closes its panel.
-->
<script lang="ts" module>
  /** Panel -> the view that it showed last. */
  const lastViews: Record<string, string> = {};
</script>

<script lang="ts">
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { showPanels } from '../page/layout';
  import { availablePanels, closeView, openView, showView, type Panel } from '../page/views.svelte';
  import Icon from '../widgets/Icon.svelte';

  const app = useApp();
  const panels = $derived(availablePanels(app));
  const opened = $derived(panels.filter(({ region, views }) => views.includes(openView(app, region)!)));

  $effect(() => {
    for (const { id, region } of opened) lastViews[id] = app[region];
  });

  function open({ id, region, views }: Panel): void {
    const view = (views.find((one) => one.id === lastViews[id]) ?? views[0]!).id;
    // Beside two panels, a laptop has no room for the whole stage.
    const isAlone = region === 'panel' && !app.isNeutral && matchMedia('(max-width: 1599px)').matches;
    if (isAlone) showPanels(app, { panel: view, side: '' });
    else showView(app, region, view);
  }

  function onClick({ target }: MouseEvent, panel: Panel): void {
    if ((target as Element).closest('.close')) closeView(app, panel.region);
    else open(panel);
  }

  function onKeyDown(event: KeyboardEvent, panel: Panel): void {
    const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    const closes = ['Delete', 'Backspace'].includes(event.key) && opened.includes(panel);
    if (by === undefined && !closes) return;
    event.preventDefault();
    event.stopPropagation();
    if (by === undefined) return closeView(app, panel.region);
    const next = panels.at((panels.indexOf(panel) + by) % panels.length)!;
    open(next);
    document.getElementById(`tab-${next.id}`)?.focus();
  }
</script>

<div class="tabs" role="tablist" aria-label={ui('nav-details')} aria-multiselectable="true">
  {#each panels as panel (panel.id)}
    {@const selected = opened.includes(panel)}
    <button
      class="button quiet"
      role="tab"
      id="tab-{panel.id}"
      class:marked={panel.id === 'inspector' && app.selection !== null && !selected}
      aria-selected={selected}
      aria-controls={selected ? `region-${panel.region}` : undefined}
      aria-keyshortcuts={selected ? 'Delete' : undefined}
      tabindex={panel === (opened[0] ?? panels[0]) ? 0 : -1}
      title={ui(`panel-${panel.id}-about`)}
      onclick={(event) => onClick(event, panel)}
      onkeydown={(event) => onKeyDown(event, panel)}
    >
      {ui(`panel-${panel.id}`)}
      <span class="close" aria-hidden="true" title={ui('close-panel', { view: ui(`panel-${panel.id}`) })}>
        <Icon name="cross" size={12} />
      </span>
    </button>
  {/each}
</div>

<style>
  .tabs {
    display: flex;
    flex-wrap: wrap;
    min-width: 0;
  }
  button {
    gap: 0;
    padding-right: 0;
  }
  /* Its place is always reserved, so that no tab moves. */
  .close {
    display: flex;
    align-items: center;
    align-self: stretch;
    padding-inline: 5px;
    visibility: hidden;
  }
  [aria-selected='true'] .close {
    visibility: visible;
  }
  /* Something is selected, and the closed inspector describes it. */
  .marked::after {
    content: '';
    position: absolute;
    right: 9px;
    width: 6px;
    height: 6px;
    border-radius: 50%;
    background: var(--ink);
  }
</style>
