<!--
@component
The toolbar of Details: notices, the tabs, and buttons for charts and shortcuts.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { curves } from '../page/curves.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import Icon from '../widgets/Icon.svelte';
  import Connection from './Connection.svelte';
  import PanelTabs from './PanelTabs.svelte';

  let { children }: { children?: Snippet } = $props();
  const app = useApp();
</script>

<section class="bar" aria-label={ui('nav-details')} id="details">
  <div class="notices">
    {@render children?.()}
  </div>
  <PanelTabs />
  <div class="tools">
    <Connection />
    {#if !app.isNeutral}
      <button
        class="button quiet icon"
        aria-label={ui('charts-choose')}
        title="{ui('charts-choose')} (Y)"
        aria-pressed={curves.pickerOpen}
        onclick={() => (curves.pickerOpen = !curves.pickerOpen)}
      >
        <Icon name="curve" />
      </button>
    {/if}
    <button
      class="button quiet icon"
      aria-label={ui('keys')}
      title="{ui('keys')} (?)"
      onclick={() => dialogs.open('keys')}
    >
      ?
    </button>
  </div>
</section>

<style>
  .bar {
    grid-area: bar;
    display: flex;
    align-items: center;
    gap: 0 var(--s-2);
    min-height: calc(38px * var(--zoom));
    padding: 0 var(--s-3);
    border-bottom: 1px solid var(--line);
  }
  .notices {
    flex: 1 1 0;
    min-width: 0;
  }
  .tools {
    flex: none;
    display: flex;
    align-items: center;
  }
  @media (max-width: 1023px) {
    .bar {
      flex-wrap: wrap;
      border-top: 1px solid var(--line);
    }
    .bar > :global(.tabs) {
      order: 1;
      flex-basis: 100%;
    }
  }
</style>
