<!--
@component
A step's caption in its format.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { TalkStep } from '../contract/rest.gen';
  import { htmlOf, prepareCaptions } from './caption.svelte';
  import { textOf } from './talk';

  /** `plain` draws a caption that has no markup. */
  let { step, plain }: { step: TalkStep; plain?: Snippet } = $props();
  const source = $derived(textOf(step.caption));
  const html = $derived(htmlOf(step, source));

  $effect(() => void prepareCaptions([step]));
</script>

{#if html !== undefined}
  <!-- eslint-disable-next-line svelte/no-at-html-tags -- The renderer escapes all HTML in its source. -->
  <div class="markdown">{@html html}</div>
{:else if plain}{@render plain()}{:else}{source}{/if}
