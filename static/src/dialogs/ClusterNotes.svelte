<!--
@component
Lists what the import of a real cluster replaced, assumed and skipped.
-->
<script lang="ts">
  import { ui } from '../i18n';
  import type { ImportNotes } from '../page/dialogs.svelte';

  let { notes }: { notes: ImportNotes } = $props();
  const sections = $derived([{ heading: ui('cluster-replaced'), lines: notes.replaced ?? [] }, { heading: ui('cluster-assumed'), lines: notes.assumed }, { heading: ui('cluster-skipped'), lines: notes.left_out }]);
</script>

{#each sections.filter(({ lines }) => lines.length > 0) as { heading, lines } (heading)}
  <h3>{heading}</h3>
  <ul>{#each lines as line, at (at)}<li>{line}</li>{/each}</ul>
{/each}

<style>
  h3 { font-size: var(--t-13); margin: 8px 0 4px; }
  ul { list-style: disc; padding-left: 18px; color: var(--ink-2); line-height: 19px; overflow-wrap: anywhere; }
</style>
