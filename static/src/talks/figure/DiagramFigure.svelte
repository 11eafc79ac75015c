<!--
@component
The Messages diagram as the picture of a slide.
-->
<script lang="ts">
  import { track } from '../../activity';
  import type { TalkStep } from '../../contract/rest.gen';
  import Chart from '../../details/messages/Chart.svelte';
  import { loadExcerpt } from '../../details/messages/excerpt';
  import { countText, ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { errorText } from '../../wire/request_error';
  import { retryWithBackoff } from '../../wire/retry';
  import { slideText } from '../slide';

  let { step }: { step: TalkStep } = $props();
  const app = useApp();
  // Typing in the editor makes a new step, with the same values.
  const us = $derived(step.at_us);
  const lastSeq = $derived(step.seq);
  const spanUs = $derived(step.diagram?.span_us ?? 0);
  const excerpt = $derived.by(() => {
    const [timeline, instant, span] =
      (void app.historyLoaded, [app.timeline, { us, lastSeq }, spanUs] as const);
    return track(
      'request',
      retryWithBackoff(() => loadExcerpt(timeline, instant, span)),
    );
  });
</script>

<div class="diagram" data-diagram>
  {#await excerpt then content}
    {#if content}
      <Chart {content} />
      {#if content.omitted > 0}<p>{ui('diagram-omitted', { count: countText(content.omitted) })}</p>{/if}
    {/if}
  {:catch error}
    <p>{error instanceof RangeError ? slideText('diagram-too-long') : errorText(error)}</p>
  {/await}
</div>

<style>
  /* Its labels are smaller than its names, and get the slide's least size. */
  .diagram {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    font-size: 1.17em;
  }
  .diagram > :global(figure) {
    min-height: 0;
    padding-right: 0;
  }
  p {
    color: var(--ink-2);
  }
</style>
