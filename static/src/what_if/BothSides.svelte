<!--
@component
Loads the chart of two runs, and marks the shared clock's time on it.
-->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { track } from '../activity';
  import { compareText } from '../page/repeat';
  import type { ChartRequest } from '../talks/comparison';
  import { loadChart } from '../talks/comparison_chart';
  import Overlay from '../talks/figure/Overlay.svelte';
  import { errorText } from '../wire/request_error';

  interface Props {
    request: ChartRequest;
    verdict: string | null;
    us: number;
  }

  const { request, verdict, us }: Props = $props();
  const narrow = new MediaQuery('max-width: 799px');
  /** The comparison is polled while its seeds run, and gives an equal request each time. */
  const json = $derived(JSON.stringify(request));
  const loading = $derived(track('refresh', loadChart(JSON.parse(json) as ChartRequest)));
</script>

{#snippet cursor(left: (at: number) => string)}<i style:left={left(us)}></i>{/snippet}

<div class="both">
  {#await loading}
    <p role="status">{compareText('chart-loading')}</p>
  {:then chart}
    {#if chart}
      <div class="drawing">
        <Overlay {chart} {verdict} {cursor} labels={narrow.current ? ['○', '●'] : undefined} />
      </div>
      <small>{compareText('chart-method', { unit: chart.unit })}</small>
    {:else}<p>{compareText('chart-empty')}</p>{/if}
  {:catch error}
    <p role="alert">{errorText(error)}</p>
  {/await}
</div>

<style>
  .both {
    grid-column: 1 / -1;
    display: flex;
    flex-direction: column;
    min-height: 18em;
    padding: var(--s-3) var(--s-4) var(--s-1);
    color: var(--ink-3);
  }
  .drawing {
    flex: 1;
    display: grid;
    min-height: 0;
  }
  p {
    margin: auto;
  }
  small {
    font-size: var(--t-12);
  }
  i {
    position: absolute;
    inset-block: 2em 0;
    border-left: 1px dashed var(--ink-2);
  }
</style>
