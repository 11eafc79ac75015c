<!--
@component
A small picture of a slide, drawn by the slide's own components. It loads and draws its moment only while it is visible.
-->
<script lang="ts">
  import { begin } from '../activity';
  import type { Instant } from '../history/types';
  import type { TalkStep } from '../contract/rest.gen';
  import { hasRange, hasStage, partsOf, slideText } from '../talks/slide';
  import { actionLabel } from '../talks/actions';
  import { actionsOf } from '../talks/player/live.svelte';
  import { loadMoment } from '../talks/moments';
  import { plainCaption, textOf } from '../talks/talk';
  import type { History } from '../model/evictions';
  import { servicesOf } from '../model/services';
  import { stable } from '../model/stable.svelte';
  import { useApp } from '../page/app.svelte';
  import ComparisonSlide from '../talks/figure/ComparisonSlide.svelte';
  import Figure from '../talks/figure/Figure.svelte';
  import RangeFigure from '../talks/figure/RangeFigure.svelte';
  import Side from '../talks/figure/Side.svelte';
  import { fixedStage } from '../talks/figure/stored_stage';
  import TextSlide from './TextSlide.svelte';

  interface Props {
    step: TalkStep;
    /** The data URL of its picture. */
    image?: string | undefined;
    /** It always shows the same slide of the editor. */
    isEdited?: boolean;
    /** Finds a moment for a window that has no run of its own. */
    load?: (instant: Instant) => Promise<History | undefined>;
  }

  let { step, image, isEdited = false, load }: Props = $props();
  const REST_MS = 300;
  const app = useApp();
  let isVisible = $state(false);
  let history = $state.raw<History>();
  let hasFailed = $state(false);
  const { comparison } = $derived(step);
  const [heading, caption] = $derived([textOf(step.heading ?? ''), plainCaption(step)]);
  /** The map of a test or a plugin's protocol can draw only the page's cursor. */
  const drawnUs = $derived(isVisible && hasStage(step) && app.offers.slides ? step.at_us : undefined);
  const lastSeq = $derived(step.seq);
  const look = stable(() => ({
    parts: history ? partsOf(step, history.state) : [],
    highlight: step.highlight,
    subject: step.subject ?? {},
  }));
  const stage = $derived(
    history && {
      ...fixedStage(history),
      services: servicesOf(history.state, history.nowUs, history),
      highlighted: new Set(look.current.highlight),
      subject: look.current.subject,
    },
  );

  $effect(() => {
    [history, hasFailed] = [undefined, false];
    if (drawnUs === undefined) return;
    let isWanted = true;
    const instant = { us: drawnUs, lastSeq };
    (load?.(instant) ?? loadMoment(app.timeline, instant, () => isWanted)).then(
      (loaded) => isWanted && (history = loaded),
      () => isWanted && (hasFailed = true),
    );
    return () => (isWanted = false);
  });

  /** A text slide is slow to lay out, so it is redrawn once the typing rests. */
  // svelte-ignore state_referenced_locally
  let rested = $state.raw({ step, image });
  $effect(() => {
    const latest = { step, image };
    if (!isEdited || !step.text_only || (rested.step === step && rested.image === image)) return;
    const [timer, end] = [setTimeout(() => (rested = latest), REST_MS), begin('component')];
    return () => (clearTimeout(timer), end());
  });

  function observe(element: HTMLElement): () => void {
    const observer = new IntersectionObserver((entries) => (isVisible = entries.at(-1)!.isIntersecting));
    observer.observe(element);
    return () => observer.disconnect();
  }
</script>

{#snippet undrawable()}<p class="words">{slideText('undrawable')}</p>{/snippet}

<div class="thumbnail" inert aria-hidden="true" {@attach observe}>
  {#if !isVisible}<!-- The list item has the slide's name. -->
  {:else if step.text_only}<div class="text"><TextSlide {...isEdited ? rested : { step, image }} /></div>
  {:else}
    <b dir="auto">{heading || caption}</b>
    <svelte:boundary failed={undrawable}>
      {#if comparison?.sides}
        {const sides = $derived(comparison.sides)}
        <div class="picture sides">
          {#each sides.states as side (side)}<div><Side {sides} {side} /></div>{/each}
        </div>
      {:else if comparison}<div class="picture"><ComparisonSlide {comparison} /></div>
      {:else if hasRange(step) && load}<p class="words" dir="auto">{heading && caption}</p>
      {:else if hasRange(step)}<div class="picture"><RangeFigure {step} /></div>
      {:else if stage}
        <div class="picture">
          {#key stage}<Figure parts={look.current.parts} stored={stage} />{/key}
          {#if step.actions}
            <ol>
              {#each actionsOf(step) as action, index (index)}<li>{actionLabel(action)}</li>{/each}
            </ol>
          {/if}
        </div>
      {:else if hasFailed}{@render undrawable()}
      {:else if !app.offers.slides && heading}<p class="words" dir="auto">{caption}</p>{/if}
    </svelte:boundary>
  {/if}
</div>

<style>
  .thumbnail {
    position: relative;
    width: calc(182px * var(--zoom));
    height: calc(98px * var(--zoom));
    padding: calc(6px * var(--zoom)) var(--s-2);
    contain: strict;
    font-size: var(--t-12);
  }
  b {
    display: block;
    overflow: hidden;
    font-weight: 600;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .words {
    color: var(--ink-2);
  }
  /* It is laid out at a slide's size, and then scaled down. */
  .picture {
    --t-12: 12px;
    position: absolute;
    display: flex;
    width: 830px;
    height: 350px;
    font-size: 14px;
    scale: calc(0.2 * var(--zoom));
    transform-origin: 0 0;
  }
  ol {
    flex: 0 0 40%;
    align-content: center;
    overflow: hidden;
    font-size: 42px;
    white-space: nowrap;
  }
  .sides {
    gap: 30px;
  }
  .sides > div {
    flex: 1;
    display: flex;
    flex-direction: column;
  }
  .text {
    display: flex;
    height: 100%;
    font-size: calc(4.2px * var(--zoom));
  }
</style>
