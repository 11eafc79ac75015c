<!--
@component
One chart of the run as the picture of a slide. It shows nothing after the slide's moment.
-->
<script lang="ts">
  import { track } from '../../activity';
  import type { TalkStep } from '../../contract/rest.gen';
  import { chartOf, idOf } from '../../details/charts/catalog';
  import SeriesCharts from '../../details/charts/SeriesCharts.svelte';
  import { useApp } from '../../page/app.svelte';
  import { errorText } from '../../wire/request_error';
  import { retryWithBackoff } from '../../wire/retry';
  import { loadSlideChart } from '../../wire/series';
  import { isBlank } from '../charts';
  import { slideText } from '../slide';

  let { step }: { step: TalkStep } = $props();
  const app = useApp();
  // Typing in the editor makes a new step, with the same values.
  const run = $derived(app.meta?.run);
  const atUs = $derived(step.at_us);
  const spanUs = $derived(step.chart?.span_us ?? 0);
  const id = $derived(step.chart ? idOf(step.chart) : '');
  const chart = $derived(chartOf(id));
  const loading = $derived.by(() => {
    if (!run || !chart) return undefined;
    const [shown, range, us] = [run, { ...chart, span_us: spanUs }, atUs];
    return track(
      'request',
      retryWithBackoff(() => loadSlideChart(shown, range, us)),
    );
  });
</script>

<div class="figure">
  {#await loading then series}
    {#if !chart || !series || !(chart.metrics[0]! in series.metrics)}<p>{slideText('chart-missing')}</p>
    {:else if isBlank(series)}<p>{slideText('chart-blank')}</p>
    {:else}<SeriesCharts {series} charts={[chart]} />{/if}
  {:catch error}
    <p>{errorText(error)}</p>
  {/await}
</div>

<style>
  .figure {
    flex: 1;
    display: flex;
    min-width: 0;
    min-height: 0;
  }
  /* The legend is one line above the chart, which takes the slide's whole width. */
  .figure :global(.charts figure) {
    flex: 1;
    flex-direction: column;
    gap: 0.4em;
  }
  .figure :global(.charts figcaption) {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1.4em;
    width: auto;
  }
  .figure :global(.charts small) {
    display: none;
  }
  p {
    color: var(--ink-2);
  }
</style>
