<!--
@component
A titled list of cards.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    id: string;
    title: string;
    note?: string;
    /** The list's items. */
    children: Snippet;
  }

  let { id, title, note = '', children }: Props = $props();
</script>

<section {id}>
  <div>
    <h3>{title}</h3>
    <p>{note}</p>
  </div>
  <ul class="cards" style:--card-width="26em">{@render children()}</ul>
</section>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0.1em 1em;
    margin: 1.2em 0 0.5em;
  }
  h3 {
    font-size: 1.2em;
  }
  p {
    color: var(--ink-2);
    font-size: var(--t-14);
  }
</style>
