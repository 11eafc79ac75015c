<!--
@component
The picture of a slide about a range of the run: a chart or the Messages diagram.
-->
<script lang="ts" module>
  import { Lazy } from '../../page/lazy.svelte';

  const chart = new Lazy(() => import('./ChartFigure.svelte'));
  const diagram = new Lazy(() => import('./DiagramFigure.svelte'));
</script>

<script lang="ts">
  import type { TalkStep } from '../../contract/rest.gen';
  import LazyView from '../../widgets/LazyView.svelte';

  let { step }: { step: TalkStep } = $props();
</script>

<div class="range" data-range>
  {#if step.diagram}<LazyView of={diagram} {step} />{:else}<LazyView of={chart} {step} />{/if}
</div>

<style>
  .range {
    flex: 1;
    display: flex;
    min-width: 0;
    min-height: 0;
  }
</style>
