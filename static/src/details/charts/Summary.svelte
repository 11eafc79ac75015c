<!--
@component
The sentence below the charts: the episode that they show, a later fault, or the marks at the pointer.
-->
<script lang="ts">
  import { episodeText } from '../../model/report/text';
  import { useApp } from '../../page/app.svelte';
  import { compareText } from '../../page/repeat';
  import { sentences } from '../../stage/problems/status';
  import WhatIfButton from '../../widgets/WhatIfButton.svelte';
  import type { Series } from '../../wire/series';
  import { chartText } from './catalog';
  import { episodeOf } from './choices';
  import { timedMarkText } from './scene';
  import { slowdownText, windowsOf, type Windows } from './slowdown';

  interface Props {
    series: Series;
    cursorUs: number;
    hoverUs: number | undefined;
    /** The last request failed. */
    failed: boolean;
  }

  const { series, cursorUs, hoverUs, failed }: Props = $props();
  /** How near the pointer must be to a mark, as a share of the range. */
  const NEAR = 0.006;
  const app = useApp();
  const run = $derived(app.meta?.run);
  const episode = $derived(episodeOf(app.report.whole.episodes, [series.from_us, series.to_us], cursorUs));
  const fault = $derived.by(() => {
    const sinceUs = episode ? (episode.to_us ?? Infinity) : -1;
    return series.marks.findLast(({ is_fault, at_us }) => is_fault && at_us > sinceUs);
  });
  /** As text, so that an equal answer of the server starts no request. */
  const windows = $derived(fault && windowsOf(series, fault.at_us)?.join());
  let slowdown = $state.raw<{ faultUs: number; text: string }>();
  const faultUs = $derived(fault?.at_us);

  $effect(() => {
    if (run === undefined || windows === undefined || faultUs === undefined) return (slowdown = undefined);
    let isCurrent = true;
    const keep = (text: string): void => void (isCurrent && (slowdown = { faultUs, text }));
    slowdownText(run, windows.split(',').map(Number) as unknown as Windows).then(keep, () => keep(''));
    return () => (isCurrent = false);
  });

  const sentence = $derived(
    sentences(
      episode && episodeText(episode, series.end_us),
      fault && timedMarkText(fault),
      slowdown?.faultUs === faultUs && slowdown?.text,
    ),
  );
  const pointed = $derived.by(() => {
    const reachUs = NEAR * (series.to_us - series.from_us);
    const near = series.marks.filter(({ at_us }) => Math.abs(at_us - (hoverUs ?? Infinity)) <= reachUs);
    return sentences(...near.map(timedMarkText));
  });

  /** Return the caption of an exported image. */
  export const caption = (): string => sentence;
</script>

<div class="summary">
  <p class="caption" data-exported={sentence}>
    <span class={{ covered: pointed !== '' }}>
      {failed ? chartText('failed') : sentence || chartText('hint')}
      {#if series.omitted_marks > 0}{chartText('omitted-marks', { count: series.omitted_marks })}{/if}
    </span>
    {#if pointed !== ''}<span class="pointed">{pointed}</span>{/if}
  </p>
  {#if sentence !== '' && app.offers.controls}
    <WhatIfButton episode={episode?.number} small label={compareText('list-title')} />
  {/if}
</div>

<style>
  .summary {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-1) var(--s-3);
    min-height: calc(42px * var(--zoom));
    padding: var(--s-1) var(--s-2) var(--s-1) var(--s-3);
    border-top: 1px solid var(--line);
  }
  .caption {
    position: relative;
    flex: 1 1 20em;
    color: var(--ink-2);
    font-size: var(--t-14);
    line-height: 1.2;
  }
  /* The sentence keeps its room, so that the charts do not move under the pointer. */
  .covered {
    visibility: hidden;
  }
  .pointed {
    position: absolute;
    inset: 0;
    overflow: hidden;
    color: var(--ink);
  }
</style>
