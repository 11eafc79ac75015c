<!--
@component
The Charts view: the charts that fit the run and those that the viewer added, and a sentence about what they show.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { useApp } from '../../page/app.svelte';
  import { curves } from '../../page/curves.svelte';
  import { captureStem, saveAs } from '../../page/download';
  import { viewOptions } from '../../page/view_options.svelte';
  import ViewTools from '../../widgets/ViewTools.svelte';
  import { fetchFile } from '../../wire/rest';
  import { seriesCsvPath } from '../../wire/series';
  import { chartOf, chartText, idOf, titleOf, unitOf, valueText, type ChartSpec } from './catalog';
  import { withoutIdle } from './choices';
  import Crosshair, { type Pointer } from './Crosshair.svelte';
  import { SeriesFeed } from './feed.svelte';
  import { between, boundsOf, parseRange, rangeParameter, WHOLE_RUN, zoomed } from './range';
  import { linesOf, pointAt, timeText } from './scene';
  import SeriesCharts from './SeriesCharts.svelte';
  import Summary from './Summary.svelte';
  import Tools from './Tools.svelte';

  const app = useApp();
  let range = $state.raw(WHOLE_RUN);
  /** The chart that a tile or a problem opened. It comes first. */
  let subject = $state('');
  let pointer = $state.raw<Pointer>({ hoverUs: undefined, anchorUs: undefined });
  let sheet = $state<HTMLElement>();
  let summary = $state<ReturnType<typeof Summary>>();

  viewOptions.bind(
    () => ({ chart: subject, chart_range: rangeParameter(range) }),
    ({ chart = '', chart_range = '' }) => ([subject, range] = [chart, parseRange(chart_range)]),
  );

  /** The charts that fit the run. They are known after the first response. */
  let fitting = $state.raw<readonly ChartSpec[]>();
  /** Return the subject, the given charts and the added ones, each once. */
  function withChosen(defaults: readonly ChartSpec[]): ChartSpec[] {
    const first = fitting?.find(({ name }) => name === subject) ?? chartOf(subject);
    const all = [first ?? [], defaults, curves.selected.flatMap((id) => chartOf(id) ?? [])].flat();
    return [...new Map(all.map((chart) => [idOf(chart), chart])).values()];
  }
  const requested = $derived(withChosen(fitting ?? []));
  const isExtra = (chart: ChartSpec): boolean => !fitting?.some((one) => idOf(one) === idOf(chart));
  const metrics = $derived(
    fitting && requested.some(isExtra)
      ? [...new Set(requested.flatMap((chart) => chart.metrics))]
      : undefined,
  );
  const query = () => ({ metrics, ...boundsOf(range, app.timeline.headUs) });
  const choice = $derived(`${metrics} ${rangeParameter(range)}`);
  const feed = new SeriesFeed(app, query, () => choice);
  const series = $derived(feed.series);
  const episodes = $derived((void series, untrack(() => app.report.whole.episodes)));
  const charts = $derived(series ? withChosen(withoutIdle(series, series.charts)) : []);
  $effect.pre(() => {
    if (series) fitting = series.charts;
  });

  const cursorUs = $derived((void [app.beat, app.jumps], untrack(() => (app.live ? undefined : app.nowUs))));
  const bounds = $derived<[number, number]>([series?.from_us ?? 0, series?.to_us ?? 0]);
  const clamped = (us: number): number => Math.max(bounds[0], Math.min(bounds[1], us));
  const shownUs = $derived(clamped(cursorUs ?? Infinity));
  const valuesText = $derived.by(() => {
    if (!series) return '';
    const point = pointAt(series, shownUs);
    const parts = charts.map((chart) => {
      const lines = linesOf(series, chart).map(
        (one) => `${one.label} ${valueText(one.values[point], unitOf(chart))}`,
      );
      return `${titleOf(chart)}: ${lines.join(', ')}`;
    });
    return [timeText(shownUs), ...parts].join('; ');
  });

  const seek = (us: number): void => void app.seek(() => app.timeline.seekUs(Math.round(us)));
  const zoom = (factor: number): void => void (range = zoomed(bounds, factor, shownUs, series?.end_us ?? 0));

  function onkeydown(event: KeyboardEvent): void {
    const stepUs = series!.step_us;
    const actions: Record<string, () => void> = {
      ArrowLeft: () => seek(clamped(shownUs - stepUs)),
      ArrowRight: () => seek(clamped(shownUs + stepUs)),
      Home: () => seek(bounds[0]),
      End: () => seek(bounds[1]),
      '+': () => zoom(0.5),
      '-': () => zoom(2),
    };
    if (!Object.hasOwn(actions, event.key) || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    actions[event.key]!();
  }

  function hiderOf(chart: ChartSpec): (() => void) | undefined {
    if (!isExtra(chart) || !app.offers.controls) return undefined;
    return () => {
      curves.remove(idOf(chart));
      if (subject === idOf(chart)) subject = '';
    };
  }

  function add(id: string): void {
    const chart = chartOf(id)!;
    if (isExtra(chart)) curves.add(id);
    // Below the other charts, it might be out of view.
    subject = id;
  }

  async function save(format: 'png' | 'svg' | 'csv', includesPrivate: boolean): Promise<void> {
    try {
      const name = `${captureStem(app, bounds[1])}-charts.${format}`;
      if (format === 'csv') return saveAs(await fetchFile(seriesCsvPath(app.meta!.run, query())), name);
      const { renderPng, renderSvg } = await import('../../widgets/export/image');
      saveAs(
        await (format === 'png' ? renderPng : renderSvg)(sheet!, summary!.caption(), includesPrivate),
        name,
      );
    } catch (error) {
      app.toasts.failed(error);
    }
  }
</script>

{#if app.offers.controls}
  <ViewTools><Tools bind:range onzoom={zoom} onadd={add} onexport={save} /></ViewTools>
{/if}
{#if series}
  <div class="scroll" data-drawn>
    <div class="sheet" bind:this={sheet}>
      <div class="padded" data-drawn>
        <SeriesCharts
          {series}
          {charts}
          {episodes}
          notes={app.notes.all}
          atUs={pointer.hoverUs ?? shownUs}
          {hiderOf}
        >
          {#snippet overlay(left)}
            <Crosshair
              bind:pointer
              fromUs={bounds[0]}
              toUs={bounds[1]}
              {cursorUs}
              {left}
              onseek={seek}
              onzoom={(oneUs, otherUs) => (range = between(oneUs, otherUs))}
            />
          {/snippet}
        </SeriesCharts>
      </div>
      <div
        class="slider"
        role="slider"
        tabindex="0"
        aria-label={chartText('cursor')}
        aria-valuemin={bounds[0] / 1e6}
        aria-valuemax={bounds[1] / 1e6}
        aria-valuenow={shownUs / 1e6}
        aria-valuetext={valuesText}
        data-off-slides
        {onkeydown}
      ></div>
    </div>
  </div>
  <Summary bind:this={summary} {series} cursorUs={shownUs} hoverUs={pointer.hoverUs} failed={feed.failed} />
{:else}
  <p class="waiting" role="status">{chartText(feed.failed ? 'failed' : 'loading')}</p>
{/if}

<style>
  .scroll {
    flex: 1;
    min-height: 0;
    overflow: hidden auto;
    font-size: var(--t-12);
  }
  .sheet {
    position: relative;
    display: grid;
    min-height: 100%;
  }
  .padded {
    display: grid;
    padding: var(--s-1) var(--s-1) var(--s-1) var(--s-3);
  }
  .slider {
    position: absolute;
    inset: 0;
    outline-offset: -2px;
    pointer-events: none;
  }
  .waiting {
    margin: auto;
    color: var(--ink-3);
  }
</style>
