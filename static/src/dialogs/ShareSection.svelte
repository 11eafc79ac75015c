<!--
@component
One labelled way to share. The heading is beside the content, or above it in narrow windows.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    children: Snippet;
  }

  let { title, children }: Props = $props();
  const id = $props.id();
</script>

<div class="section" role="group" aria-labelledby={id}>
  <h3 {id}>{title}</h3>
  <div class="content">{@render children()}</div>
</div>

<style>
  .section { display: grid; grid-template-columns: 112px minmax(0, 1fr); gap: 2px 12px; padding: 9px 0; border-top: 1px solid var(--line); }
  .section:last-child { padding-bottom: 0; }
  h3 { font-size: var(--t-14); font-weight: 600; line-height: 20px; }
  .content { display: grid; grid-template-columns: minmax(0, 1fr); gap: 4px; }
  .content :global(p) { color: var(--ink-2); line-height: 18px; }
  .content :global([role='alert']) { color: var(--bad); }
  .content :global(.row) { display: flex; flex-wrap: wrap; align-items: center; gap: 6px 8px; }
  .content :global(.button) { display: inline-flex; align-items: center; height: 30px; color: var(--ink); text-decoration: none; }
  @media (max-width: 700px) { .section { grid-template-columns: minmax(0, 1fr); padding: 6px 0; } }
</style>
