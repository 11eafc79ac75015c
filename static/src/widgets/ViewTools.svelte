<!--
@component
A view's own controls. Details shows them at the right of its tabs. Elsewhere they are a row above the view, which exports omit.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { useTabRow } from './view_tools';

  let { children }: { children: Snippet } = $props();
  const showInTabRow = useTabRow();
  $effect(() => showInTabRow?.(children));
</script>

{#if showInTabRow === undefined}<div class="view-tools" data-off-slides>{@render children()}</div>{/if}

<style>
  div {
    flex: none;
    padding: var(--s-1) var(--s-2);
  }
</style>
