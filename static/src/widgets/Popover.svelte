<!--
@component
A button that opens a non-modal card, positioned against the nearest positioned ancestor. Escape or a click elsewhere closes it.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    open?: boolean;
    /** The card's accessible name. */
    label: string;
    /** The button's accessible name, if its text is not enough. */
    buttonLabel?: string;
    placement: 'above' | 'above-start' | 'above-end' | 'below';
    trigger: Snippet;
    children: Snippet;
  }

  let { open = $bindable(false), label, buttonLabel, placement, trigger, children }: Props = $props();
  let root = $state<HTMLDivElement>();

  function closeOnEscape(event: KeyboardEvent): void {
    if (!open || event.key !== 'Escape') return;
    event.preventDefault();
    open = false;
  }
</script>

<svelte:window onpointerdown={({ target }) => (open &&= root?.contains(target as Node) === true)} onkeydowncapture={closeOnEscape} />

<div class="popover" bind:this={root} onfocusout={({ relatedTarget }) => (open &&= relatedTarget === null || root?.contains(relatedTarget as Node) === true)}>
  <button aria-label={buttonLabel} aria-expanded={open} onclick={() => (open = !open)}>{@render trigger()}</button>
  {#if open}<section class="card {placement}" aria-label={label}>{@render children()}</section>{/if}
</div>

<style>
  button { display: block; width: 100%; min-height: var(--hit); text-align: left; }
  .card { position: absolute; z-index: 10; padding: var(--s-3) var(--s-4); border: 1px solid var(--line-strong); border-radius: var(--r-3); background: var(--raise); box-shadow: var(--shadow); font-size: var(--t-14); line-height: 1.45; white-space: normal; }
  .above { right: 0; bottom: 100%; width: min(100%, 36em); }
  .below { inset: calc(100% + var(--s-1)) 0 auto; }
  .above-start, .above-end { bottom: 100%; width: min(26em, 100vw); }
  .above-start { left: 0; }
  .above-end { right: 0; }
</style>
