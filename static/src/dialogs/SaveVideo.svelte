<!--
@component
Exports a whole demo, or a few seconds of a panel, as a video or GIF. The replay affects only this viewer.
-->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { Talk } from '../contract/rest.gen';
  import { clipsOf } from '../talks/player/clips';
  import { useApp } from '../page/app.svelte';
  import { recordPanel, type Clip, type Seek } from '../widgets/export/video';
  import { captureStem, saveAs } from '../page/download';
  import { ui } from '../i18n';

  let { panel, talk, includesPrivate }: { panel: HTMLElement; talk?: Talk; includesPrivate: boolean } = $props();
  const app = useApp();
  const canEncode = 'VideoEncoder' in globalThis;
  let durationS = $state(10);
  let clips = $state.raw<readonly Clip[]>([]);
  let index = $state(0);
  let cancel = $state.raw<AbortController | null>(null);
  const progress = $derived.by(() => {
    const { fromUs = 0, untilUs = 0 } = clips[index] ?? {};
    return (index + Math.min(1, Math.max(0, (app.nowUs - fromUs) / Math.max(1, untilUs - fromUs)))) / Math.max(1, clips.length);
  });

  onDestroy(() => cancel?.abort());

  /** Return the seconds from the cursor or, at the end of the log, the preceding ones. */
  function clipAtCursor(): Clip {
    const { live, nowUs, headUs } = app.timeline;
    const durationUs = durationS * 1_000_000;
    const fromUs = live ? Math.max(0, nowUs - durationUs) : nowUs;
    return { fromUs, untilUs: Math.min(fromUs + durationUs, live ? nowUs : headUs), speed: 1, restMs: 0 };
  }

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const format = event.submitter?.dataset.ending === 'gif' ? 'gif' : 'video';
    const { timeline, draftStep } = app;
    const { live, nowUs } = timeline;
    const { signal } = (cancel = new AbortController());
    const seek: Seek = (us, clip) => {
      timeline.replay(false);
      [index, app.draftStep] = [clip, talk?.steps[clip]];
      return app.seek(() => timeline.seekWithin({ us, lastSeq: talk?.steps[clip]?.seq }));
    };
    [clips, index] = [talk ? clipsOf(talk) : [clipAtCursor()], 0];
    try {
      const video = await recordPanel(panel, clips, seek, signal, format, includesPrivate);
      if (video !== null) saveAs(video, `${captureStem(app, clips[0]!.fromUs)}.${video.type.split('/')[1]}`);
    } catch (error) {
      app.toasts.failed(error);
    }
    app.draftStep = draftStep;
    await app.seek(() => (live ? timeline.goLive() : timeline.seekUs(nowUs)));
    cancel = null;
  }
</script>

<form class="row" onsubmit={save}>
  {#if talk}<p>{ui('share-video-demo')}</p>
  {:else}<label>{ui('share-video')} <input type="number" min="1" max="120" required disabled={cancel !== null} bind:value={durationS} /></label>{/if}
  {#if cancel === null}
    <button class="button" disabled={!canEncode}>{ui('share-video-save')}</button>
    <button class="button" data-ending="gif">{ui('share-gif-save')}</button>
  {:else}<progress aria-label={ui('share-video-recording')} value={progress}></progress><button class="button" type="button" onclick={() => cancel?.abort()}>{ui('cancel')}</button>{/if}
</form>
{#if !canEncode}<p>{ui(globalThis.isSecureContext ? 'share-video-unsupported' : 'share-video-insecure')}</p>{/if}

<style>
  label { color: var(--ink-2); }
  input { width: 64px; }
  progress { flex: 1; }
</style>
