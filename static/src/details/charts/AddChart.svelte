<!--
@component
The form that adds a chart, of the cluster, one machine or a Service.
-->
<script lang="ts">
  import { formatValue } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { CHART_NAMES, chartText, idOf, titleOf } from './catalog';
  import { scopesOf } from './choices';

  const { onadd }: { onadd: (id: string) => void } = $props();
  const app = useApp();
  const cluster = $derived((void app.kind('node'), app.timeline.state));
  const names = $derived(CHART_NAMES.filter((one) => scopesOf(cluster, one).length > 0));
  let name = $state('commits');
  let chosenScope = $state<string>();
  const scopes = $derived(scopesOf(cluster, name));
  /** The default is the selected machine, if it has the metric. */
  const scope = $derived(
    [chosenScope, app.selection?.id].find((one) => one !== undefined && scopes.includes(one)) ??
      scopes[0] ??
      '',
  );

  function add(event: SubmitEvent): void {
    event.preventDefault();
    onadd(idOf({ name, scope }));
  }
</script>

<form data-off-slides onsubmit={add}>
  <select class="field" aria-label={chartText('form-metric')} data-autofocus bind:value={name}>
    {#each names as one (one)}<option value={one}>{titleOf({ name: one, scope: '' })}</option>{/each}
  </select>
  <select
    class="field"
    aria-label={chartText('form-scope')}
    bind:value={() => scope, (one) => (chosenScope = one)}
  >
    {#each scopes as one (one)}<option value={one}>
        {formatValue(one) || chartText('form-cluster')}
      </option>{/each}
  </select>
  <button class="button small">{chartText('add-submit')}</button>
</form>

<style>
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-2);
  }
  select {
    max-width: 100%;
  }
</style>
