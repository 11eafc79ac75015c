<!--
@component
A button that opens a non-modal card beside it. Escape or a click elsewhere closes it.
-->
<script lang="ts">
  import type { Placement } from '@floating-ui/dom';
  import type { Snippet } from 'svelte';
  import { float } from './floating';

  interface Props {
    open?: boolean;
    /** The card's accessible name. */
    label: string;
    /** The button's accessible name, if its text is not enough. */
    buttonLabel?: string;
    placement: Placement;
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
  {#if open}<section class="menu" aria-label={label} {@attach (card) => float(card, root!.firstElementChild!, placement)}>{@render children()}</section>{/if}
</div>

<style>
  button { display: block; width: 100%; min-height: var(--hit); text-align: left; }
  section { width: max-content; max-width: min(30em, 100vw - 16px); padding: var(--s-3) var(--s-4); font-size: var(--t-14); line-height: 1.45; }
</style>
