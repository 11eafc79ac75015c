<!--
@component
The zone map: the legend and the diagram, or the equivalent list view.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { curves } from '../../page/curves.svelte';
  import { keys } from '../../page/keys.svelte';
  import { ui } from '../../i18n';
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
  <h2>{ui('view-map')}{#if app.canAct && !asList}<small>{ui('map-hint')}</small>{/if}</h2>
  {#if app.embedded && !app.isNeutral}<button class="ib curve" aria-pressed={curves.pickerOpen} title="{ui('charts-choose')} (Y)" aria-label={ui('charts-choose')} onclick={chooseCurves}><Icon name="curve" /></button>{/if}
  <button class="ib" aria-pressed={asList} title="{ui('as-list')} (M)" aria-label={ui('map-list')} onclick={() => (asList = !asList)}><Icon name="list" /></button>
</div>
<div class="stage">
  {#if asList}
    <NodeList {view} />
  {:else}
    <MapCanvas {view} />
  {/if}
</div>
<div class="legend-slot"><Legend {kinds} hidden={view.hidden} ontoggle={(family) => view.toggle(family)} /></div>

<style>
  .stage { flex: 1; min-height: 0; display: flex; flex-direction: column; position: relative; }
  .ph { gap: 4px; }
  h2 { margin-right: auto; }
  .ib[aria-pressed="true"] { background: var(--surface-3); color: var(--ink); }
  .legend-slot { flex: none; padding: 2px 8px; }
  @media (max-width: 700px) { h2 small { display: none; } }
</style>
