<!--
@component
Edits a note of the run on screen. On the live site, the simulator's run first takes over from the preview.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { useApp } from '../page/app.svelte';
  import NoteDialog from './NoteDialog.svelte';

  const { subject, onclose }: { subject: string | undefined; onclose: () => void } = $props();
  const app = useApp();
  void app.preview?.hold();
  const isReady = $derived(!app.preview);
  /** The dialog stays with its run, even if the page follows somebody else to another. */
  const notes = $derived(isReady ? untrack(() => app.notes) : undefined);
</script>

{#if notes}
  <NoteDialog {notes} atUs={subject === undefined ? null : Number(subject)} {onclose} />
{/if}
