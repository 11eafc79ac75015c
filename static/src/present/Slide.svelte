<!--
@component
A talk's step, as the presenter, the editor, an embed, a video and a printout show it. It scales with its container.
-->
<script lang="ts">
  import type { Talk } from '../contract/rest.gen';
  import { hasRange, imageOf, partsOf, sequenceOf, slideText } from '../talks/slide';
  import { plainCaption, textOf } from '../talks/talk';
  import { prepareCaptions } from '../talks/caption.svelte';
  import CaptionText from '../talks/CaptionText.svelte';
  import { ui } from '../i18n';
  import { stable } from '../model/stable.svelte';
  import { useApp } from '../page/app.svelte';
  import Violation from '../stage/violation/Violation.svelte';
  import Cluster from '../stage/Cluster.svelte';
  import Chapters from './Chapters.svelte';
  import ComparisonSlide from '../talks/figure/ComparisonSlide.svelte';
  import Figure from '../talks/figure/Figure.svelte';
  import RangeFigure from '../talks/figure/RangeFigure.svelte';
  import { liveSlide } from '../talks/player/live.svelte';
  import LiveActions from './LiveActions.svelte';
  import { shrinkToFit } from './shrink';
  import TextSlide, { type Field } from './TextSlide.svelte';

  interface Props {
    talk: Talk;
    /** Called when the viewer chooses a step in the footer. */
    onselect?: ((index: number) => void) | undefined;
    /** The step that the editor shows, without a footer and with fields for its text. */
    edited?: number;
    field?: Field;
    /** The editor runs this live slide on a detour. */
    isRehearsed?: boolean;
  }

  let { talk, onselect, edited, field, isRehearsed = false }: Props = $props();
  /** The slide's size in em. Its smallest text has 24 px at 1920 x 1080. */
  const [WIDTH, HEIGHT, FONT_MIN_PX] = [68, 45, 12];
  const LONG_CAPTION = 110;

  const app = useApp();
  let width = $state(0);
  let height = $state(0);
  const fontPx = $derived(Math.max(FONT_MIN_PX, Math.min(width / WIDTH, height / HEIGHT)));
  const at = $derived(
    edited ?? Math.max(0, app.draftStep ? talk.steps.indexOf(app.draftStep) : (app.lesson?.step ?? 0)),
  );
  const step = $derived(talk.steps[at]!);
  const heading = $derived(textOf(step.heading ?? ''));
  const caption = $derived(textOf(step.caption));
  const hasLines = $derived(caption.includes('\n'));
  const sequence = $derived(sequenceOf(talk, at));
  /** A caption describes its step's moment, so it is not true yet while the lead-in plays. */
  const isEarly = $derived(!field && !step.comparison && !app.live && app.nowUs < step.at_us);
  /** A student who follows the lecturer has no `onselect`. */
  const mayAct = $derived(
    (isRehearsed || !!onselect) && (app.canAct || liveSlide.isSending || (app.onDetour && app.canCreate)),
  );
  const parts = stable(() => (void app.tick, partsOf(step, app.timeline.state)));

  $effect(() => void prepareCaptions(talk.steps));
</script>

{#snippet stage()}
  {#if !app.offers.slides}<Cluster />
  {:else}<Figure parts={parts.current} subject={step.subject} /><Violation />{/if}
{/snippet}

{#snippet formatted()}<CaptionText {step} />{/snippet}

{#snippet picture()}
  {#if step.comparison}<ComparisonSlide comparison={step.comparison} />
  {:else if hasRange(step)}<RangeFigure {step} />
  {:else if step.actions}
    <div class="experiment">
      <div>{@render stage()}</div>
      <LiveActions {step} {mayAct} hasLeft={isRehearsed || app.onDetour} />
    </div>
  {:else}{@render stage()}{/if}
{/snippet}

<section
  class="slide demo"
  aria-label={ui('demo-plays', { title: textOf(talk.title) })}
  style:font-size="{fontPx}px"
  style:--least="{Math.max(FONT_MIN_PX, Math.min(fontPx, width / 80))}px"
  style:--height="{height}px"
  bind:offsetWidth={width}
  bind:offsetHeight={height}
  data-stage
  data-slide={at + 1}
>
  {#if step.text_only}<TextSlide {step} image={imageOf(talk, step)} {field} />{:else}
    <div class={['words', { headed: heading }]}>
      {#if field}<div class="heading">{@render field('heading')}</div>
      {:else if heading}<h2 class="heading" dir="auto">{heading}</h2>{/if}
      {#if step.actions && (mayAct || field || app.onDetour)}<b class="live">{slideText('live')}</b>{/if}
      {#if sequence.length > 1}
        <ol>
          {#each sequence as index, number (index)}
            <li aria-current={index === at && 'step'}>{number + 1} {textOf(talk.steps[index]!.phase!)}</li>
          {/each}
        </ol>
      {/if}
      <svelte:element
        this={field || step.format ? 'div' : 'p'}
        class={[
          'caption',
          { early: isEarly, long: plainCaption(step).length > LONG_CAPTION, lines: hasLines },
        ]}
        {@attach hasLines && shrinkToFit}
        aria-live={field ? undefined : 'polite'}
        dir="auto"
      >
        {#if field}{@render field(
            'caption',
            step.format ? formatted : undefined,
          )}{:else}{@render formatted()}{/if}
      </svelte:element>
    </div>
    {#if field}<div class="picture" inert>{@render picture()}</div>{:else}{@render picture()}{/if}
  {/if}
  {#if !field}<Chapters {talk} {at} {onselect} />{/if}
</section>

<style>
  .slide {
    flex: 1;
    position: relative;
    display: flex;
    flex-direction: column;
    gap: 0.6em;
    min-width: 0;
    min-height: 0;
    padding: max(1.8em, var(--controls, 0px)) 4% 0.9em;
    background: var(--surface);
  }
  .words {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0.6em 1em;
    min-height: 4.4em;
    overflow-wrap: anywhere;
  }
  .heading {
    font-size: 2.35em;
    font-weight: 650;
    letter-spacing: -0.025em;
    line-height: 1.2;
  }
  ol {
    display: flex;
    flex-wrap: wrap;
    gap: 0.45em;
  }
  li {
    padding: 0.25em 0.85em;
    border-radius: 1em;
    background: var(--surface-2);
    color: var(--ink-3);
    font-weight: 600;
  }
  li[aria-current='step'] {
    background: var(--ink);
    color: var(--surface);
  }
  .live {
    margin-left: auto;
    padding: 0.25em 0.85em;
    border-radius: 1em;
    background: var(--good-soft);
    color: var(--good);
    font-weight: 600;
  }
  .live::before {
    content: '● ' / '';
  }
  .experiment,
  .experiment > div {
    flex: 1;
    display: flex;
    gap: 0.6em 1.6em;
    min-width: 0;
    min-height: 0;
  }
  .experiment > div {
    flex-direction: column;
  }
  div.heading {
    flex: 1 1 8em;
  }
  .picture {
    display: contents;
  }
  .caption {
    flex-basis: 100%;
  }
  .caption {
    --size: 1.75em;
    font-size: var(--size);
    font-weight: 600;
    letter-spacing: -0.01em;
    line-height: 1.25;
  }
  .long,
  .headed .caption {
    --size: 1.4em;
  }
  /* However many lines it has, it leaves room for the picture. */
  .lines {
    max-height: calc(0.3 * var(--height));
    font-size: calc(var(--scale, 1) * var(--size));
    white-space: pre-line;
  }
  .headed .caption {
    color: var(--ink-2);
    font-weight: 400;
  }
  .slide :global(.violation button) {
    display: none;
  }
  .early {
    visibility: hidden;
  }
  @media (max-width: 700px) {
    .slide {
      /* A fractional width would cut the border of a box at the edge. */
      padding-inline: 16px;
      padding-top: 0.6em;
    }
    .experiment {
      flex-direction: column;
    }
    .heading {
      font-size: 1.7em;
    }
    ol {
      gap: 0.2em;
    }
    li {
      padding-inline: 0.5em;
    }
    .words .caption {
      --size: 1.25em;
    }
  }
</style>
