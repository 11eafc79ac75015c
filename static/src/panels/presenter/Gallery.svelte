<!--
@component
The page that Present opens: every demo with a picture and one sentence, by subject. Each can be played now or queued.
-->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { groupBySubject } from '../../demos/demo';
  import { pictureOf } from '../../demos/pictures';
  import { canMakeDemo, editor } from '../../demos/editor.svelte';
  import { playlist } from '../../demos/playlist.svelte';
  import { slideText } from '../../demos/slide';
  import { runOfDemo } from '../../demos/talk';
  import { speaker } from '../../lessons/speaker.svelte';
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { leavePage } from '../../page/pages';
  import { setPresenterMode } from '../../page/present';
  import { DEMO_PREFIX, siteCatalog } from '../../wire/catalog';
  import Navigation from '../header/Navigation.svelte';

  /** `children` are the page's notices. */
  let { children }: { children?: Snippet } = $props();
  const app = useApp();
  const id = $props.id();
  const first = $derived(playlist.queue[0]?.id);
  const mayPlay = $derived(app.loaded || app.failure !== null);
  const queued = $derived(playlist.queue.map(({ title }, index) => `${index + 1}. ${title}`));
  const play = (demo: string) => speaker.present(app, demo);

  onMount(() => void playlist.load().catch((error: unknown) => app.toasts.failed(error)));

  const sitePictureOf = (demo: string): string | undefined =>
    siteCatalog()?.demos.find((one) => one.id === demo)?.pictures?.[app.theme];

  function onkeydown(event: KeyboardEvent): void {
    if (event.key === 'Escape' && document.querySelector('dialog[open]') === null) leavePage(app);
  }
</script>

<svelte:window {onkeydown} />

<div class="gallery">
  <Navigation current="present">
    <!-- No run is shown, so there are no controls for one. --><span></span>
  </Navigation>
  <main aria-labelledby={id} data-own-keys>
    <div class="head">
      <h2 {id}>{ui('demos')}</h2>
      <p aria-live="polite">
        {queued.join('  ') || ui('picker-hint')}
      </p>
      {#if first !== undefined}<button class="button" disabled={!mayPlay} onclick={() => play(first)}>
          {ui('picker-start')}
        </button>{/if}
      <button class="button" onclick={() => setPresenterMode(app, true)}>{ui('picker-live')}</button>
      {#if canMakeDemo(app)}<button class="button" disabled={editor.busy} onclick={() => editor.open(app)}>
          {ui('demo-make-this')}
        </button>{/if}
    </div>
    {#each playlist.problems as problem (problem)}<p class="problem">{problem}</p>{/each}
    {#each groupBySubject(playlist.demos) as { subject, demos } (subject)}
      <h3>{ui(`picker-subject-${subject}`)}</h3>
      <ul data-subject={subject}>
        {#each demos as demo (demo.id)}
          {@const position = playlist.queue.indexOf(demo) + 1}
          {@const picture = pictureOf(demo.id.slice(DEMO_PREFIX.length), app.theme) ?? sitePictureOf(demo.id)}
          <li>
            <button
              class="play"
              disabled={!mayPlay}
              aria-label={ui('picker-play-demo', { title: demo.title })}
              aria-describedby="{id}-{demo.id}"
              onclick={() => play(demo.id)}
            >
              {#if picture}<img src={picture} alt="" loading="lazy" />{/if}
              <b>{demo.title}</b>
            </button>
            <span id="{id}-{demo.id}">{demo.about}</span>
            {#if mayPlay}
              <div class="actions">
                <button aria-label="{slideText('play')}: {demo.title}" onclick={() => play(demo.id)}>
                  {slideText('play')}
                </button>
                <button
                  class="queue"
                  aria-label={ui('picker-queue-demo', { title: demo.title })}
                  aria-pressed={position > 0}
                  data-position={position || undefined}
                  onclick={() => playlist.setQueued(demo.id, position === 0)}
                >
                  {ui('picker-queue')}
                </button>
                {#if app.canCreate}
                  {@const label = ui(runOfDemo(demo.id) ? 'demo-edit' : 'talk-copy')}
                  <button
                    aria-label="{label}: {demo.title}"
                    disabled={editor.busy}
                    onclick={() => editor.edit(app, demo.id)}
                  >
                    {label}
                  </button>
                {/if}
              </div>
            {/if}
          </li>
        {/each}
      </ul>
    {/each}
  </main>
  {@render children?.()}
</div>

<style>
  .gallery {
    min-height: 100dvh;
    background: var(--surface);
    font-size: max(14px, 0.94vw);
  }
  main {
    padding: 0 1.4em 2em;
    overflow-wrap: anywhere;
  }
  .head {
    position: sticky;
    top: 0;
    z-index: 1;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.5em 1em;
    padding-block: 0.7em;
    background: var(--surface);
  }
  h2 {
    font-size: 1.45em;
  }
  .head p {
    flex: 1 1 14em;
    color: var(--ink-2);
    white-space: pre-wrap;
  }
  .button {
    font-size: inherit;
  }
  .problem {
    color: var(--bad);
  }
  h3 {
    padding-block: 0.4em;
    font-size: 1.15em;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 20em), 1fr));
    gap: 1em;
    margin-bottom: 1em;
  }
  li {
    position: relative;
    display: flex;
    flex-direction: column;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
  }
  /* The whole card starts the demo. */
  .play::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  .play {
    display: flex;
    flex-direction: column;
    align-items: stretch;
    gap: 0.3em;
    padding: 0.7em 0.7em 0.3em;
    border-radius: inherit;
    color: var(--ink);
    line-height: 1.35;
    text-align: left;
  }
  li:has(.play:hover:enabled) {
    border-color: var(--ink);
    box-shadow: 0 0 0 1px var(--ink);
  }
  img {
    width: 100%;
    aspect-ratio: 2;
    object-fit: contain;
  }
  span {
    flex: 1;
    padding: 0 0.7em 0.7em;
    line-height: 1.35;
    color: var(--ink-2);
  }
  .queue[data-position]::after {
    content: ' ' attr(data-position);
  }
  .actions {
    display: flex;
    gap: 0.5em;
    margin: 0 0.7em 0.7em;
  }
  .actions button {
    position: relative;
    min-height: var(--hit);
    padding: 0 0.7em;
    border-radius: var(--r-2);
    background: var(--surface-2);
  }
  .actions button:disabled {
    color: var(--ink-3);
    cursor: progress;
  }
  .actions .queue[aria-pressed='true'] {
    background: var(--ink);
    color: var(--surface);
  }
  ul[data-subject='tour'] {
    grid-template-columns: 1fr;
  }
  [data-subject='tour'] b {
    font-size: 1.8em;
  }
  @media (min-width: 800px) {
    [data-subject='tour'] li {
      min-height: 15.4em;
      padding: 1.5em 0 0.5em 30em;
    }
    [data-subject='tour'] img {
      position: absolute;
      inset: 0.7em;
      width: 28em;
    }
  }
</style>
