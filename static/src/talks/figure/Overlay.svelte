<!--
@component
Both sides of a comparison on one axis. The first is grey, and the second has the colour of its verdict.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ComparisonChart } from '../../contract/rest.gen';
  import { tickText } from '../../details/charts/catalog';
  import { bridgesOf } from '../../details/charts/scene';
  import { compareText } from '../../page/repeat';
  import Chart from '../../widgets/chart/Chart.svelte';
  import type { Mark, Trace } from '../../widgets/chart/types';
  import { textOf } from '../talk';

  interface Props {
    chart: ComparisonChart;
    verdict?: string | null | undefined;
    /** Replace the lines' labels, where there is little room. */
    labels?: readonly string[] | undefined;
    /** Drawn over the plot. It receives a function that gives a time's `left`. */
    cursor?: Snippet<[left: (at: number) => string]>;
  }

  const { chart, verdict, labels, cursor }: Props = $props();
  const colours = $derived(['ink-3', verdict === 'better' ? 'good' : verdict === 'worse' ? 'bad' : 'p2']);
  const title = $derived(textOf(chart.title));
  const capitalized = (text: string): string =>
    text.replace(/^[a-z]+ /, (word) => word[0]!.toUpperCase() + word.slice(1));
  /** The second line begins where it leaves the first. */
  const partsAt = $derived.by(() => {
    const [first, second] = chart.lines.map(({ points }) => points);
    return Math.max(0, second!.findIndex((point, at) => String(point) !== String(first![at])) - 1);
  });
  const traces = $derived(
    chart.lines.flatMap(({ label, value, points, outages }, side): Trace[] => {
      const drawn = points.slice(side * partsAt);
      const line: Trace = {
        kind: 'line',
        colour: colours[side]!,
        x: drawn.map(([atUs]) => atUs),
        y: drawn.map(([, y]) => y),
        strong: side === 1,
        end: { label: labels?.[side] ?? capitalized(textOf(label)), value: textOf(value) },
      };
      const spans = outages.map(([from_us, to_us]) => ({ kind: 'outage' as const, from_us, to_us }));
      return [...bridgesOf({ spans }, line), line];
    }),
  );
  const marks = $derived(
    chart.marks.map(({ at_us, label, is_fault, side }): Mark => ({
      at: at_us,
      label: textOf(label),
      colour: is_fault && side !== 1 ? 'bad' : colours[side ?? 0]!,
    })),
  );
  const sides = $derived(traces.flatMap(({ end }) => (end ? `${end.label} ${end.value}`.trim() : [])));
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
