<!--
@component
The demos as one row of buttons, on a first visit; while one plays, see DemoBand.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { useApp } from '../page/app.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import Icon from '../widgets/Icon.svelte';
  import { inBrowser } from '../wire/storage';
  import { ui } from '../words';
  import { tip } from '../words/tip';
  import { stage } from './stage.svelte';

  const SEEN = 'synod-demos';

  const app = useApp();
  let away = $state(inBrowser.get(SEEN) === 'away');

  const offered = $derived((void [app.kind('run'), app.kind('node')], stage.offered(app)));

  onMount(() => {
    if (!app.embedded) void stage.load();
  });

  function putAway(): void {
    away = true;
    inBrowser.set(SEEN, 'away');
  }
</script>

{#if stage.player === null && stage.heard === null && app.aside === null && !away && offered.length > 0}
  <div class="bar" data-off-slides role="group" aria-label={ui('demos')}>
    <button class="btn lessons" onclick={() => dialogs.open('lessons')}>{ui('lessons')}</button>
    <span>{ui('demos-try')}</span>
    {#each offered as demo (demo.id)}
      <button class="btn" disabled={!app.driver || stage.beginning} onclick={() => stage.play(app, demo)} {@attach tip(() => demo.about)}>{demo.title}</button>
    {/each}
    <button class="ib" aria-label={ui('demos-away')} onclick={putAway}><Icon name="cross" size={12} /></button>
  </div>
{/if}

<style>
  .bar { display: flex; flex-wrap: wrap; gap: 6px; align-items: center; padding: 4px 16px; color: var(--ink-3); font-size: var(--t-12); }
  .btn { height: 26px; }
  .lessons { background: var(--ink); color: var(--bg); }
  .ib { height: 24px; min-width: 24px; }
  /* On a line of its own the cross would cost the map a row. */
  @media (max-width: 1439px), (max-height: 779px) { .bar { gap: 4px; padding: 4px 8px; } .bar span { display: none; } .bar .btn { padding: 0 6px; font-size: 11.5px; } }
</style>
