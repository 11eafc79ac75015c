<!--
@component
Says that the timeline has left a slide's caption behind, and offers the one that was drafted for the new moment.
-->
<script lang="ts">
  import type { TalkDraft, TalkStep } from '../contract/rest.gen';
  import type { DraftTalk } from '../talks/draft_talk.svelte';
  import { hasStage, slideText, stepNear } from '../talks/slide';
  import { textOf } from '../talks/talk';
  import { seconds } from '../geometry/time_text';
  import { getJson, runPath } from '../wire/rest';

  let { draft }: { draft: DraftTalk } = $props();
  let drafted = $state.raw<readonly TalkStep[]>([]);
  let draftedRun = '';
  const { step, writtenUs } = $derived(draft.slide);
  const caption = $derived(textOf(step.caption));
  const near = $derived(hasStage(step) ? stepNear(drafted, step.at_us) : undefined);
  const offer = $derived(near && textOf(near.caption) !== caption ? near : undefined);

  $effect(() => {
    if (writtenUs === undefined || draftedRun === draft.shownRun) return;
    draftedRun = draft.shownRun;
    // Without a draft there is no offer, and the next move asks again.
    getJson<TalkDraft>(`${runPath(draftedRun)}/draft`).then(
      ({ talk }) => (drafted = talk.steps),
      () => (draftedRun = ''),
    );
  });

  /** The notes follow the caption only if they too were drafted. */
  function adopt(offered: TalkStep): void {
    const notes = textOf(step.notes);
    const isOwn = notes !== '' && !drafted.some((one) => textOf(one.notes) === notes);
    draft.adopt(isOwn ? { ...offered, notes: step.notes } : offered);
  }
</script>

<div class="offer" role="status">
  {#if writtenUs !== undefined && (caption || offer)}
    <div class="card">
      <p>
        {#if caption}<b>{slideText('written-for', { at: seconds(writtenUs, 1) })}</b>{/if}
        {#if offer}{slideText('offer', { at: seconds(offer.at_us, 1), caption: textOf(offer.caption) })}{/if}
      </p>
      {#if offer}
        <button class="button small primary" onclick={() => adopt(offer)}>{slideText('adopt')}</button>
      {:else}
        <button class="button small" onclick={() => draft.setMoment(writtenUs)}>
          {slideText('move-back')}
        </button>
      {/if}
      <button class="button small" onclick={() => draft.keepCaption()}>{slideText('keep')}</button>
    </div>
  {/if}
</div>

<style>
  .offer {
    display: contents;
  }
  .card {
    flex: 2 1 30em;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-1) var(--s-2);
    padding: var(--s-1) var(--s-3);
    border-color: var(--line-strong);
  }
  p {
    flex: 1 1 20em;
    font-size: var(--t-13);
    line-height: 1.25;
  }
  b {
    font-weight: 600;
  }
</style>
