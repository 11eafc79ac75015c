<!--
@component
One of the two panels of Details. It renders nothing while its region is closed.
-->
<script lang="ts">
  import { useApp } from '../page/app.svelte';
  import { componentOf, openView, type Region } from '../page/views.svelte';
  import LazyView from '../widgets/LazyView.svelte';

  interface Props {
    region: Region;
  }

  let { region }: Props = $props();
  const app = useApp();
  const view = $derived(openView(app, region));
</script>

{#if view !== undefined}
  <section id="region-{region}" style:grid-area={region} aria-label={view.label} data-panel={view.id}>
    {#if app.loaded}<LazyView of={componentOf(app, view)} />{/if}
  </section>
{/if}

<style>
  section {
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
    border: solid var(--line);
    border-width: 0 0 1px 1px;
    font-size: var(--t-13);
  }
  @media (max-width: 1023px) {
    section {
      height: 480px;
      border-left: 0;
    }
  }
  @media (pointer: coarse), (max-width: 700px) {
    section :global(kbd) {
      display: none;
    }
  }
</style>
