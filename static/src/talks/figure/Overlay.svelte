<!--
@component
Both sides of a comparison on one axis. The first is grey, and the second has the colour of its verdict.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ComparisonChart } from '../../contract/rest.gen';
  import { tickText } from '../../details/charts/catalog';
  import { compareText } from '../../page/repeat';
  import Chart from '../../widgets/chart/Chart.svelte';
  import type { Mark, Trace } from '../../widgets/chart/types';
  import { textOf } from '../talk';

  interface Props {
    chart: ComparisonChart;
    verdict?: string | null | undefined;
    /** Drawn over the plot. It receives a function that gives a time's `left`. */
    cursor?: Snippet<[left: (at: number) => string]>;
  }

  const { chart, verdict, cursor }: Props = $props();
  const colours = $derived(['ink-3', verdict === 'better' ? 'good' : verdict === 'worse' ? 'bad' : 'p2']);
  const title = $derived(textOf(chart.title));
  const traces = $derived(
    chart.lines.map(
      ({ label, value, points }, side): Trace => ({
        kind: 'line',
        colour: colours[side]!,
        x: points.map(([atUs]) => atUs),
        y: points.map(([, y]) => y),
        strong: side === 1,
        end: { label: textOf(label).replace(/^[a-z]+ /, (word) => word[0]!.toUpperCase() + word.slice(1)), value: textOf(value) },
      }),
    ),
  );
  const marks = $derived(
    chart.marks.map(
      ({ at_us, label, is_fault, side }): Mark => ({
        at: at_us,
        label: textOf(label),
        colour: is_fault && side !== 1 ? 'bad' : colours[side ?? 0]!,
      }),
    ),
  );
  const sides = $derived(traces.map(({ end }) => `${end!.label} ${end!.value}`.trim()));
</script>

<Chart
  label={compareText('chart-description', { title, sides })}
  {title}
  {traces}
  {marks}
  from={chart.from_us}
  to={chart.to_us}
  format={(value) => tickText(value, chart.unit)}
  spans={chart.faults.map(([from, to]) => ({ from, to }))}
>
  {#snippet children(left)}{@render cursor?.(left)}{/snippet}
</Chart>
