<!--
@component
The progress of the simulator's start, and whether an action waits for it.
-->
<script lang="ts">
  import { formatMessage } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { findRecording } from '../wire/catalog';
  import { engine } from '../wire/worker.svelte';

  const app = useApp();
  const showsRun = $derived(app.view === 'dash' || app.view === 'present');
  /** A lesson needs no simulator until its reader acts. */
  const isReading = $derived(showsRun && !!findRecording(app.meta?.run));
  const code = $derived.by(() => {
    if (engine.kept > 0 && app.loaded) return 'kept';
    if (!showsRun || app.preview === null) return 'starting';
    return isReading ? 'preview' : 'restoring';
  });
  const text = $derived(formatMessage('site', `engine-${code}`));
  /** Only the download reports its progress. */
  const value = $derived(engine.status?.phase === 'downloading' ? engine.status.downloaded : undefined);
</script>

{#if engine.kept > 0 || app.preview !== null || (engine.starting && !isReading)}
  <div class="engine" data-engine={code}>
    <span>{text}</span>
    {#if value === undefined}<progress aria-label={text}></progress>
    {:else}<progress aria-label={text} {value}></progress>{/if}
  </div>
{/if}

<style>
  .engine {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 36px;
    padding: 4px 12px;
    border-radius: var(--r-2);
    background: var(--raise);
    box-shadow: var(--shadow);
    color: var(--ink-2);
    line-height: 18px;
    pointer-events: none;
  }
  [data-engine='kept'] {
    color: var(--ink);
    font-weight: 600;
  }
  progress {
    flex: none;
    width: 80px;
  }
</style>
