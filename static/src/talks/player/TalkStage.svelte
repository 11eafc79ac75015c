<!--
@component
The stage on a page that can play a talk. A comparison, a chart or a diagram replaces its drawing.
-->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { useApp } from '../../page/app.svelte';
  import Cluster from '../../stage/Cluster.svelte';
  import ComparisonSlide from '../figure/ComparisonSlide.svelte';
  import RangeFigure from '../figure/RangeFigure.svelte';
  import { hasRange } from '../slide';

  const props: ComponentProps<typeof Cluster> = $props();
  const app = useApp();
  const comparison = $derived(app.talkStep?.comparison);
  const ranged = $derived(app.talkStep && hasRange(app.talkStep) ? app.talkStep : undefined);
</script>

{#snippet sides()}{#if comparison}<ComparisonSlide {comparison} />{:else if ranged}<RangeFigure
      step={ranged}
    />{/if}{/snippet}

<Cluster {...props} instead={comparison || ranged ? sides : undefined} />
