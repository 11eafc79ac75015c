<!--
@component
A demo's title, controls and caption, below the stage.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { TalkStep } from '../contract/rest.gen';
  import { ui } from '../i18n';
  import CaptionText from './CaptionText.svelte';

  interface Props {
    title: string;
    /** Where the demo is, such as "Step 2 of 5". */
    position?: string;
    /** Plain text, or the step whose caption it is. */
    caption: string | TalkStep;
    source?: string;
    /** Use large type for a projector. */
    big?: boolean;
    /** Shown in place of the caption. */
    instead?: Snippet | undefined;
    children?: Snippet;
  }

  let { title, position = '', caption, source = '', big = false, instead, children }: Props = $props();
</script>

<div class={['demo', { big }]} role="group" aria-label={ui('demo-plays', { title })}>
  <div class="bar">
    <p class="title"><b>{title}</b> <span>{position}</span></p>
    {@render children?.()}
  </div>
  {#if instead}<div class="instead">{@render instead()}</div>
  {:else}
    <div class="caption" aria-live="polite" dir="auto">
      {#if typeof caption === 'string'}{caption}{:else}<CaptionText step={caption} />{/if}
    </div>
  {/if}
  {#if source}<p class="source">{ui('demo-source', { source })}</p>{/if}
</div>

<style>
  .demo {
    flex: none;
    padding-block: var(--s-1);
    overflow-wrap: anywhere;
  }
  .bar {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-1) var(--s-2);
    align-items: center;
    margin-bottom: var(--s-1);
    font-size: var(--t-13);
  }
  .bar :global(.button) {
    height: 2.1em;
  }
  .bar :global(.step-bar) {
    margin-left: auto;
  }
  .title {
    flex: 1 1 20em;
    color: var(--ink-2);
  }
  span {
    margin-left: 0.5em;
    white-space: nowrap;
  }
  /* Reserve two lines, so that the layout does not shift with each caption. */
  .caption,
  .instead {
    min-height: 2.5em;
    font-size: var(--t-16);
    line-height: 1.25;
  }
  /* `anywhere` would shrink a badge to one letter per line. */
  .instead {
    overflow-wrap: break-word;
  }
  .caption {
    font-weight: 600;
    white-space: pre-line;
  }
  .source {
    font-size: var(--t-12);
    color: var(--ink-2);
  }
  .big :is(.caption, .instead) {
    font-size: var(--t-20);
    letter-spacing: -0.01em;
  }
  @media (max-width: 700px) {
    .demo.demo :is(.caption, .instead) {
      font-size: var(--t-14);
    }
    .title {
      flex: 1 1 auto;
    }
    span {
      margin: 0;
    }
    .bar {
      column-gap: var(--s-1);
      margin: 0;
    }
    .demo {
      padding: 0;
    }
    b,
    .source {
      display: none;
    }
  }
</style>
