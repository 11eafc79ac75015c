<!--
@component
A minimal view to use as a template: copy this folder, rename it, and register it in `panels/index.ts`. It is not shown on the page.
-->
<script lang="ts">
  import { useApp } from '../../page/app.svelte';
  import { ui } from '../../i18n';
  import { skeletonScene } from './scene';

  const app = useApp();
  // Recomputed when a machine changes.
  const scene = $derived((void app.kind('node'), skeletonScene(app.timeline.state)));
</script>

<div class="ph"><h2>{ui('view-nodes')}</h2></div>
<ul>
  {#each scene.machines as machine (machine)}
    <li><button onclick={() => app.select('node', machine)}>{machine}</button></li>
  {/each}
</ul>

<style>
  ul { padding: var(--s-3); }
  button { min-height: var(--hit); }
</style>
