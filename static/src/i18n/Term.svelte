<!--
@component
A technical term that shows its definition on hover or focus. `quiet` removes it from the tab order, for long lists that repeat the term
in every row.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { termName } from './index';
  import { definition } from './terms';
  import { tip } from './tip';

  interface Props {
    code: string;
    quiet?: boolean;
    children?: Snippet;
  }

  let { code, quiet = false, children }: Props = $props();
  const definitionText = $derived(definition(code));
</script>

{#if definitionText === undefined}
  {#if children}{@render children()}{:else}{code}{/if}
{:else if quiet}
  <dfn class="term" {@attach tip(() => definitionText)}
    >{#if children}{@render children()}{:else}{termName(code)}{/if}</dfn
  >
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <dfn class="term" tabindex="0" {@attach tip(() => definitionText)}
    >{#if children}{@render children()}{:else}{termName(code)}{/if}</dfn
  >
{/if}

<style>
  .term {
    font-style: inherit;
    text-decoration-line: underline;
    text-decoration-style: dotted;
    text-decoration-color: var(--line-strong);
    text-underline-offset: 3px;
    cursor: help;
    border-radius: 2px;
  }
  .term:focus-visible {
    outline: 2px solid var(--accent-ink);
    outline-offset: 2px;
  }
</style>
