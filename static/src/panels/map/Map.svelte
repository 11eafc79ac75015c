<!--
@component
The cluster panel: the legend and the diagram, or the equivalent list view.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { curves } from '../../page/curves.svelte';
  import { keys } from '../../page/keys.svelte';
  import { ui } from '../../i18n';
  import ViewTabs from '../../widgets/ViewTabs.svelte';
  import { attempt } from '../../challenges/attempt.svelte';
  import DemoBar from '../../demos/DemoBar.svelte';
  import { Throttle } from '../../model/throttle.svelte';
  import { familiesOf } from '../../model/message_styles';
  import { mapKeys } from './keys';
  import Legend from './Legend.svelte';
  import MapCanvas from './MapCanvas.svelte';
  import NodeList from './NodeList.svelte';
  import { MapView } from './view.svelte';

  const app = useApp();
  const view = new MapView(app, false, new Throttle(app, 250));
  let asList = $state(false);
  const kinds = $derived.by(() => {
    for (const kind of ['run', 'node']) app.kind(kind);
    return familiesOf(app.timeline.state);
  });
  const chooseCurves = (): void => void (curves.pickerOpen = !curves.pickerOpen);
  onMount(() => keys.add(mapKeys(app, view, () => (asList = !asList))));
</script>

<div class="ph">
  <ViewTabs region="panel" />
  {#if !app.isNeutral}<button class="ib curve" aria-pressed={curves.pickerOpen} title="{ui('charts-choose')} (Y)" aria-label={ui('charts-choose')} onclick={chooseCurves}><Icon name="curve" /></button>{/if}
  <button class="ib" aria-pressed={asList} title="{ui('as-list')} (M)" aria-label={ui('map-list')} onclick={() => (asList = !asList)}><Icon name="list" /></button>
</div>
<div class="stage">
  {#if asList}
    <NodeList {view} />
  {:else}
    <MapCanvas {view} />
  {/if}
  <!-- A demo would spoil an attempt. -->
  {#if attempt.challenge === null && !app.isNeutral}<DemoBar />{/if}
</div>
<div class="legend-slot"><Legend {kinds} hidden={view.hidden} ontoggle={(family) => view.toggle(family)} /></div>

<style>
  .stage { flex: 1; min-height: 0; display: flex; flex-direction: column; position: relative; }
  .ph { gap: 4px; }
  .ph .curve { margin-left: auto; }
  .ib[aria-pressed="true"] { background: var(--surface-3); color: var(--ink); }
  /* The legend is in the header if it fits beside the tabs, and otherwise under the map. */
  .legend-slot { position: absolute; top: 4px; right: 52px; z-index: 1; }
  @media (max-width: 2499px), (min-width: 3200px) and (max-width: 4999px) and (min-height: 1600px) {
    .legend-slot { position: static; flex: none; padding: 2px 8px; overflow: hidden; }
    .legend-slot :global(.legend) { justify-content: space-between; gap: 0; }
    .legend-slot :global(.legend button), .legend-slot :global(.legend .dropped) { padding: 0 3px; }
  }
  /* On phones, the demos form one scrollable row. */
  @media (max-width: 700px) {
    .stage > :global([role="group"].bar) { flex-wrap: nowrap; overflow-x: auto; scrollbar-width: none; }
    .stage > :global([role="group"].bar > *) { flex: none; }
  }
</style>
