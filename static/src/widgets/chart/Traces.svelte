<!--
@component
The canvas of a chart. It covers its parent, and is redrawn for a new theme and for an export.
-->
<script lang="ts">
  import { pixelRatio } from '../canvas.svelte';
  import { plotterClass } from './library.svelte';
  import type { Trace } from './types';

  interface Props {
    traces: readonly Trace[];
    from: number;
    to: number;
    top: number;
  }

  const { traces, from, to, top }: Props = $props();
  /** The same as the style sheet's inset. */
  const PADDING_EM = 0.3;
  const LINE_EM = 0.16;
  let host = $state<HTMLElement>();
  let width = $state(0);
  let height = $state(0);
  let themeChanges = $state(0);
  const Plotter = $derived(width > 0 ? plotterClass() : undefined);
  const plotter = $derived(Plotter && host && new Plotter(host));

  $effect(() => {
    const current = plotter;
    return () => current?.destroy();
  });

  $effect(() => {
    const observer = new MutationObserver(() => themeChanges++);
    observer.observe(document.documentElement, { subtree: true, attributeFilter: ['data-theme'] });
    return () => observer.disconnect();
  });

  $effect(() => {
    void themeChanges;
    if (!plotter || !host || height === 0 || to <= from) return;
    const em = parseFloat(getComputedStyle(host).fontSize);
    // A slide may be enlarged by a transform.
    const ratio =
      pixelRatio() * Math.max(1, Math.round((10 * host.getBoundingClientRect().width) / width) / 10);
    const lengths = { width, height, padding: PADDING_EM * em, lineWidth: LINE_EM * em };
    plotter.draw(traces, { ...lengths, ratio, from, to, top });
  });
</script>

<div bind:this={host} bind:clientWidth={width} bind:clientHeight={height}></div>

<style>
  div {
    position: absolute;
    inset: -0.3em;
    pointer-events: none;
  }
  div :global(div) {
    display: contents;
  }
  div :global(canvas) {
    display: block;
    width: 100%;
    height: 100%;
  }
</style>
