<!--
@component
Ways to share the side-by-side view: its link, an image or animation of both sides, and the files of each run.
-->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { formatMessage, ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { downloadLink, saveAs } from '../page/download';
  import { PrivateChoice } from '../page/private_choice.svelte';
  import { embedSearch, viewSearch, type ViewDescription } from '../page/view';
  import Dialog from '../widgets/Dialog.svelte';
  import { renderFrames } from '../widgets/export/frames';
  import { blobOf } from '../widgets/export/image';
  import { recordGifOfImages } from '../widgets/export/video';
  import { can } from '../wire/backend';
  import { errorText } from '../wire/request_error';
  import { fetchLinkFile } from '../wire/rest';
  import RunLink from './RunLink.svelte';
  import ServerLink from './ServerLink.svelte';
  import ShareFiles from './ShareFiles.svelte';
  import SharePrivate from './SharePrivate.svelte';
  import ShareSection from './ShareSection.svelte';

  interface Props {
    link: string;
    /** What each side shows. */
    views: readonly ViewDescription[];
    runs: readonly string[];
    frames: readonly HTMLIFrameElement[];
    us: number;
    endUs: number;
    /** Pauses, seeks, and resolves when both sides show that time. */
    show: (us: number) => Promise<void>;
    onclose: () => void;
  }

  let { link, views, runs, frames, us, endUs, show, onclose }: Props = $props();
  const app = useApp();
  // svelte-ignore state_referenced_locally
  const choice = new PrivateChoice(runs);
  const closed = new AbortController();
  let busy = $state(false);
  let problem = $state('');
  let durationS = $state(10);
  let progress = $state(0);
  const label = (file: string, index: number): string =>
    ui('side-by-side-download', { file, side: index + 1 });

  onDestroy(() => closed.abort());

  async function save(extension: string, render: () => Promise<Blob | null>): Promise<void> {
    const name = `${runs.join('-')}-${(us / 1e6).toFixed(3)}s.${extension}`;
    [busy, problem, progress] = [true, '', 0];
    try {
      const file = await render();
      if (file !== null) saveAs(file, name);
    } catch (error) {
      problem = errorText(error);
    }
    busy = false;
  }

  /** Record from the cursor. If the runs end sooner, start earlier. */
  async function recordGif(): Promise<Blob | null> {
    const cursorUs = us;
    const untilUs = Math.min(cursorUs + durationS * 1_000_000, endUs);
    const fromUs = Math.max(0, untilUs - durationS * 1_000_000);
    try {
      return await recordGifOfImages(
        [{ fromUs, untilUs, speed: 1, restMs: 0 }],
        async (atUs) => {
          progress = (atUs - fromUs) / Math.max(1, untilUs - fromUs);
          await show(atUs);
          return renderFrames(frames);
        },
        closed.signal,
      );
    } finally {
      void show(cursorUs);
    }
  }
</script>

<Dialog title={ui('side-by-side-share')} wide {onclose}>
  <ShareSection title={ui('share-section-link')}>
    {#if can('network')}<ServerLink {runs} description={ui('side-by-side-link')} value={link} />
    {:else}{#each runs as run, index (index)}<RunLink
          file={fetchLinkFile(run)}
          search={viewSearch(views[index]!)}
          description={formatMessage('site', 'share-side', { side: index + 1 })}
        />{/each}{/if}
  </ShareSection>
  <SharePrivate {choice} />
  <ShareSection title={ui('share-section-image')}>
    <div class="row">
      <button
        class="button"
        disabled={busy}
        onclick={() => save('png', async () => blobOf(await renderFrames(frames), 'image/png'))}
      >
        {ui('share-image-save')}
      </button>
      <p>{ui('side-by-side-image-about')}</p>
    </div>
    <form class="row" onsubmit={(event) => (event.preventDefault(), save('gif', recordGif))}>
      <label>
        {ui('share-video')}
        <input type="number" min="1" max="120" required disabled={busy} bind:value={durationS} />
      </label>
      <button class="button" disabled={busy}>{ui('share-gif-save')}</button>
      {#if busy}<progress aria-label={ui('share-video-recording')} value={progress}></progress>{/if}
    </form>
    {#if problem !== ''}<p role="alert">{problem}</p>{/if}
  </ShareSection>
  <ShareFiles {runs} {label} {choice} embedQuery={(base, index) => embedSearch(views[index]!, base)}>
    <div class="row">
      {#each runs as run, index (index)}<a class="button" {...downloadLink(app, choice.fileLink(run))}>
          {label('.synod', index)}
        </a>{/each}
    </div>
  </ShareFiles>
</Dialog>

<style>
  label {
    color: var(--ink-2);
  }
  input {
    width: 64px;
  }
  progress {
    flex: 1;
  }
</style>
