<!--
@component
The banner for a recorded run, with the available actions.
-->
<script lang="ts">
  import { playOrPause } from '../page/steps';
  import { branchHere, branchIfReadOnly } from '../page/branch';
  import { can } from '../wire/backend';
  import { openRun, playRun } from '../wire/rest';
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import Icon from '../widgets/Icon.svelte';

  const app = useApp();
  let busy = $state(false);
  const playing = $derived((void app.tick, app.timeline.replaying));

  /** Resume the run if the cursor is at its end and the viewer controls it. Otherwise start a branch and leave this run unchanged. */
  async function resume(): Promise<void> {
    const { meta } = app;
    if (meta === null) return;
    busy = true;
    await (app.live && app.driver ? resumeInPlace(meta.run) : branchHere(app, true));
    busy = false;
  }

  async function resumeInPlace(run: string): Promise<void> {
    try {
      await app.navigate(async () => {
        await openRun(run);
        await playRun(run);
        return { run, reload: true };
      });
    } catch (error) {
      await branchIfReadOnly(app, error, resume);
    }
  }
</script>

<div class="recording" role="status">
  <span>{ui(!can('course') ? 'recording-enclosed' : app.meta?.outdated ? 'recording-outdated' : 'recording')}</span>
  <button class="button small" onclick={() => playOrPause(app)}>{ui(playing ? 'recording-stop' : 'recording-play')}</button>
  {#if app.connection !== 'none' && app.offers.branches}<button class="button small" disabled={busy || !app.canCreate} onclick={resume}>{ui(busy ? 'recording-resuming' : 'recording-resume')}</button>{/if}
</div>

<style>
  .recording { min-height: 36px; padding: 0 8px; display: flex; align-items: center; justify-content: center; gap: 8px; font-size: var(--t-14); background: var(--raise); border-bottom: 1px solid var(--line); }
</style>
