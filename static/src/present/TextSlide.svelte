<!--
@component
A slide without the run: a title with its subtitle, or a heading above text and a picture. Long text shrinks to fit.
-->
<script lang="ts" module>
  import type { Snippet } from 'svelte';

  /** Draws the editor's field in place of a slide's text. `formatted` is that text as the audience sees it. */
  export type Field = Snippet<[name: 'heading' | 'caption', formatted?: Snippet]>;
</script>

<script lang="ts">
  import type { TalkStep } from '../contract/rest.gen';
  import { htmlOf } from '../talks/caption.svelte';
  import CaptionText from '../talks/CaptionText.svelte';
  import { blocksOf, isSubtitle } from '../talks/slide_text';
  import { textOf } from '../talks/talk';
  import { shrinkToFit } from './shrink';

  interface Props {
    step: TalkStep;
    /** The data URL of its picture. */
    image?: string | undefined;
    field?: Field | undefined;
  }

  let { step, image, field }: Props = $props();
  const heading = $derived(textOf(step.heading ?? ''));
  const text = $derived(textOf(step.caption));
  const html = $derived(htmlOf(step, text) ?? '');
  const layout = $derived(image ? ['pictured', { beside: text.trim() }] : { title: isSubtitle(text, html) });
</script>

{#snippet formatted()}<CaptionText {step} {plain} />{/snippet}

{#snippet plain()}
  {#each blocksOf(text) as lines, block (block)}
    {#if lines[0]!.marker}
      <!-- The markers are text, so that an exported image has them too. -->
      <ul>
        {#each lines as line, item (item)}
          <li dir="auto" class={{ nested: line.depth > 0 }}><span>{line.marker}</span> {line.text}</li>
        {/each}
      </ul>
    {:else}<p dir="auto">{lines[0]!.text}</p>{/if}
  {/each}
{/snippet}

<div class={['text-slide', layout]} {@attach shrinkToFit}>
  {#if field}
    <div class="heading">{@render field('heading')}</div>
    <div class="caption">{@render field('caption', formatted)}</div>
  {:else}
    {#if heading}<h2 class="heading" dir="auto">{heading}</h2>{/if}
    <div class="caption" aria-live="polite">{@render formatted()}</div>
  {/if}
  {#if image}<img src={image} alt={textOf(step.image!.description)} draggable="false" />{/if}
</div>

<style>
  .text-slide {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 0.9em;
    min-height: 0;
    contain: size;
    font-size: calc(var(--scale, 1) * 1em);
    overflow-wrap: anywhere;
  }
  .heading {
    font-size: 2.8em;
    font-weight: 650;
    letter-spacing: -0.025em;
    line-height: 1.2;
  }
  .caption {
    color: var(--ink-2);
    font-size: 2em;
    line-height: 1.5;
  }
  p {
    min-height: 1.5em;
    white-space: pre-wrap;
  }
  li {
    padding-inline-start: 1.6em;
    text-indent: -1.6em;
  }
  .nested {
    margin-inline-start: 1.6em;
  }
  span {
    display: inline-block;
    min-width: 1.32em;
    color: var(--ink-3);
    font-variant-numeric: tabular-nums;
    text-indent: 0;
  }
  .title {
    justify-content: safe center;
    padding-inline: 4%;
  }
  .title .heading {
    font-size: 4.2em;
    line-height: 1.15;
  }
  img {
    flex: 1;
    width: 100%;
    min-height: 0;
    contain: size;
    object-fit: contain;
  }
  @media (min-width: 701px) {
    .beside {
      display: grid;
      grid-template: auto minmax(0, 1fr) / minmax(0, 2fr) minmax(0, 3fr);
      column-gap: 3em;
    }
    .beside .heading {
      grid-column: 1 / -1;
    }
    .beside :is(.caption, img) {
      grid-row: 2;
      height: 100%;
      object-position: top;
    }
  }
  @media (max-width: 700px) {
    img {
      min-height: 40%;
    }
    .heading {
      font-size: 2em;
    }
    .title .heading {
      font-size: 2.6em;
    }
    .caption {
      font-size: 1.5em;
    }
  }
</style>
