<!--
@component
A step's What if comparison: each side's cluster and main figure or a chart of both, then the verdict and its price. Without recorded states, the figure is a bar
with a mark for each seed.
-->
<script module lang="ts">
  import { Lazy } from '../../page/lazy.svelte';

  const overlay = new Lazy(() => import('./Overlay.svelte'));
</script>

<script lang="ts">
  import type { StepComparison } from '../../contract/rest.gen';
  import { compareText } from '../../page/repeat';
  import LazyView from '../../widgets/LazyView.svelte';
  import { slideText } from '../slide';
  import { textOf } from '../talk';
  import { seconds } from '../../geometry/time_text';
  import Side from './Side.svelte';

  let { comparison }: { comparison: StepComparison } = $props();
  const {
    names,
    sentence,
    seeds,
    figures,
    remarks,
    sides,
    chart,
    simulation_version: version,
  } = $derived(comparison);
  const figure = $derived(figures[0]);
  const price = $derived(textOf(comparison.price ?? ''));
  const conclusion = $derived(textOf(comparison.conclusion ?? ''));
  const winner = $derived(['worse', 'better'].indexOf(figure?.trend ?? ''));
  /** The cards have the figure, so a plain verdict needs only its count of runs. A trade-off keeps its whole sentence. */
  const verdict = $derived(
    winner >= 0 && comparison.verdict === figure!.trend && textOf(figure!.remark)
      ? slideText('verdict', {
          name: textOf(chart?.lines[1]?.label ?? names[1]!),
          count: textOf(figure!.remark).toLowerCase(),
        })
      : textOf(sentence),
  );
  const highest = $derived(Math.max(1, ...(figure?.values.flat().map(Number) ?? [])));
  /** A label begins with its property, which need not be the step's. */
  const label = $derived(textOf(figure?.label ?? '').replace(/^.*?(: |：)/, ''));
</script>

<div class="comparison" data-comparison>
  {#if chart}<div class="overlay"><LazyView of={overlay} {chart} verdict={comparison.verdict} /></div>{:else}
    <div class={['sides', { bars: !sides }]}>
      {#each names as name, side (side)}
        <div class={['card', { good: winner === side, bad: winner === 1 - side }]}>
          <div class="title">
            <h3>{textOf(name)}</h3>
            {#if figure}<p><span>{label}</span> <b>{textOf(figure.texts[side]!)}</b></p>{/if}
          </div>
          {#if sides}
            {#key sides}
              <!-- A state may come from another version, or from an edited file. -->
              <svelte:boundary>
                <Side {sides} side={sides.states[side]!} />
                {#snippet failed()}<p>{slideText('undrawable')}</p>{/snippet}
              </svelte:boundary>
            {/key}
          {:else if figure}
            {const percents = $derived(
              figure.values[side]!.flatMap((one) => (one === null ? [] : (100 * one) / highest)),
            )}
            <div class="track" aria-hidden="true">
              <div style:width="{percents.reduce((sum, one) => sum + one / percents.length, 0)}%"></div>
              {#each percents as percent, seed (seed)}<i style:left="{percent}%"></i>{/each}
            </div>
          {/if}
        </div>
      {/each}
    </div>{/if}
  <p class="verdict"><b>{conclusion || verdict}</b> {price && slideText('price', { price })}</p>
  <p class="method" title={slideText('version', { version })}>
    {#if chart}
      {figure &&
        slideText('chart-figure', {
          label,
          seeds,
          old: textOf(figure.texts[0]!),
          new: textOf(figure.texts[1]!),
        })}
      {compareText('chart-method', { unit: chart.unit })}
    {:else}
      {slideText('method', { seeds })}
      {sides ? slideText('moment', { at: seconds(sides.at_us, 1) }) : slideText('marks')}
    {/if}
    {textOf(remarks)}
  </p>
</div>

<style>
  .comparison,
  .card {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .sides {
    flex: 1;
    display: flex;
    gap: 1.4em;
    min-height: 0;
    margin-block: 0.3em 0.6em;
  }
  .overlay {
    flex: 1;
    min-height: 10em;
    margin-block: 1em 1.2em;
  }
  .card {
    padding: 0.6em 1.2em 0.7em;
  }
  .good {
    --tone: var(--good);
  }
  .bad {
    --tone: var(--bad);
  }
  .title {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    column-gap: 1em;
    overflow-wrap: anywhere;
  }
  h3,
  .title b {
    font-size: 1.4em;
    font-weight: 600;
  }
  :is(h3, p)::first-letter {
    text-transform: uppercase;
  }
  .title p {
    color: var(--tone, var(--ink-2));
  }
  .verdict {
    color: var(--ink-2);
    font-size: 1.3em;
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
  .verdict b {
    font-weight: 600;
  }
  .method {
    color: var(--ink-3);
    font-size: max(12px, 0.8em);
  }
  .bars {
    flex-direction: column;
    gap: 0.6em;
    font-size: 1.4em;
  }
  .bars .card {
    justify-content: space-evenly;
  }
  .track {
    position: relative;
    height: 2.2em;
    background: var(--surface-2);
  }
  .track div {
    height: 100%;
    background: var(--tone, var(--line-strong));
    opacity: 0.6;
  }
  i {
    position: absolute;
    top: 20%;
    width: 2px;
    height: 60%;
    margin-left: -1px;
    background: var(--ink);
  }
  @media (max-width: 700px) {
    .sides {
      flex-direction: column;
      gap: 0.5em;
      overflow: hidden auto;
    }
    .sides:not(.bars) .card {
      min-height: 27em;
    }
    .sides .card:has(:global([data-values])) {
      min-height: 30em;
    }
  }
</style>
