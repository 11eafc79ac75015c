<!--
@component
The whole page: picks the run that the address names, lets time go on, listens to keys.
-->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { OVERLAYS } from '../panels';
  import { carriedBy } from '../wire/carried';
  import { enclosedRun, isEnclosed } from '../wire/enclosed';
    import { type AppState, provideApp } from '../page/app.svelte';
  import { afterPicture } from '../model/after';
  import { showEnclosed } from '../page/enclosed';
  import { addressed, remember, type Addressed } from '../page/address';
  import { lessonIn } from '../lessons/address';
  import { course } from '../lessons/course.svelte';
  import { begin } from '../page/new_run';
  import { curves } from '../page/curves.svelte';
  import { pageKeys } from '../page/present';
  import { keepTime } from '../page/pulse';
  import { keys } from '../page/keys.svelte';
  import { Late, needAll } from '../page/late.svelte';
  import Drop from './Drop.svelte';
  import Opening from './Opening.svelte';
  import Shell from './Shell.svelte';
  import { viewKeys, viewsOf } from '../page/views.svelte';
  import Part from '../widgets/Part.svelte';
  import Waiting from './Waiting.svelte';

  interface Props {
    app: AppState;
  }

  let { app }: Props = $props();
  // svelte-ignore state_referenced_locally
  provideApp(app);

  onMount(() => {
    app.theme = remember.theme();
    void open(showViews());
    const offKeys = keys.add([...pageKeys(app), ...viewKeys(app)]);
    const rest = keepTime(app);
    return () => {
      offKeys();
      rest();
      app.close();
    };
  });

  /** The views that the address asks for. */
  function showViews(): Addressed {
    const wanted = addressed(location);
    app.view = wanted.view;
    curves.read();
    app.panel = wanted.panel ?? viewsOf('panel')[0]!.id;
    app.side = wanted.side ?? viewsOf('side')[0]!.id;
    return wanted;
  }

  /** The run that the address asks for; one that is open stays as it is. */
  async function open({ run, at }: Addressed): Promise<void> {
    try {
      if (isEnclosed()) return void (app.meta ?? (await showEnclosed(app, await enclosedRun())));
      const file = await carriedBy(location.hash);
      if (file !== undefined) return void (await begin(app, { file }));
      const lesson = lessonIn(location.search);
      // A link to a lesson that is gone still shows a cluster, and says why.
      if (lesson !== undefined && (await course.open(app, lesson.id, lesson.at).catch((error: unknown) => app.toasts.failed(error)))) return;
      course.close(app);
      if (run === undefined || run !== app.asked.run) await app.open(run, at);
    } catch (error) {
      app.failure = error instanceof Error ? error.message : String(error);
    }
  }

  /** Back and forward: to the views before, and to the run before where it was another. */
  function travel(): void {
    if (location.pathname === '/runs') location.reload();
    else void open(showViews());
  }

  /** A button clicked with the mouse does not keep the keys: Space plays and pauses whatever was clicked last. */
  function letGo(event: MouseEvent): void {
    const button = event.detail > 0 && event.target instanceof Element ? event.target.closest<HTMLElement>('button') : null;
    if (button !== null && button.closest('[role=dialog], [role=menu], dialog') === null) button.blur();
  }

  const presenter = new Late(() => import('../panels/presenter/Presenter.svelte'));
  const known = $derived(app.known);
  $effect(() => {
    if (known) afterPicture(() => void needAll());
  });

  const coming = $derived(app.failure === null && (!known || app.connection === 'connecting' || (app.view === 'present' && presenter.component === undefined)));
  $effect(() => {
    const now = coming;
    // Whatever listens to keys is mounted by then.
    void tick().then(() => keys.wait(now));
  });

  $effect(() => {
    document.documentElement.dataset.theme = app.theme;
    document.documentElement.dataset.view = app.view;
  });
</script>

<svelte:window onclick={letGo} onpopstate={travel} onkeydown={(event) => keys.handle(event)} />

{#if app.view === 'present'}
  {#if app.known}<Part of={presenter} />{:else}<Waiting />{/if}
{:else}
  <Shell />
{/if}
<Drop />
<Opening />
{#each OVERLAYS as Overlay (Overlay)}
  <Overlay />
{/each}
