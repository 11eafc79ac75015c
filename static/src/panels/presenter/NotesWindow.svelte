<!--
@component
The speaker's second window: the caption, its notes, the next step and a clock. The clicker also works here.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { ui } from '../i18n';
  import { preferences } from '../page/address';
  import { blurClickedButton, keys } from '../page/keys.svelte';
  import { slideKeys } from '../page/slide_keys';
  import { sessionStore } from '../wire/storage';
  import { openChannel, windowChannel, type NotesRequest, type NotesView } from './notes';

  const START_KEY = 'synod-talk-start';

  const channel = openChannel(windowChannel()!);
  const send = (request: NotesRequest): void => channel.postMessage(request);
  let view = $state.raw<NotesView | null>(null);
  let nowMs = $state(Date.now());
  let startMs = $state(Number(sessionStore.get(START_KEY)) || Date.now());
  const elapsedS = $derived(Math.max(0, Math.floor((nowMs - startMs) / 1000)));
  const clock = new Intl.DateTimeFormat(document.documentElement.lang, { timeStyle: 'short' });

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
    <section>
      <h2>{ui('lesson-step', { step: view.step, steps: view.steps })}</h2>
      <p dir="auto">{view.caption}</p>
      {#if view.notice}<p class="notice" role="status">{view.notice}</p>{/if}
    </section>
    <p class="notes" class:empty={!view.notes} dir="auto">{view.notes || ui('demo-no-notes')}</p>
    <footer>
      <section>
        <h2>{ui('demo-next-step')}</h2>
        <p dir="auto">{view.next}</p>
      </section>
      <button class="button" onclick={() => send('back')}>{ui('lesson-back')}</button>
      <button class="button" onclick={() => send('next')}>{ui('lesson-next')}</button>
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
  h1,
  footer section {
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
