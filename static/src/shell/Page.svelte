<!--
@component
The dashboard. It opens the run in the URL, runs the animation loop and handles shortcuts.
-->
<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import { OVERLAYS } from './views';
  import { decodeRunLink, isStateLink } from '../wire/run_link';
  import { can } from '../wire/backend';
  import { isDemo, siteCatalog } from '../wire/catalog';
  import { pageUrl, routePath, setUrl } from '../wire/root';
  import { type AppState, provideApp } from '../page/app.svelte';
  import { afterPaint } from '../model/after_paint';
  import { parseRoute, preferences, showsRun, type Route } from '../page/address';
  import { parseView } from '../page/view';
  import { viewOptions } from '../page/view_options.svelte';
  import { parseLessonPosition } from '../talks/player/address';
  import { course } from '../talks/player/course.svelte';
  import { editor } from '../talks/editor.svelte';
  import { prepareSlides } from '../talks/printing';
  import { following } from '../stage/steps/following.svelte';
  import { openSharedRun } from '../page/shared_run';
  import { dialogs } from '../page/dialogs.svelte';
  import { leaveFullScreen } from '../page/full_screen';
  import { leaveIfNavigated } from '../page/pages';
  import { pageKeys } from '../page/present';
  import { startAnimationLoop } from '../page/animation_loop.svelte';
  import { blurClickedButton, keys } from '../page/keys.svelte';
  import { Lazy, preloadAll } from '../page/lazy.svelte';
  import { attempt } from '../challenges/attempt.svelte';
  import Navigation from '../header/Navigation.svelte';
  import AddressSync from './AddressSync.svelte';
  import Challenge from './Challenge.svelte';
  import EngineSync from '../site/EngineSync.svelte';
  import WithoutEngine from '../site/WithoutEngine.svelte';
  import Drop from './Drop.svelte';
  import ImportProgress from '../dialogs/ImportProgress.svelte';
  import Lesson from './Lesson.svelte';
  import Overview from './Overview.svelte';
  import { restoreSelection, restoreView, viewKeys } from '../page/views.svelte';
  import LazyView from '../widgets/LazyView.svelte';
  import Toasts from './Toasts.svelte';
  import Waiting from './Waiting.svelte';
  import { errorText } from '../wire/request_error';

  interface Props {
    app: AppState;
  }

  let { app }: Props = $props();
  // svelte-ignore state_referenced_locally
  provideApp(app);
  // Set before the first render, so that no other view is ever mounted.
  // svelte-ignore state_referenced_locally
  restoreView(app);

  onMount(() => {
    app.theme = preferences.theme();
    if (['#learn', '#challenges'].includes(location.hash)) setUrl(pageUrl('/learn') + location.hash);
    showViews();
    open().catch(showError);
    const removeKeys = keys.add([...pageKeys(app), ...viewKeys(app)]);
    const stopLoop = startAnimationLoop(app);
    return () => {
      removeKeys();
      stopLoop();
      app.close();
    };
  });

  /** Show the views named in the URL. */
  function showViews(): Route {
    const route = parseRoute(location);
    app.view = route.view;
    restoreView(app);
    return route;
  }

  /** Open the lesson, the shared run or the run that the URL names. */
  async function open(): Promise<void> {
    const lesson = can('course') ? parseLessonPosition(location) : undefined;
    if (isDemo(lesson?.id) && !new URLSearchParams(location.search).has('view')) app.view = 'present';
    if (lesson !== undefined) return course.restore(app, lesson);
    if (!can('explore')) return;
    if (!can('simulation')) return openEnclosed();
    const view = parseView(location.search);
    if (location.hash !== '') {
      const file = await decodeRunLink(location.hash);
      if (file !== undefined) return void (await openSharedRun(app, file, location.search));
      if (
        isStateLink(location.hash) &&
        ((await (await import('../dialogs/setup_link')).openSetupLink(app)) || app.navigating)
      )
        return;
    }
    const { run } = parseRoute(location);
    // History entries of the same run differ only in their views, so the cursor stays.
    const isShown = app.loaded && (run ?? app.meta?.run) === app.meta?.run;
    const replacesRun = app.loaded && !isShown;
    if (
      (await app.navigate({ run, at: isShown ? undefined : view.at, lesson: null, history: 'keep' })) !==
      'ready'
    )
      return;
    // The previous run's components have taken the settings with them.
    if (replacesRun) viewOptions.requested = view.options;
    restoreSelection(app, view);
  }

  /** Open an offline page's run. A demo starts in presenter mode, unless the URL names another view. */
  async function openEnclosed(): Promise<void> {
    const [position, view, hasLayout] = [
      parseLessonPosition(location),
      parseView(location.search),
      new URLSearchParams(location.search).has('view'),
    ];
    if (app.loaded || (await app.navigate({ at: view.at, history: 'keep' })) !== 'ready') return;
    if (!(await course.showTalk(app, position?.stepIndex))) return restoreSelection(app, view);
    if (!hasLayout) app.view = 'present';
  }

  const showError = (error: unknown): void => app.showFailure(errorText(error));

  /** Handle the browser's back and forward buttons by restoring the views and the run. */
  function onPopState(): void {
    dialogs.close();
    const route = showViews();
    if (showsRun(route.view) && !/^\/(beside|what-if)\//.test(routePath())) open().catch(showError);
    else app.navigator.cancel();
  }

  const presenter = new Lazy(() => import('../present/Presenter.svelte'));
  const gallery = new Lazy(() => import('../present/Gallery.svelte'));
  const demoEditor = new Lazy(() => import('../present/DemoEditor.svelte'));
  const rehearsal = new Lazy(() => import('../present/Rehearsal.svelte'));
  const draft = $derived(editor.draftOn(app));
  const runs = new Lazy(() => import('../runs/Runs.svelte'));
  const learn = new Lazy(() => import('../learn/Learn.svelte'));
  const practice = new Lazy(() => import('../learn/Practice.svelte'));
  const measure = new Lazy(() => import('../measure/Measure.svelte'));
  $effect(() => {
    void [app.timeline, app.look];
    leaveIfNavigated(app);
  });

  // The gallery is where a speaker chooses the next talk.
  $effect(() => {
    if (app.view !== 'present' && app.view !== 'demos') leaveFullScreen();
  });

  const loaded = $derived(app.loaded);
  $effect(() => {
    if (loaded) afterPaint(() => void preloadAll());
  });

  const loading = $derived(
    app.failure === null &&
      (!loaded ||
        app.connection === 'connecting' ||
        (app.view === 'present' && app.offers.slides && presenter.component === undefined)),
  );
  $effect(() => {
    const isLoading = loading;
    // Wait until the components that bind keys are mounted.
    void tick().then(() => keys.setLoading(isLoading));
  });

  // What was selected or followed before would look like a highlight, and give away later steps.
  const showsTalk = $derived(draft !== undefined || (course.talk !== undefined && app.onLessonRecording));
  $effect(() => {
    if (showsTalk) untrack(() => (following.close(app), app.select(null)));
  });
  // The editor may show the same run, but never mounts the components that a link's settings wait for.
  $effect(() => {
    if (draft !== undefined) viewOptions.requested = {};
  });

  $effect(() => {
    if (!showsRun(app.view)) untrack(() => (following.release(app), (course.failed = null)));
  });

  const isPrintable = $derived(!loading && course.talk !== undefined && !can('course'));
  $effect(() => {
    if (isPrintable) afterPaint(() => void prepareSlides());
  });

  /** A link to a lesson shows the lesson view at once, also while the lesson is loading or has failed. */
  const inLesson = $derived(
    course.lesson === null ? app.meta === null && (course.opening ?? course.failed) !== null : !course.talk,
  );

  $effect(() => {
    document.documentElement.dataset.theme = app.theme;
    document.documentElement.dataset.view = app.offers.slides ? app.view : 'dash';
    keys.inTest = app.offers.programs;
    keys.inNeutral = !app.offers.consensus;
  });
</script>

<svelte:window
  onclick={blurClickedButton}
  onpopstate={onPopState}
  onkeydown={(event) => keys.handle(event)}
/>

{#if app.view === 'runs'}
  <LazyView of={runs}><Toasts /></LazyView>
{:else if app.view === 'demos'}
  <LazyView of={gallery}><Toasts /></LazyView>
{:else if app.view === 'learn'}
  <LazyView of={learn}><Toasts /></LazyView>
{:else if app.view === 'practice'}
  <LazyView of={practice}><Toasts /></LazyView>
{:else if app.view === 'measure'}
  <LazyView of={measure}><Toasts /></LazyView>
{:else if app.view === 'present' && app.offers.slides}
  {#if app.loaded}<LazyView of={presenter} />
  {:else if course.failed !== null}<Navigation current="present"><span></span></Navigation>
  {:else}<Waiting />{/if}
{:else if draft && editor.isRehearsing(app)}
  <LazyView of={rehearsal}><Toasts /></LazyView>
{:else if draft}
  {#key draft}<LazyView of={demoEditor}><Toasts /></LazyView>{/key}
{:else if inLesson && app.layout === 'overview'}
  <Lesson />
{:else if app.meta?.origin_code === 'challenge' && can('simulation') && attempt.checkedRun !== app.meta.run}
  <!-- Explore's status line would give the answer away. -->
  <Waiting />
{:else if attempt.challenge !== null && app.layout === 'overview'}
  <Challenge />
{:else}
  <Overview />
{/if}
<AddressSync />
{#if can('explore')}<Drop />{/if}
<ImportProgress />
{#if !can('explore')}<WithoutEngine />{:else if siteCatalog()}<EngineSync />{/if}
{#each OVERLAYS as Overlay (Overlay)}
  <Overlay />
{/each}
