<!--
@component
Edits a note of the run on screen. On the live site, the simulator's run first takes over from the preview.
-->
<script lang="ts">
  import { useApp } from '../page/app.svelte';
  import NoteDialog from './NoteDialog.svelte';

  const { subject, onclose }: { subject: string | undefined; onclose: () => void } = $props();
  const app = useApp();
  void app.preview?.hold();
</script>

{#if !app.preview}
  <NoteDialog notes={app.notes} atUs={subject === undefined ? null : Number(subject)} {onclose} />
{/if}
