<!--
@component
When the command behind an open row of Events was sent, and by whom. Other rows show nothing.
-->
<script lang="ts">
  import { commandOf, sentText } from '../../model/senders';
  import { useApp } from '../../page/app.svelte';
  import { isRecorded } from '../../page/steps';
  import { fetchSenders } from '../../wire/senders';

  const props: { seq: number; atUs: number } = $props();
  const app = useApp();
  // Derived values, so that the request is not repeated whenever the metadata or the row changes.
  const run = $derived(isRecorded(app) ? undefined : app.meta?.run);
  const atUs = $derived(props.atUs);
</script>

{#if run}
  {#await fetchSenders(run, atUs) then sent}
    {const command = $derived(commandOf(sent, props.seq, atUs))}
    {#if command}<p data-student-name={command.student_name ? '' : undefined}>{sentText(command)}</p>{/if}
  {/await}
{/if}

<style>
  p {
    padding: 0 0.86em 0.5em;
    color: var(--ink-3);
    font-size: var(--t-minor);
  }
</style>
