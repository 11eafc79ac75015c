<!--
@component
The cluster form as a dialog, for the pages that have no cluster button.
-->
<script lang="ts">
  import NewCluster from '../design/NewCluster.svelte';
  import { ui } from '../i18n';
  import Dialog from '../widgets/Dialog.svelte';

  let { onclose }: { onclose: () => void } = $props();
</script>

<Dialog title={ui('design-title')} {onclose}><NewCluster {onclose} /></Dialog>
