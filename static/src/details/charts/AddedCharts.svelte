<!--
@component
The charts that the viewer added, for the minute before the cursor. They stay below the stage.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { curves } from '../../page/curves.svelte';
  import AddChart from './AddChart.svelte';
  import { chartOf, chartText, idOf } from './catalog';
  import { SeriesFeed, type Query } from './feed.svelte';
  import { boundsOf } from './range';
  import SeriesCharts from './SeriesCharts.svelte';

  interface Props {
    /** Disable changing the selection. */
    fixed?: boolean;
    /** Show the form that adds a chart. */
    adds?: boolean;
  }

  const { fixed = false, adds = false }: Props = $props();
  const MINUTE = { lastUs: 60_000_000 };
  const app = useApp();
  const charts = $derived(curves.selected.flatMap((id) => chartOf(id) ?? []));
  const feed = new SeriesFeed(app, query, () => curves.selected.join());

  function query(): Query | undefined {
    if (charts.length === 0) return undefined;
    // A point that began before the cursor would show what happens after it.
    const toUs = app.live ? undefined : Math.max(1, Math.floor(app.nowUs / 1e6)) * 1e6;
    return { metrics: charts.flatMap(({ metrics }) => metrics), ...boundsOf(MINUTE, app.nowUs), toUs };
  }
</script>

{#if charts.length > 0 || adds}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div role="group" aria-label={ui('view-charts')} tabindex="0">
    {#if adds}<AddChart onadd={(id) => curves.add(id)} />{/if}
    {#if charts.length > 0 && feed.series}
      <SeriesCharts
        series={feed.series}
        {charts}
        atUs={feed.series.to_us}
        compact
        hiderOf={(chart) => (fixed ? undefined : () => curves.remove(idOf(chart)))}
      />
    {:else if charts.length > 0}<p>{chartText(feed.failed ? 'failed' : 'loading')}</p>{/if}
  </div>
{/if}

<style>
  div {
    flex: none;
    max-height: 40%;
    padding: var(--s-1) var(--s-4);
    overflow-y: auto;
    border-top: 1px solid var(--line);
    font-size: var(--t-12);
  }
  p {
    color: var(--ink-3);
  }
</style>
