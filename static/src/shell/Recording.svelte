<!--
@component
The run that is shown goes on no more: what can be done with it stands beside the word.
-->
<script lang="ts">
  import { playOrPause } from '../page/steps';
  import { branchHere, unable } from '../page/branch';
  import { openRun, playRun } from '../wire/rest';
  import { ui } from '../words';
  import { useApp } from '../page/app.svelte';
  import Icon from '../widgets/Icon.svelte';

  const app = useApp();
  let busy = $state(false);
  const playing = $derived((void app.tick, app.timeline.replaying));

  /** At its end the run itself goes on; from an earlier moment another one does, and this one stays as it is. */
  async function goOn(): Promise<void> {
    const { meta } = app;
    if (meta === null) return;
    busy = true;
    await (app.live ? itself(meta.run) : branchHere(app, true));
    busy = false;
  }

  async function itself(run: string): Promise<void> {
    try {
      await openRun(run);
      await playRun(run);
      await app.open(run);
    } catch (error) {
      await unable(app, error);
    }
  }
</script>

<div class="recording" role="status">
  <span>{ui(app.connection === 'none' ? 'recording-enclosed' : 'recording')}</span>
  <button class="btn" onclick={() => playOrPause(app)}>{ui(playing ? 'recording-stop' : 'recording-play')}</button>
  {#if app.connection !== 'none'}<button class="btn" disabled={busy || !app.driver} onclick={goOn}>{ui(busy ? 'recording-going-on' : 'recording-go-on')}</button>{/if}
</div>

<style>
  .recording { position: absolute; left: 0; right: 0; top: calc(52px * var(--zoom) + 1px); height: 36px; z-index: 5; display: flex; align-items: center; justify-content: center; gap: 8px; font-size: var(--t-14); background: var(--raise); border-bottom: 1px solid var(--line); }
  .btn { height: 26px; }
  @media (max-width: 1279px), (max-height: 779px) { .recording { top: 49px; } }
</style>
