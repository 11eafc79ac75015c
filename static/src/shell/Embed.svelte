<!--
@component
A run's stage and timeline, for an iframe. A run that the URL names is read-only. Otherwise the reader gets their own copy of the run in
the URL's fragment, or of the default cluster, with the usual actions. Either can be a demo.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { ADDED_CHARTS } from './views';
  import Caption from '../talks/player/Caption.svelte';
  import TalkStage from '../talks/player/TalkStage.svelte';
  import Playback from '../stage/timeline/Playback.svelte';
  import { spanColour, spansOf, withSuccessors } from '../stage/timeline/scene';
  import { formatMessage, ui } from '../i18n';
  import { type AppState, provideApp } from '../page/app.svelte';
  import { preferences } from '../page/address';
  import { parseView, viewSearch } from '../page/view';
  import { FORMER_EMBED_VIEWS } from '../page/legacy';
  import { EMBED_VIEWS } from '../page/view_names';
  import { viewOptions } from '../page/view_options.svelte';
  import { curves } from '../page/curves.svelte';
  import { parseEmbedUrl } from '../page/embedded';
  import { SeekQueue } from '../page/lockstep';
  import { startAnimationLoop } from '../page/animation_loop.svelte';
  import { playOrPause } from '../page/steps';
  import { restoreSelection, viewOnStage } from '../page/views.svelte';
  import Icon from '../widgets/Icon.svelte';
  import LazyView from '../widgets/LazyView.svelte';
  import Toasts from './Toasts.svelte';
  import Waiting from './Waiting.svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import Dialogs from '../dialogs/Dialogs.svelte';
  import FollowStrip from '../stage/steps/FollowStrip.svelte';
  import { importer } from '../page/imports.svelte';
  import { blurClickedButton, keys } from '../page/keys.svelte';
  import QuickActions from '../stage/actions/QuickActions.svelte';
  import Status from '../stage/problems/Status.svelte';
  import DetailsDialog from '../site/DetailsDialog.svelte';
  import { publicUrl, routePath } from '../wire/root';
  import { decodeRunLink } from '../wire/run_link';
  import { stageKeys } from './stage_keys';
  import { following } from '../stage/steps/following.svelte';
  import Player from '../present/Player.svelte';
  import { deck } from '../talks/deck.svelte';
  import { course } from '../talks/player/course.svelte';
  import LessonGuide from '../talks/player/LessonGuide.svelte';

  interface Props {
    app: AppState;
  }

  let { app }: Props = $props();
  // svelte-ignore state_referenced_locally
  provideApp(app);
  const isOwn = routePath() === '/embed';
  /** A narrow stage has the tasks below the replicas, and a short frame with actions has no room for them. */
  const isCramped = new MediaQuery('(max-width: 1023px) and (max-height: 779px)');
  const parsed = parseEmbedUrl(location, [...EMBED_VIEWS, ...FORMER_EMBED_VIEWS]);
  const params = isOwn || typeof parsed === 'string' ? undefined : parsed;
  const linked = parseView(location.search);
  viewOptions.requested = linked.options;
  const fromUs = params?.fromUs ?? 0;
  const view = $derived(viewOnStage(app));
  const headUs = $derived((void app.tick, void app.beat, app.timeline.headUs));
  const toUs = $derived(Math.min(params?.toUs ?? Infinity, Math.max(headUs, app.nowUs)));
  const playing = $derived((void app.tick, app.live ? app.playing : app.timeline.replaying));
  /** A talk's run opens at its end, which must stay hidden until the step is loaded. */
  let opening = $state(true);
  const loaded = $derived(app.loaded && !opening);

  onMount(() => {
    app.embedded = !isOwn;
    app.theme = preferences.theme();
    if (isOwn) openOwnRun().catch((error: Error) => app.showFailure(error.message));
    else if (params === undefined) app.showFailure(String(parsed));
    else {
      app.panel = params.view === 'state' && new URLSearchParams(location.search).get('section') === 'charts' ? 'charts' : params.view;
      const at = params.fromUs ?? (params.toUs === undefined ? undefined : 0);
      const step = Number(new URLSearchParams(location.search).get('step'));
      void app
        .navigate({
          run: params.run,
          at: linked.at ?? (at === undefined ? undefined : { us: at }),
          history: 'keep',
        })
        .then(
          async (outcome) =>
            outcome === 'ready' &&
            (step >= 1 ? course.showTalk(app, Math.floor(step) - 1) : restoreSelection(app, linked)),
        )
        .finally(() => (opening = false));
    }
    const stopLoop = startAnimationLoop(app);
    return () => {
      stopLoop();
      app.close();
    };
  });

  onMount(() => (isOwn ? keys.add(stageKeys(app)) : undefined));

  async function openOwnRun(): Promise<void> {
    keys.setLoading(false);
    const file = await decodeRunLink(location.hash);
    const imported = file === undefined ? undefined : await importer.open(file);
    const outcome = await app.navigate({
      run: imported?.run,
      at: linked.at ?? imported?.at,
      history: 'keep',
    });
    if (outcome === 'ready') restoreSelection(app, linked);
    const plays = outcome === 'ready' && imported && !imported.at && !(await course.showTalk(app));
    opening = false;
    if (plays && (await app.session.rebuilt()) && app.canAct) await app.pace({ playing: true });
  }

  const isSlide = $derived(loaded && app.failure === null && course.showsSlide(app) && !following.stepping);
  const inDemo = $derived(course.talk !== undefined);
  $effect(() => {
    if (inDemo && deck.isShown) focus();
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

  const seek = (us: number): void =>
    void app.seek(
      () => app.timeline.seekUs(us),
      () => true,
    );

  function play(): void {
    const { timeline } = app;
    if (playing)
      return void (timeline.live ? app.seek(() => timeline.seekSeq(timeline.cursorSeq)) : playOrPause(app));
    if (!timeline.live && timeline.nowUs < toUs) return playOrPause(app);
    void app.seek(() => timeline.seekUs(fromUs)).then(() => timeline.replay(true));
  }

  // In side-by-side mode, the parent page sets the time and receives reports of what is shown.
  let reportedUs = $state(-1);
  let topic = $state<'votes' | 'pods'>('votes');
  let targetUs = $state(-1);
  let addsCharts = $state(false);
  /** While playing, the shared clock is always slightly ahead. A lag below this does not show the loading state. */
  const STEP_US = 500_000;
  const behind = $derived(
    params?.follows === true && (reportedUs < 0 || Math.abs(targetUs - reportedUs) > STEP_US),
  );
  const seekQueue = new SeekQueue(async (us) => {
    // At the end of a playing run, the cursor would start moving by itself.
    await app.seek(
      () => app.timeline.seekUs(app.playing ? Math.min(us, app.timeline.headUs - 1) : us),
      () => true,
    );
    reportedUs = us;
    reportStatus();
  });

  function onMessage({ origin, source, data }: MessageEvent): void {
    if (!params?.follows || origin !== location.origin || source !== parent) return;
    if (data?.theme === 'dark' || data?.theme === 'light') app.theme = data.theme;
    if (data?.topic === 'votes' || data?.topic === 'pods') topic = data.topic;
    if (Array.isArray(data?.curves)) curves.select(data.curves.map(String));
    if (app.loaded && typeof data?.us === 'number') void seekQueue.request((targetUs = data.us));
  }

  function reportStatus(): void {
    const { headUs, leaderChanges, landmarks } = app.timeline;
    const spans = spansOf(withSuccessors(leaderChanges, landmarks), headUs, app.report.whole.outages).map(
      (span) => ({ ...span, colour: spanColour(span, landmarks) }),
    );
    parent.postMessage(
      { us: reportedUs, headUs, moment: app.timeline.instant, canCreate: app.canCreate, spans },
      location.origin,
    );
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

<svelte:window
  onmessage={onMessage}
  onclick={blurClickedButton}
  onkeydown={(event) => (isOwn || inDemo) && keys.handle(event)}
/>

<main class={['embed', { own: isOwn }]}>
  {#if isSlide}
    <Player>
      {#if isOwn && !app.talkStep?.text_only && !app.talkStep?.actions}<QuickActions />{/if}
    </Player><Toasts inline />
  {:else}
    <section
      class={['r-map', { behind: behind && app.loaded && app.failure === null }]}
      aria-label={view?.label ?? ui('keys-cluster')}
      data-stage
    >
      {#if loaded && isOwn}
        <TalkStage topic={isCramped.current ? 'votes' : undefined} />
      {:else if loaded && app.failure === null}
        {#if view}<LazyView of={view.component} />{:else if params?.follows}<TalkStage
            {topic}
            half
          />{:else}<TalkStage topic={app.place.half} />{/if}
        {#if (curves.visible || addsCharts) && app.offers.consensus && view?.id !== 'charts'}<LazyView
            of={ADDED_CHARTS}
            fixed={!params?.follows}
            adds={addsCharts}
          />{/if}
        <Caption />
        {#if params?.follows && app.offers.consensus}
          <button
            class="button quiet icon charts"
            aria-label={formatMessage('chart', 'add')}
            title={formatMessage('chart', 'add')}
            aria-pressed={addsCharts}
            onclick={() => (addsCharts = !addsCharts)}
          >
            <Icon name="curve" />
          </button>
        {/if}
        {#if behind}<div class="loading"><Waiting /></div>{/if}
      {:else}
        <Waiting />
      {/if}
      {#if !isOwn}<Toasts inline />{/if}
    </section>
    {#if isOwn}
      <div class="controls">
        {#if loaded}{#if inDemo}<Caption />{:else}<Status />{/if}<FollowStrip /><QuickActions />{/if}
        <a href={publicUrl('/', viewSearch(linked)) + location.hash} target="_blank">Synod</a>
        <Toasts inline />
      </div>
    {/if}
    {#if loaded && !params?.follows && (isOwn || !inDemo)}<div class="timeline">
        <Playback excerpt={isOwn ? undefined : { fromUs, toUs, onplay: play }} />
      </div>{/if}
  {/if}
</main>
{#if inDemo || course.failed !== null}<LessonGuide />{/if}
{#if isOwn}<DetailsDialog /><Dialogs />{/if}

<style>
  .embed {
    height: 100dvh;
    display: flex;
    flex-direction: column;
  }
  .r-map {
    flex: 1;
    min-height: 0;
    position: relative;
    display: flex;
    flex-direction: column;
    background: var(--surface);
  }
  .r-map > :global(.demo) {
    padding-inline: 10px;
  }
  .r-map > :global(.band) {
    height: 44px;
    border-top: 1px solid var(--line);
  }
  .r-map:has(.charts) > :global(.band) {
    padding-right: 40px;
  }
  .charts {
    position: absolute;
    right: 4px;
    bottom: 4px;
    background: var(--surface);
  }
  .timeline {
    flex: none;
    border-top: 1px solid var(--line);
    background: var(--surface);
    font-size: var(--t-14);
  }
  /* Hidden rather than unmounted, so that the view keeps its layout between seeks. */
  .behind > :global(:not(.loading)) {
    visibility: hidden;
  }
  .loading {
    position: absolute;
    inset: 0;
    display: flex;
  }
  /* Hide shortcut hints. The parent page handles keys. */
  .embed:not(.own) :global(kbd),
  .embed :global([role='status'] > a[href$='runs']) {
    display: none;
  }
  .own {
    background: var(--surface);
    font-size: var(--t-14);
  }
  .own .r-map {
    overflow: auto;
  }
  .own .timeline {
    height: 66px;
  }
  .controls {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s-4);
    padding: 0 10px 8px;
  }
  .controls > :global(:is(.status, .follow, .demo)) {
    flex: 1 1 100%;
    min-width: 0;
  }
  .controls a {
    margin-left: auto;
    color: var(--ink-2);
  }
</style>
