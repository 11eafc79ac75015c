<!--
@component
The overview's playback controls: play or pause, a menu with speeds and steps, the time bar and a button back to live.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { seconds } from '../../geometry/time_text';
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { branchHere } from '../../page/branch';
  import { keys } from '../../page/keys.svelte';
  import { paceLock, playOrPause } from '../../page/steps';
  import { transportKeys } from './keys';
  import More from './More.svelte';
  import TimeBar from './TimeBar.svelte';

  const app = useApp();
  const locked = $derived(paceLock(app));
  const playing = $derived((void app.tick, app.timeline.live ? app.timeline.playing : app.timeline.replaying));
  onMount(() => keys.add(transportKeys(app)));
</script>

<div class="playback">
  <button class="big-button play" title={locked} disabled={locked !== undefined} onclick={() => playOrPause(app)}>{ui(playing ? 'pause' : 'play')}</button>
  <More extraItems={[{ label: ui('branch-here'), run: () => void branchHere(app) }]} />
  <TimeBar faults={false} />
  <div class="now">
    <b>{seconds(app.nowUs, 1)} s</b>
    {#if !app.live}<button onclick={() => app.seek(() => app.timeline.goLive())}>{ui(app.stored ? 'overview-to-end' : 'overview-to-live')}</button>{/if}
  </div>
</div>

<style>
  .playback { display: flex; align-items: center; gap: var(--s-3); height: 100%; padding: 0 calc(20px * var(--zoom)); }
  .play { min-width: 5em; }
  .playback :global(.more) { display: grid; flex: none; min-width: 3em; height: 2.5em; border: 1px solid var(--line-strong); font: inherit; }
  .now { contain: layout style; flex: none; display: grid; justify-items: end; width: 6.4em; white-space: nowrap; }
  .now button { min-height: 24px; color: var(--accent-ink); font-weight: 600; text-decoration: underline; text-underline-offset: 3px; }
  @media (max-width: 700px) { .playback { gap: 6px; padding: 0 8px; } .play { min-width: 0; padding: 0 8px; } .playback :global(.strip) { display: none; } }
</style>
