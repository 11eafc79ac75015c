<!--
@component
The space-time diagram: machines as lanes, virtual time across, messages as arrows; or the same entries as a table.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { useApp } from '../../page/app.svelte';
  import { keys } from '../../page/keys.svelte';
  import { ui } from '../../i18n';
  import { familiesOf, type Family } from '../../model/message_styles';
  import Legend from '../../widgets/MessageLegend.svelte';
  import AxisControls from './AxisControls.svelte';
  import { axisOf } from './axis.svelte';
  import Chart from './Chart.svelte';
  import EntryTable from './EntryTable.svelte';
  import { diagramKeys } from './keys';

  const app = useApp();
  const axis = axisOf(app);
  let hidden = $state.raw<ReadonlySet<Family>>(new Set());
  const kinds = $derived.by(() => {
    for (const kind of ['run', 'node']) app.kind(kind);
    return familiesOf(app.timeline.state);
  });
  let asList = $state(false);
  onMount(() => keys.add(diagramKeys(app, axis, () => (asList = !asList))));

  function toggle(family: Family): void {
    const next = new Set(hidden);
    if (!next.delete(family)) next.add(family);
    hidden = next;
  }
</script>

<div class="ph">
  <h2>{ui('view-spacetime')}</h2>
  <AxisControls {axis} bind:asList />
</div>
<div class="stage">
  {#if asList}<EntryTable {axis} />{:else}<Chart {axis} {hidden} />{/if}
  <div class="foot"><Legend {kinds} {hidden} ontoggle={toggle} /></div>
</div>

<style>
  .stage { flex: 1; min-height: 0; display: flex; flex-direction: column; position: relative; }
  .foot { flex: none; min-height: 32px; padding: 0 8px; overflow: hidden; }
  .foot :global(.legend) { justify-content: space-between; gap: 0; }
  .foot :global(.legend button), .foot :global(.legend .dropped) { padding: 0 3px; }
</style>
