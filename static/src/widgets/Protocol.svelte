<!--
@component
The consensus protocol selector for a new run, shown if the scenario supports more than one.
-->
<script lang="ts">
  import { ui } from '../i18n';

  interface Props {
    /** The scenario's protocols, with its default first. */
    protocols: readonly string[];
    selected: string;
  }

  let { protocols, selected = $bindable() }: Props = $props();

  $effect(() => {
    if (!protocols.includes(selected)) selected = protocols[0] ?? '';
  });
</script>

{#if protocols.length > 1}
  <label>{ui('protocol')}<select bind:value={selected}>{#each protocols as protocol (protocol)}<option value={protocol}>{ui(`protocol-${protocol}`)}</option>{/each}</select></label>
{/if}

<style>
  label { display: flex; flex-direction: column; gap: var(--field-gap, 4px); color: var(--ink-2); font-size: var(--t-12); min-width: 0; }
  select { height: var(--field, 32px); min-width: 120px; }
</style>
