<!--
@component
The playback controls: play, step, speed, the time bar, the cursor's time and a button to go live.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { duration, seconds } from '../../geometry/time_text';
  import type { StepUnit } from '../../history/timeline';
  import { useApp } from '../../page/app.svelte';
  import { branchHere } from '../../page/branch';
  import { singleClick } from '../../page/single_click';
  import { dialogs } from '../../page/dialogs.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { showView } from '../../page/views.svelte';
  import { breakIt } from '../bugs/state.svelte';
  import { keys } from '../../page/keys.svelte';
  import { ui } from '../../i18n';
  import { transportKeys } from './keys';
  import More from './More.svelte';
  import SpeedSlider from './SpeedSlider.svelte';
  import { paceLock, playOrPause, step } from '../../page/steps';
  import TimeBar from './TimeBar.svelte';

  const app = useApp();
  const locked = $derived(paceLock(app));
  const UNITS: readonly StepUnit[] = ['entry', 'message', 'landmark'];

  const isPlaying = $derived.by(() => {
    void app.tick;
    return app.timeline.live ? app.timeline.playing : app.timeline.replaying;
  });
  const ago = $derived.by(() => {
    void app.beat;
    void app.tick;
    return duration(Math.max(0, app.timeline.headUs - app.timeline.nowUs));
  });
  const loading = $derived.by(() => {
    void app.tick;
    return app.timeline.loading;
  });
  const stored = $derived(app.testEnded || (app.meta !== null && app.meta.state !== 'live'));
  const status = $derived(stored ? 'recorded' : app.connection === 'lost' ? 'connection-lost' : app.stallReason !== '' ? 'run-stalled' : 'live');
  onMount(() => keys.add(transportKeys(app)));

  /** Open the what-if form in the side region. */
  function openWhatIf(): void {
    showView(app, 'side', 'breakit');
    breakIt.focusRequested = true;
  }
</script>

<div class="transport">
  <div class="tc">
    <div class="row">
      <button class="ib" aria-label={ui('previous-landmark')} title={ui('previous-landmark')} onclick={() => step(app, -1, 'landmark')}><Icon name="first" /></button>
      <button class="ib" aria-label={ui('step-back')} title={ui('step-back')} onclick={() => step(app, -1, app.stepUnit)}><Icon name="back" /></button>
      <button class="playb" aria-label={isPlaying ? ui('pause') : ui(app.live ? 'play' : 'play-recording')} title={locked ?? 'Space'} disabled={locked !== undefined} onclick={() => playOrPause(app)}>
        {#if isPlaying}<svg class="i" width="16" height="16" viewBox="0 0 16 16" stroke="currentColor" stroke-width="2.6" stroke-linecap="round" aria-hidden="true"><path d="M5 3.5v9M11 3.5v9" /></svg>
        {:else}<svg class="i" width="16" height="16" viewBox="0 0 16 16" fill="currentColor" stroke="currentColor" stroke-width="1.6" stroke-linejoin="round" aria-hidden="true"><path d="M5.5 3.5v9L12.5 8z" /></svg>{/if}
      </button>
      <button class="ib" aria-label={ui('step')} title={locked ?? ui('step')} disabled={locked !== undefined} onclick={() => step(app, 1, app.stepUnit)}><Icon name="forward" /></button>
      <button class="ib" aria-label={ui('next-landmark')} title={locked ?? ui('next-landmark')} disabled={locked !== undefined} onclick={() => step(app, 1, 'landmark')}><Icon name="last" /></button>
    </div>
    <div class="row sub">
      <label class="sel"><span class="sr">{ui('step-by')}</span>
        <select bind:value={app.stepUnit}>{#each UNITS as unit (unit)}<option value={unit}>{ui(`step-by-${unit}`)}</option>{/each}</select><Icon name="chevron" size={12} /></label>
      {#if !app.isTest}<button class="until" disabled={!app.canAct} title="{ui('until-title')} (U)" onclick={() => dialogs.open('until')}>{ui('until')}</button>{/if}
    </div>
  </div>
  <SpeedSlider />
  <TimeBar />
  <More extraItems={app.isTest ? [] : [{ label: ui('branch-here'), run: () => void branchHere(app) }, ...(app.isNeutral ? [] : [{ label: ui('what-if-open'), run: openWhatIf }])]} />
  <div class="now">
    <div class="time"><b><span class="clock">{seconds(app.nowUs)}</span> <small>s</small></b></div>
    <p class="ago">{#if !app.live}{loading ? ui('loading') : ui('ago', { span: ago })}{/if}</p>
    <div class="row">
      {#if !app.isTest}
        <button class="ib action" title="{ui('branch-here')} (B)" aria-label={ui('branch-here')} disabled={app.connection === 'none'} onclick={singleClick(() => branchHere(app))}><Icon name="branch" size={14} /></button>
        {#if !app.isNeutral}<button class="ib action" title={ui('what-if-open')} aria-label={ui('what-if-open')} disabled={app.connection === 'none'} onclick={openWhatIf}><Icon name="fork" size={14} /></button>{/if}
      {/if}
      {#if app.live}
        <span class="live" class:recorded={status !== 'live'}><i></i>{ui(status)} <kbd>L</kbd></span>
      {:else}
        <button class="past" onclick={() => app.seek(() => app.timeline.goLive())}><kbd>L</kbd> {ui(stored ? 'to-end' : 'to-live')}</button>
      {/if}
    </div>
  </div>
</div>

<style>
  .transport { display: flex; align-items: center; gap: var(--s-4); padding: 0 var(--s-4); height: 100%; min-height: 96px; }
  .tc { flex: none; }
  .row { display: flex; align-items: center; gap: 2px; justify-content: center; }
  .sub { margin-top: 4px; }
  .until { margin-left: 8px; color: var(--ink-3); font-size: var(--t-12); white-space: nowrap; }
  .until:hover:enabled { color: var(--ink); text-decoration: underline; }
  .sel { position: relative; display: flex; align-items: center; gap: 4px; color: var(--ink-3); font-size: var(--t-12); }
  .sel select { appearance: none; background: none; border: 0; padding: 2px 14px 2px 4px; margin-right: -16px; cursor: pointer; text-align: right; border-radius: var(--r-1); }
  .sel option { background: var(--raise); color: var(--ink); }
  .playb { width: calc(40px * var(--zoom)); height: calc(40px * var(--zoom)); border-radius: 50%; background: var(--ink); color: var(--bg); display: grid; place-items: center; margin: 0 4px; }
  .now { position: relative; width: calc(196px * var(--zoom)); flex: none; text-align: right; }
  .now .row { justify-content: flex-end; gap: 4px; white-space: nowrap; }
  .time b { font: 700 var(--t-20) var(--font-data); white-space: nowrap; }
  .time { contain: strict; height: calc(28px * var(--zoom)); }
  .time small { font-size: 12px; color: var(--ink-3); font-weight: 500; }
  .live { display: flex; gap: 6px; align-items: center; font-weight: 600; color: var(--accent-ink); }
  .recorded { color: var(--ink-2); }
  .recorded i { background: none !important; border: 2px solid var(--ink-3); }
  .live i { width: 8px; height: 8px; border-radius: 50%; background: var(--accent-ink); }
  .past { font-weight: 600; display: flex; gap: 5px; align-items: center; min-height: 28px; border-radius: var(--r-1); padding: 0 2px; }
  /* Positioned on its own line above, so that its changing length moves nothing. */
  .ago { position: absolute; right: 0; bottom: 100%; line-height: calc(14px * var(--zoom)); color: var(--ink-2); font-size: var(--t-12); font-variant-numeric: tabular-nums; white-space: nowrap; }
  .action { min-width: 28px; }
  @media (max-width: 1279px) { .transport { gap: 12px; padding: 0 12px; } .now { width: 192px; } }
  /* Phones show only play, the time bar and the live button. */
  @media (max-width: 700px) {
    .transport { min-height: 0; height: 68px; padding: 0 8px; gap: 8px; }
    .transport :global(:is(.speed, .strip)), .tc :is(.ib, .sub), .action { display: none; }
    .now { width: 96px; }
    .time b { font-size: var(--t-14); }
    .time { height: 20px; line-height: 20px; }
    .ago { position: static; }
    .past { min-height: 24px; }
  }
  .playb:disabled { opacity: .4; }
</style>
