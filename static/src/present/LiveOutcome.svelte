<!--
@component
The latest sentences of Events on a live slide, in order: those since the viewer's last command, or else since `sinceUs`.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import Sentence from '../i18n/Sentence.svelte';
  import { stageThrottle } from '../model/shared.svelte';
  import { useApp } from '../page/app.svelte';
  import { eventRows } from '../stage/events/outcome_rows';

  let { sinceUs }: { sinceUs: number } = $props();
  const SENTENCES_MAX = 3;
  const app = useApp();
  const throttle = stageThrottle(app);
  const commandSeq = $derived(app.accepted?.run === app.meta?.run ? app.accepted?.seq : undefined);
  const rows = $derived(
    (void throttle.stamp, untrack(() => eventRows(app.timeline, [], app.report.outcomes)))
      .filter(({ mark }) => (commandSeq === undefined ? mark.atUs > sinceUs : mark.seq >= commandSeq))
      .slice(0, SENTENCES_MAX)
      .reverse(),
  );
</script>

<div>
  {#each rows as row (row.key)}<p><Sentence of={row.sentence()} quiet /></p>{/each}
</div>

<style>
  /* If they do not fit, the oldest is cut. */
  div {
    display: flex;
    flex-direction: column;
    justify-content: end;
    gap: 0.3em;
    max-height: 100%;
  }
  p :global(b) {
    color: var(--ink);
  }
</style>
