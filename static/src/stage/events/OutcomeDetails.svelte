<!--
@component
An outcome's open row in Events: what the client saw, why it ended so, and where its tasks ran.
-->
<script lang="ts">
  import { formatMessage } from '../../i18n';
  import Sentence from '../../i18n/Sentence.svelte';
  import { outcomeParts, type Outcome } from '../../model/report/outcomes';
  import { useApp } from '../../page/app.svelte';
  import { isEmbed } from '../../page/preview';
  import { can } from '../../wire/backend';
  import OtherEnding from './OtherEnding.svelte';
  import { placementsOf } from './placements';

  const { outcome }: { outcome: Outcome } = $props();
  const app = useApp();
  const { reason, seen } = $derived(outcomeParts(outcome));
  const placements = $derived(
    outcome.kind === 'task' ? placementsOf(app.timeline.state, outcome.subject.uid) : [],
  );
  const mayBranch = $derived(
    can('simulation') &&
      app.canCreate &&
      app.offers.branches &&
      app.offers.tools &&
      !app.allowedCommands &&
      !isEmbed(),
  );
  const dependsOnElection = $derived(outcome.settled && ['replaced', 'recovered'].includes(outcome.reason));
  // A derived value, so that the trial is not repeated whenever the metadata changes.
  const run = $derived(app.meta?.run);
  const showMoment = (seq: number) => app.seek(() => app.timeline.seekSeq(seq));
</script>

<dl {@attach (element) => element.parentElement?.scrollIntoView?.({ block: 'nearest' })}>
  {#if outcome.client}
    <dt>{formatMessage('outcome', 'label-seen', { client: outcome.client })}</dt>
    <dd><Sentence of={seen} quiet /></dd>
  {/if}
  <dt>{formatMessage('outcome', 'label-why')}</dt>
  <dd>
    <Sentence of={reason} quiet />
    <div class="actions">
      <button class="button small" onclick={() => showMoment(outcome.moment_seq)}>
        {formatMessage('outcome', 'show')}
      </button>
      {#if mayBranch && dependsOnElection && run}<OtherEnding {run} seq={outcome.seq} />{/if}
    </div>
  </dd>
  {#each placements as { pod, title, reason } (pod)}
    <dt>{title}</dt>
    <dd>{reason}</dd>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: minmax(4.8em, auto) 1fr;
    align-items: baseline;
    gap: 0.2em 0.5em;
    margin: 0;
    padding: 0 0.86em 0.5em;
    color: var(--ink-2);
  }
  dt {
    font-size: var(--t-minor);
  }
  dd {
    min-width: 0;
    margin: 0;
    overflow-wrap: anywhere;
  }
  dd :global(b) {
    color: var(--ink);
    font-weight: 600;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4em;
    margin-block: 0.3em;
  }
</style>
