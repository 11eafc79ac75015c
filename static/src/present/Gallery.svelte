<!--
@component
The page that Present opens: every demo with a picture and one sentence, by subject. Each can be played now or queued.
-->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { groupBySubject } from '../talks/demo';
  import { pictureOf } from '../talks/pictures';
  import { canMakeDemo, editor } from '../talks/editor.svelte';
  import { playlist } from '../talks/playlist.svelte';
  import { slideText } from '../talks/slide';
  import { runOfDemo } from '../talks/talk';
  import { speaker } from '../talks/player/speaker.svelte';
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import { leavePage } from '../page/pages';
  import { presentFullScreen } from '../page/present';
  import { can } from '../wire/backend';
  import { DEMO_PREFIX, siteCatalog } from '../wire/catalog';
  import Frame from '../header/Frame.svelte';

  /** `children` are the page's notices. */
  let { children }: { children?: Snippet } = $props();
  const app = useApp();
  // Making a talk asks about the run's notes.
  $effect(() => app.notes.follow());
  const id = $props.id();
  const first = $derived(playlist.queue[0]?.id);
  const mayPlay = $derived(app.loaded || app.failure !== null || !can('explore'));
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

<Frame current="present" label={ui('demos')} notices={children}>
  <div class="page-head">
    <h2>{ui('demos')}</h2>
    {#if can('explore')}<button class="button" onclick={() => presentFullScreen(app)}>
        {ui('picker-live')}
      </button>{/if}
    {#if app.canCreate}
      <button class="button" onclick={() => dialogs.open('open-file')}>{ui('runs-open')}</button>
    {/if}
    {#if canMakeDemo(app)}
      <button class="button" disabled={editor.busy} onclick={() => editor.open(app)}>
        {ui('demo-make-this')}
      </button>
    {/if}
    {#if first !== undefined}
      <button class="button primary" disabled={!mayPlay} onclick={() => play(first)}>
        {ui('picker-start')}
      </button>
    {/if}
    <p aria-live="polite">{queued.join('  ') || ui('picker-hint')}</p>
  </div>
  {#each playlist.problems as problem (problem)}<p class="problem">{problem}</p>{/each}
  {#each groupBySubject(playlist.demos) as { subject, demos } (subject)}
    <h3>{ui(`picker-subject-${subject}`)}</h3>
    <ul class="cards" data-subject={subject}>
      {#each demos as demo (demo.id)}
        {const position = $derived(playlist.queue.indexOf(demo) + 1)}
        {const picture = $derived(
          pictureOf(demo.id.slice(DEMO_PREFIX.length), app.theme) ?? sitePictureOf(demo.id),
        )}
        <li class="card">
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
              <button
                class={['button', { primary: subject === 'tour' && first === undefined }]}
                aria-label="{slideText('play')}: {demo.title}"
                onclick={() => play(demo.id)}
              >
                {slideText('play')}
              </button>
              <button
                class="button quiet queue"
                aria-label={ui('picker-queue-demo', { title: demo.title })}
                aria-pressed={position > 0}
                data-position={position || undefined}
                onclick={() => playlist.setQueued(demo.id, position === 0)}
              >
                {ui('picker-queue')}
              </button>
              {#if app.canCreate}
                {const label = $derived(ui(runOfDemo(demo.id) ? 'demo-edit' : 'talk-copy'))}
                <button
                  class="button quiet"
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
</Frame>

<style>
  .page-head:has(.primary) {
    position: sticky;
    top: 0;
    z-index: 1;
    background: var(--bg);
  }
  .page-head p {
    white-space: pre-wrap;
  }
  h3 {
    padding-block: 0.4em;
    font-size: 1.15em;
  }
  ul {
    --card-width: 20em;
    margin-bottom: 1em;
  }
  li {
    position: relative;
    display: flex;
    flex-direction: column;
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
    border-color: var(--line-strong);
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
  ul[data-subject='tour'] {
    grid-template-columns: 1fr;
  }
  [data-subject='tour'] b {
    font-size: 1.8em;
  }
  @media (min-width: 800px) {
    [data-subject='tour'] li:has(img) {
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
