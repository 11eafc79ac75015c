<!--
@component
The speaker's second window: the current and the next slide, the notes and a clock. The clicker also works here.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { innerHeight, innerWidth } from 'svelte/reactivity/window';
  import type { Instant } from '../history/types';
  import { instantKey } from '../talks/talk';
  import { ui, useProtocolTerms } from '../i18n';
  import type { History } from '../model/evictions';
  import { termsOf } from '../model/neutral';
  import { type AppState, provideApp } from '../page/app.svelte';
  import { preferences } from '../page/address';
  import { blurClickedButton, keys } from '../page/keys.svelte';
  import { slideKeys } from '../page/slide_keys';
  import { sessionStore } from '../wire/storage';
  import { openChannel, windowChannel, type NotesRequest, type NotesView } from '../talks/notes';
  import { historyOf } from '../talks/moments';
  import Thumbnail from './Thumbnail.svelte';

  const START_KEY = 'synod-talk-start';
  /** The window has this size for each unit of a thumbnail's zoom, so that two fit above the notes. */
  const ROOM = { width: 420, height: 280 };

  let { app }: { app: AppState } = $props();
  // svelte-ignore state_referenced_locally
  provideApp(app);
  const zoom = $derived(
    Math.min((innerWidth.current ?? 0) / ROOM.width, (innerHeight.current ?? 0) / ROOM.height),
  );

  const channel = openChannel(windowChannel()!);
  const send = (request: NotesRequest): void => channel.postMessage(request);
  let view = $state.raw<NotesView | null>(null);
  let nowMs = $state(Date.now());
  let startMs = $state(Number(sessionStore.get(START_KEY)) || Date.now());
  const elapsedS = $derived(Math.max(0, Math.floor((nowMs - startMs) / 1000)));
  const clock = new Intl.DateTimeFormat(document.documentElement.lang, { timeStyle: 'short' });

  function load(instant: Instant): Promise<History | undefined> {
    const moment = view?.moments[instantKey(instant)];
    return Promise.resolve(moment && historyOf(moment));
  }

  $effect.pre(() => {
    const [moment] = Object.values(view?.moments ?? {});
    if (moment) useProtocolTerms(termsOf(historyOf(moment).state));
  });

  $effect(() => sessionStore.set(START_KEY, String(startMs)));

  onMount(() => {
    document.documentElement.dataset.theme = preferences.theme();
    document.title = ui('demo-notes');
    channel.onmessage = ({ data }: MessageEvent<NotesView | null | NotesRequest>) => {
      if (typeof data === 'object') view = data;
    };
    send('view');
    const timer = setInterval(() => (nowMs = Date.now()), 500);
    return () => {
      clearInterval(timer);
      channel.close();
    };
  });

  onMount(() => keys.add(slideKeys(send)));
</script>

<svelte:window onkeydown={(event) => keys.handle(event)} onclick={blurClickedButton} />

{#snippet slide(index: number, name: string, words: string)}
  {const step = $derived(view?.slides[index])}
  <section>
    <h2>{name}</h2>
    {#if step}<div class="picture zoomed" style:--zoom={zoom}>
        <Thumbnail {step} image={view?.images?.[index]} {load} />
      </div>{/if}
    <p dir="auto">{words}</p>
  </section>
{/snippet}

<main>
  <header>
    <h1>{view?.title ?? ui('demo-notes')}</h1>
    <span>{clock.format(nowMs)}</span>
    <b role="timer">{Math.floor(elapsedS / 60)}:{String(elapsedS % 60).padStart(2, '0')}</b>
    <button class="button" onclick={() => (startMs = nowMs = Date.now())}>
      {ui('demo-reset-timer')}
    </button>
  </header>
  {#if view === null}
    <p class="notes empty">{ui('demo-notes-waiting')}</p>
  {:else}
    <div class="slides">
      {@render slide(0, ui('lesson-step', { step: view.step, steps: view.steps }), view.caption)}
      {@render slide(1, ui('demo-next-step'), view.next)}
    </div>
    {#if view.notice}<p class="notice" role="status">{view.notice}</p>{/if}
    <p class={['notes', { empty: !view.notes }]} dir="auto">{view.notes || ui('demo-no-notes')}</p>
    <footer>
      <button class="button" data-repeats onclick={() => send('back')}>{ui('lesson-back')}</button>
      <button class="button" data-repeats onclick={() => send('next')}>{ui('lesson-next')}</button>
    </footer>
  {/if}
</main>

<style>
  main {
    display: flex;
    flex-direction: column;
    gap: var(--s-4);
    height: 100dvh;
    padding: var(--s-4);
    background: var(--surface);
    font-size: var(--t-16);
    line-height: 1.4;
    overflow-wrap: anywhere;
  }
  header,
  footer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-3);
  }
  footer {
    justify-content: end;
  }
  .slides {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--s-4);
  }
  .picture {
    width: fit-content;
    margin-block: var(--s-1);
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
  }
  section p {
    max-height: 4.2em;
    white-space: pre-line;
    overflow-y: auto;
  }
  h1 {
    flex: 1 1 12em;
    font-size: inherit;
  }
  h2,
  span {
    color: var(--ink-2);
    font-size: var(--t-14);
  }
  b {
    font: 600 2em var(--font-data);
  }
  .notes {
    flex: 1;
    padding: var(--s-4);
    border-radius: var(--r-3);
    background: var(--surface-2);
    font-size: 1.6em;
    white-space: pre-wrap;
    overflow-y: auto;
  }
  .empty {
    color: var(--ink-2);
    font-size: inherit;
  }
  .notice {
    color: var(--accent-ink);
    font-weight: 600;
  }
</style>
