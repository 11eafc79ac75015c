<!--
@component
The simple drawing of a cluster: consensus on the left and Kubernetes on the right. It fills its container and scales with it.
The overview, lessons, presenter mode and embeds all use it. During a lesson, `app.look` selects its layers and highlights.
-->
<script lang="ts">
  import { hasLeaders, nodesOf } from '../../model/state';
  import { useApp } from '../../page/app.svelte';
  import Decree from './Decree.svelte';
  import Key from './Key.svelte';
  import Replicas from './Replicas.svelte';
  import Scheduling from './Scheduling.svelte';
  import { hasComputeNodes, TILES_MAX } from './tasks';

  interface Props {
    /** Show only the layers that this topic needs. */
    topic?: 'votes' | 'pods' | undefined;
    /** Do not scale text below this size. It has no effect below 14. */
    minFontPx?: number;
  }

  let { topic, minFontPx = 14 }: Props = $props();
  /** The size at which text is 14 px. It never gets smaller. */
  const BASE = { layerWidth: 540, decreeWidth: 840, height: 440 };
  const STACKED_BELOW = 700;

  const app = useApp();
  let root = $state<HTMLElement>();
  let width = $state(0);
  let height = $state(0);
  const decree = $derived((app.kind('run'), !hasLeaders(app.timeline.state)));
  const kubernetes = $derived((app.kind('node'), !decree && topic !== 'votes' && app.look?.panel !== 'log' && hasComputeNodes(app.timeline.state)));
  const consensus = $derived(!kubernetes || app.look?.panel !== 'tasks');
  const both = $derived(consensus && kubernetes);
  const baseWidth = $derived(decree ? BASE.decreeWidth : BASE.layerWidth * (both ? 2 : 1));
  const unit = $derived(Math.max(1, minFontPx / 14, Math.min(width / baseWidth, height / BASE.height)));
  const hasTiles = $derived((app.kind('node'), kubernetes && nodesOf(app.timeline.state, 'compute').length <= TILES_MAX));

  // Stacked layers may not both fit, so scroll to the one that a lesson step highlights.
  $effect(() => {
    if (app.look === null || root === undefined || height === 0) return;
    const layer = root.querySelector('.highlighted')?.closest('.layer');
    if (layer) root.scrollTop += layer.getBoundingClientRect().top - root.getBoundingClientRect().top;
  });
</script>

<div class="cluster" class:both class:decree class:stacked={width < STACKED_BELOW} style:font-size="{14 * unit}px" bind:this={root} bind:offsetWidth={width} bind:offsetHeight={height}>
  {#if decree}<Decree {unit} />
  {:else}
    {#if consensus}<Replicas {unit} />{/if}
    {#if kubernetes}<Scheduling {unit} named={topic === 'pods'} />{/if}
    {#if app.look !== null}<Key drawn={[...(consensus ? ['storage', 'client'] : []), ...(hasTiles ? ['compute'] : [])]} />{/if}
  {/if}
</div>

<style>
  .cluster { flex: 1; min-width: 0; min-height: 0; display: grid; gap: 0 2em; padding: .8em 1.4em 0; grid-template: minmax(0, 1fr) / minmax(0, 1fr); }
  .both { grid-template-columns: minmax(0, 1.25fr) minmax(0, 1fr); }
  .decree { overflow: hidden auto; }
  .stacked { padding-inline: .8em; grid-template: minmax(340px, 1fr) / minmax(0, 1fr); overflow: hidden auto; }
  .stacked.both { grid-template-rows: 390px 374px; }
  .stacked.both :global(.layer + .layer) { padding-top: 1em; }
  .stacked.decree { grid-template-rows: minmax(420px, max-content); }
  .cluster :global(.layer) { display: flex; flex-direction: column; min-height: 0; }
  .cluster :global(.layer h2) { font-size: 1.15em; }
  .cluster :global(.drawing) { flex: 1; min-height: 0; position: relative; }
  .cluster :global(.highlighted) { box-shadow: 0 0 0 .15em var(--surface), 0 0 0 .5em var(--accent); }
  .cluster :global(.group-0) { --group: var(--ink); --dashes: none; }
  .cluster :global(.group-1) { --group: var(--p1); --dashes: 8 5; }
  .cluster :global(.group-2) { --group: var(--family-3); --dashes: 2 4; }
  @media (forced-colors: active) { .cluster :global(.highlighted) { outline: 3px solid Highlight; } }
</style>
