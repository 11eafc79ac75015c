<!--
@component
A chart of values over time. It fills its parent, which must have a height, and all its sizes follow the font size.
Charts that are stacked without a gap share their marks and shading. See README.md.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import {
    highestOf,
    peakAbove,
    placeLabels,
    spread,
    startRow,
    timeTicks,
    valueTicks,
    widthOf,
  } from './layout';
  import Traces from './Traces.svelte';
  import type { Mark, Note, Span, Trace } from './types';

  interface Props {
    /** The text equivalent. */
    label: string;
    traces: readonly Trace[];
    /** The ends of the time axis, in microseconds. */
    from: number;
    to: number;
    /** Format a value of the y axis, with its unit. */
    format?: (value: number) => string;
    /** The y axis reaches at least this value. */
    atLeast?: number;
    /** The y axis has whole numbers only. */
    whole?: boolean;
    /** Written above the y axis. */
    title?: string;
    marks?: readonly Mark[];
    spans?: readonly Span[];
    notes?: readonly Note[];
    /** The most rows for the marks' labels. With 0, only their lines are drawn. */
    labelRows?: number;
    timeAxis?: boolean;
    /** Drawn over the plot, such as a crosshair. It receives a function that gives a time's `left`. */
    children?: Snippet<[left: (at: number) => string]>;
  }

  const {
    label,
    traces,
    from,
    to,
    format = String,
    atLeast = 0,
    whole = false,
    title = '',
    marks = [],
    spans = [],
    notes = [],
    labelRows = 2,
    timeAxis = true,
    children,
  }: Props = $props();
  const ROW_EM = 1.35;
  const TICK_EM = 3;
  const END_VALUE_EM = 1.2;
  let widthPx = $state(0);
  let heightPx = $state(0);
  let tenEmPx = $state(0);
  const em = $derived(tenEmPx / 10 || 12);
  const width = $derived(widthPx / em);

  const share = (at: number): number => Math.max(0, Math.min(1, (at - from) / (to - from || 1)));
  const left = (at: number): string => `${100 * share(at)}%`;
  const across = (range: Span | Note): number => share(range.to) - share(range.from);

  const visibleMarks = $derived(marks.filter(({ at }) => at >= from && at <= to));
  const labels = $derived.by(() => {
    const heading = title === '' ? [] : [{ at: from, label: title, colour: 'ink-2' }];
    const rows = Math.max(labelRows, heading.length);
    const named = labelRows > 0 ? visibleMarks : [];
    return placeLabels([...heading, ...named], (at) => share(at) * width, width, rows);
  });
  const usedRows = $derived(Math.max(0, ...labels.map(({ row }) => row + 1)));
  const headroom = $derived(Math.max(1.6, 0.9 + ROW_EM * usedRows));
  const startOf = (mark: Mark): number => ROW_EM * startRow(mark, share(mark.at) * width, labels);
  const height = $derived(Math.max(1, heightPx / em - headroom));
  const ticks = $derived.by(() => {
    const intervals = Math.max(height > TICK_EM ? 2 : 1, Math.min(5, Math.floor(height / TICK_EM)));
    return valueTicks(Math.max(atLeast, highestOf(traces)), intervals, whole);
  });
  const top = $derived(ticks.at(-1)!);
  const peak = $derived(peakAbove(traces, top));

  const ends = $derived.by(() => {
    const named = traces.filter(({ end }) => end !== undefined);
    const gap = ROW_EM * (named.some(({ end }) => end!.value) ? 2.1 : 1);
    const levels = named.map(({ y }) => ((y.findLast((value) => value !== null) ?? 0) / top) * height);
    const moved = spread(levels, gap, gap / 2, height);
    return named.map(({ end, colour }, at) => ({ ...end!, colour, bottom: moved[at]! }));
  });
  const endsWidth = $derived(
    Math.max(0, ...ends.map((end) => Math.max(widthOf(end.label), END_VALUE_EM * widthOf(end.value ?? '')))),
  );
</script>

<div class={['chart', { timeAxis }]} role="img" aria-label={label} style:--ends="{endsWidth}em" data-chart>
  <i class="ruler" bind:clientWidth={tenEmPx}></i>
  <div class="area" bind:clientWidth={widthPx} bind:clientHeight={heightPx}>
    {#each spans as span, index (index)}
      {#if across(span) > 0}
        <i
          class={['span', { strong: span.strong }]}
          style:left={left(span.from)}
          style:width="{100 * across(span)}%"
        ></i>
      {/if}
    {/each}
    <div class="plot" style:top="{headroom}em">
      {#each ticks as value (value)}
        <div class={['level', { zero: value === 0 }]} style:bottom="{(100 * value) / top}%">
          <span>{value === 0 ? '0' : format(value)}</span>
        </div>
      {/each}
      <Traces {traces} {from} {to} {top} />
      {#each notes as note, index (index)}
        {#if across(note) * width > widthOf(note.text)}
          <span class="note" style:left={left(note.from)} style:width="{100 * across(note)}%">
            <span>{note.text}</span>
          </span>
        {/if}
      {/each}
      {#if peak}
        <span class={['peak', { before: share(peak.at) > 0.8 }]} style:left={left(peak.at)}>
          ↑ {format(Number(peak.value.toPrecision(2)))}
        </span>
      {/if}
      {#each ends as end, index (index)}
        <div class="end" style:bottom="{end.bottom}em" style:color="var(--{end.colour})">
          {end.label}{#if end.value}<b>{end.value}</b>{/if}
        </div>
      {/each}
    </div>
    {#each visibleMarks as mark, index (index)}
      <i
        class="mark"
        style:top="{startOf(mark)}em"
        style:left={left(mark.at)}
        style:color="var(--{mark.colour})"
      ></i>
    {/each}
    {#each labels as { mark, row, side }, index (index)}
      <b
        class={['label', side]}
        style:left={side === 'above' ? undefined : left(mark.at)}
        style:top="{0.15 + row * ROW_EM}em"
        style:color="var(--{mark.ink ?? mark.colour})"
      >
        {mark.label}
      </b>
    {/each}
    {#each timeAxis ? timeTicks(from, to, width) : [] as { at, text } (at)}
      <span class="time" style:left={left(at)}>{text}</span>
    {/each}
    {@render children?.(left)}
  </div>
</div>

<style>
  .chart {
    position: relative;
    width: 100%;
    height: 100%;
    color: var(--ink-3);
    font-variant-numeric: tabular-nums;
    line-height: 1.3;
    white-space: nowrap;
  }
  .ruler,
  .area,
  .plot,
  .span,
  .level,
  .level span,
  .note,
  .peak,
  .end,
  .mark,
  .label,
  .time {
    position: absolute;
  }
  .ruler {
    width: 10em;
    max-width: none;
  }
  .area {
    inset: 0 calc(var(--ends) + 1.4em) 0 4.8em;
  }
  .timeAxis .area {
    bottom: 1.8em;
  }
  .plot {
    inset: 0;
  }
  .span,
  .mark {
    top: 0;
    bottom: 0;
  }
  .span {
    min-width: 2px;
    background: var(--bad);
    opacity: 0.07;
  }
  .span.strong {
    opacity: 0.12;
  }
  .level {
    width: 100%;
    border-top: 1px solid var(--line);
  }
  .level.zero {
    border-color: var(--zone-line);
  }
  .level span {
    top: -0.7em;
    right: calc(100% + 0.5em);
  }
  .mark {
    border-left: max(1px, 0.08em) solid;
  }
  .label {
    padding: 0 0.4em;
    font-weight: 600;
  }
  .peak {
    top: 0;
    padding: 0 0.8em;
  }
  .before {
    translate: -100%;
  }
  .label.above {
    right: 0;
  }
  .note {
    top: calc(50% - 0.65em);
    color: var(--bad);
    text-align: center;
  }
  /* It stays legible over bars of its own colour. */
  .note span {
    border-radius: var(--r-1);
    background: var(--surface);
    padding: 0 0.2em;
  }
  .end {
    left: calc(100% + 0.8em);
    translate: 0 50%;
  }
  .end b {
    display: block;
    font-size: 1.2em;
    line-height: 1.1;
  }
  .time {
    top: calc(100% + 0.4em);
    translate: -50%;
  }
</style>
