<!--
@component
The open panel of a region, with a switch if it has several views. It renders nothing while its region is closed.
-->
<script lang="ts">
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import {
    availablePanels,
    componentOf,
    openView,
    showView,
    viewShortcut,
    type Region,
  } from '../page/views.svelte';
  import LazyView from '../widgets/LazyView.svelte';

  interface Props {
    region: Region;
  }

  let { region }: Props = $props();
  const app = useApp();
  const view = $derived(openView(app, region));
  const views = $derived(availablePanels(app).find((panel) => panel.views.includes(view!))?.views ?? []);
  let switchWidth = $state(0);
</script>

{#if view !== undefined}
  <section
    id="region-{region}"
    style:grid-area={region}
    aria-label={view.label}
    data-panel={view.id}
    style:--switch="{switchWidth}px"
  >
    {#if views.length > 1}
      <div class="views" role="group" aria-label={ui('views-panel')} bind:offsetWidth={switchWidth}>
        {#each views as one (one.id)}
          <button
            class="button quiet small"
            aria-pressed={one === view}
            title={viewShortcut(one) && `${one.label} (${viewShortcut(one)})`}
            onclick={() => showView(app, region, one.id)}
          >
            {one.label}
          </button>
        {/each}
      </div>
    {/if}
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
  .views {
    flex: none;
    align-self: start;
    display: flex;
    margin: 6px var(--s-4);
  }
  /* The switch names the view, so the heading is only for screen readers. */
  .views ~ :global(.ph h2) {
    position: absolute;
    opacity: 0;
    pointer-events: none;
  }
  @media (min-width: 701px) {
    .views:has(~ :global(.ph)) {
      position: absolute;
    }
    .views ~ :global(.ph) {
      justify-content: end;
      margin-left: calc(var(--switch) + var(--s-3));
    }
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
