<!--
@component
The card that replaces the stage. Only its selected view is mounted, and that adds its own controls with `ViewTools`.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { availableViews, closeView, showView, type View } from '../page/views.svelte';
  import Icon from './Icon.svelte';
  import LazyView from './LazyView.svelte';
  import Tabs from './Tabs.svelte';
  import { provideTabRow } from './view_tools';

  /** `children` are at the end of the tab row, in every view. */
  let { view, children }: { view: View; children?: Snippet } = $props();
  const app = useApp();
  const id = $derived(view.id);
  const component = $derived(view.component);
  let tools = $state.raw<Snippet>();

  provideTabRow((shown) => {
    tools = shown;
    return () => void (tools = undefined);
  });

  function back({ detail: clicks }: MouseEvent): void {
    closeView(app);
    // The button is about to go, and the keyboard must not lose its place.
    if (clicks === 0) document.querySelector<HTMLElement>('header [data-details]')?.focus();
  }
</script>

<section class="card details" id="details" aria-label={ui('nav-details')}>
  <div class="tab-row">
    <Tabs
      label={ui('nav-details')}
      tabs={availableViews(app)}
      panel="details-view"
      bind:selected={() => id, (chosen) => showView(app, chosen)}
    />
    <div class="view-tools">{@render tools?.()}</div>
    {@render children?.()}
    <button class="button quiet small back" aria-label={ui('back-to-stage')} onclick={back}>
      <span>{ui('back-to-stage')}</span><Icon name="cross" size={14} />
    </button>
  </div>
  {#key id}
    <div id="details-view" role="tabpanel" aria-label={view.label} data-panel={id}>
      {#if app.loaded}<LazyView of={component} />{/if}
    </div>
  {/key}
</section>

<style>
  section,
  [role='tabpanel'] {
    position: relative;
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
  }
  .tab-row {
    flex: none;
    display: flex;
    align-items: center;
    gap: var(--s-1) var(--s-2);
    padding: calc(6px * var(--zoom));
  }
  .view-tools {
    flex: 1;
  }
  @media (max-width: 1023px) {
    .tab-row {
      flex-wrap: wrap;
      column-gap: 0;
    }
    .tab-row > :global([role='tablist']) {
      margin-right: auto;
    }
    .view-tools {
      order: 1;
      flex-basis: 100%;
      justify-content: start;
    }
    .view-tools:not(:has(:global(*))) {
      display: none;
    }
  }
  /* Beside five tabs, a phone has room only for an icon. */
  @media (max-width: 480px) {
    .back span {
      display: none;
    }
  }
  @media (min-width: 481px) {
    .back :global(svg) {
      display: none;
    }
  }
</style>
