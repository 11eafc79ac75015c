<!--
@component
A read-only view of one run with its caption and a time bar, for embedding in an iframe.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { CURVES } from '../panels';
  import Caption from '../panels/caption/Caption.svelte';
  import Cluster from '../panels/cluster/Cluster.svelte';
  import Playback from '../panels/playback/Playback.svelte';
  import { spanColour, spansOf } from '../panels/playback/scene';
  import { ui } from '../i18n';
  import { type AppState, provideApp } from '../page/app.svelte';
  import { preferences } from '../page/address';
  import { curves } from '../page/curves.svelte';
  import { parseEmbedUrl } from '../page/embedded';
  import { SeekQueue } from '../page/lockstep';
  import { startAnimationLoop } from '../page/animation_loop.svelte';
  import { playOrPause } from '../page/steps';
  import { componentOf, viewOnStage, viewsOf } from '../page/views.svelte';
  import Icon from '../widgets/Icon.svelte';
  import LazyView from '../widgets/LazyView.svelte';
  import Toasts from './Toasts.svelte';
  import Waiting from './Waiting.svelte';

  interface Props {
    app: AppState;
  }

  let { app }: Props = $props();
  // svelte-ignore state_referenced_locally
  provideApp(app);
  const parsed = parseEmbedUrl(location, ['overview', 'map', ...viewsOf('panel').map(({ id }) => id)]);
  const params = typeof parsed === 'string' ? undefined : parsed;
  const fromUs = params?.fromUs ?? 0;
  const view = $derived(viewOnStage(app));
  const headUs = $derived((void app.tick, void app.beat, app.timeline.headUs));
  const toUs = $derived(Math.min(params?.toUs ?? Infinity, Math.max(headUs, app.nowUs)));
  const playing = $derived((void app.tick, app.live ? app.playing : app.timeline.replaying));

  onMount(() => {
    app.embedded = true;
    app.theme = preferences.theme();
    if (params === undefined) app.showFailure(String(parsed));
    else {
      app.panel = params.view;
      const at = params.fromUs ?? (params.toUs === undefined ? undefined : 0);
      void app.navigate({ run: params.run, at: at === undefined ? undefined : { us: at }, history: 'keep' });
    }
    const stopLoop = startAnimationLoop(app);
    return () => {
      stopLoop();
      app.close();
    };
  });

  $effect(() => {
    document.documentElement.dataset.theme = app.theme;
  });

  /** Stop replay at the end of the requested range. */
  $effect(() => {
    void app.tick;
    if (params?.toUs === undefined || !app.timeline.replaying || app.nowUs <= params.toUs) return;
    app.timeline.replay(false);
    seek(params.toUs);
  });

  const seek = (us: number): void => void app.seek(() => app.timeline.seekUs(us), () => true);

  function play(): void {
    const { timeline } = app;
    if (playing) return void (timeline.live ? app.seek(() => timeline.seekSeq(timeline.cursorSeq)) : playOrPause(app));
    if (!timeline.live && timeline.nowUs < toUs) return playOrPause(app);
    void app.seek(() => timeline.seekUs(fromUs)).then(() => timeline.replay(true));
  }

  // In side-by-side mode, the parent page sets the time and receives reports of what is shown.
  let reportedUs = $state(-1);
  let targetUs = $state(-1);
  /** While playing, the shared clock is always slightly ahead. A lag below this does not show the loading state. */
  const STEP_US = 500_000;
  const behind = $derived(params?.follows === true && (reportedUs < 0 || Math.abs(targetUs - reportedUs) > STEP_US));
  const seekQueue = new SeekQueue(async (us) => {
    await app.seek(() => app.timeline.seekUs(us), () => true);
    reportedUs = us;
    reportStatus();
  });

  function onMessage({ origin, source, data }: MessageEvent): void {
    if (!params?.follows || origin !== location.origin || source !== parent) return;
    if (data?.theme === 'dark' || data?.theme === 'light') app.theme = data.theme;
    if (Array.isArray(data?.curves)) curves.follow(data.curves.map(String));
    if (app.loaded && typeof data?.us === 'number') void seekQueue.request((targetUs = data.us));
  }

  function reportStatus(): void {
    const { headUs, leaderChanges, landmarks } = app.timeline;
    const spans = spansOf(leaderChanges, headUs).map((span) => ({ ...span, colour: spanColour(span, landmarks) }));
    parent.postMessage({ us: reportedUs, headUs, live: app.meta?.state === 'live' && app.driver, spans }, location.origin);
  }

  $effect(() => {
    void app.beat;
    if (params?.follows && app.loaded) untrack(reportStatus);
  });
  // Share the selected charts with the other run.
  $effect(() => {
    if (params?.follows) parent.postMessage({ curves: [...curves.selected] }, location.origin);
  });
</script>

<svelte:window onmessage={onMessage} />

<main class="embed">
  <section class="r-map" class:behind={behind && app.loaded && app.failure === null} aria-label={view?.label ?? ui('keys-cluster')} data-stage>
    {#if app.loaded && app.failure === null}
      <LazyView of={view ? componentOf(app, view) : Cluster} />
      {#if curves.visible && !app.isNeutral}<LazyView of={CURVES} fixed={!params?.follows} />{/if}
      <Caption />
      {#if params?.follows && !app.isNeutral}
        <button class="ib charts" aria-label={ui('charts-choose')} title={ui('charts-choose')} aria-pressed={curves.pickerOpen} onclick={() => (curves.pickerOpen = !curves.pickerOpen)}><Icon name="curve" /></button>
      {/if}
      {#if behind}<div class="loading"><Waiting /></div>{/if}
    {:else}
      <Waiting />
    {/if}
    <Toasts />
  </section>
  {#if app.loaded && !params?.follows}<div class="timeline"><Playback excerpt={{ fromUs, toUs, onplay: play }} /></div>{/if}
</main>

<style>
  .embed { height: 100dvh; display: flex; flex-direction: column; }
  .r-map { flex: 1; min-height: 0; position: relative; display: flex; flex-direction: column; background: var(--surface); }
  .charts { position: absolute; right: 4px; bottom: 4px; background: var(--surface); }
  .timeline { flex: none; border-top: 1px solid var(--line); background: var(--surface); font-size: var(--t-14); }
  /* Hidden rather than unmounted, so that the view keeps its layout between seeks. */
  .behind > :global(:not(.loading)) { visibility: hidden; }
  .loading { position: absolute; inset: 0; display: flex; }
  /* Hide shortcut hints. The parent page handles keys. */
  .embed :global(:is(kbd, [role='status'] > a[href$='runs'])) { display: none; }
  .embed :global(.toasts) { bottom: calc(38px * var(--zoom)); }
</style>
