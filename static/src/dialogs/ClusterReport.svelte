<!--
@component
Shown after a real cluster was imported with assumptions or omissions.
-->
<script lang="ts">
  import { ui } from '../i18n';
  import type { ImportNotes } from '../page/dialogs.svelte';
  import Dialog from '../widgets/Dialog.svelte';
  import ClusterNotes from './ClusterNotes.svelte';

  let { notes, onclose }: { notes: ImportNotes; onclose: () => void } = $props();
</script>

<Dialog title={ui('cluster-imported')} {onclose}><ClusterNotes {notes} /></Dialog>
