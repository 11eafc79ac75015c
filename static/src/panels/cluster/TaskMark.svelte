<!--
@component
The shape of a task. It fills its parent and takes its colour from `--hue`.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Task } from './tasks';

  let { shape, children }: { shape: Task['state'] | 'uncommitted' | 'guarded'; children?: Snippet } =
    $props();
</script>

{#if shape === 'guarded'}
  <svg viewBox="0 0 16 18" aria-hidden="true">
    <path d="M8 1 L15 3.5 V9 C15 13 12 15.8 8 17 C4 15.8 1 13 1 9 V3.5 Z" />
  </svg>
{:else}
  <span class="mark" data-shape={shape}>{@render children?.()}</span>
{/if}

<style>
  .mark {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.35em;
    width: 100%;
    height: 100%;
    border: 1.5px solid var(--hue, var(--ink-3));
    border-radius: min(0.35em, 25%);
    background: var(--surface);
    color: var(--ink);
    transition: background var(--d-calm);
  }
  [data-shape='lingering'] {
    outline: 2px dotted var(--bad);
  }
  [data-shape='lingering'],
  [data-shape='running'] {
    background: var(--hue, var(--ink-3));
    color: var(--surface);
  }
  [data-shape='failing'] {
    background: linear-gradient(135deg, var(--bad) 0.42em, var(--bad-soft) 0) var(--surface);
  }
  [data-shape='finished'] {
    background: color-mix(in oklab, var(--hue, var(--ink-3)) 25%, var(--surface));
  }
  [data-shape='stopped'] {
    --stripe: color-mix(in oklab, var(--hue, var(--ink-3)) 35%, var(--surface));
    border-color: var(--stripe);
    background: repeating-linear-gradient(135deg, var(--stripe) 0 2px, var(--surface) 2px 5px);
  }
  [data-shape='terminating'] {
    border-style: dotted;
    color: var(--ink-2);
    text-decoration: line-through;
  }
  [data-shape='uncommitted'] {
    border: 1.5px dashed var(--line-strong);
  }
  svg {
    flex: none;
    display: block;
    width: 0.9em;
    height: 1em;
    fill: currentColor;
  }
</style>
