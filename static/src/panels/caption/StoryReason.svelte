<!--
@component
Explains why the current step of a counterexample matters, based on its kind (see reason.ts).
-->
<script lang="ts">
  import { toNamedEntry } from '../../history/entry';
  import { useApp } from '../../page/app.svelte';
  import { story } from '../bugs/story.svelte';
  import { polledDataOf } from '../properties/polled_data.svelte';
  import { reasonOf, reasonOfStep, reasonOfVerdict } from './reason';

  const app = useApp();
  const polled = polledDataOf(app);
  const current = $derived(story.current);
  const known = $derived((void [app.historyLoaded, app.tick], current === undefined ? undefined : reasonOfStep(app.timeline.landmarks, current)));
  /** The explanation of a step that is not a key event, looked up from its entry. */
  let fetched = $state.raw({ seq: -1, reason: '' });

  $effect(() => {
    const seq = current?.seq ?? null;
    if (seq === null || known !== undefined || current?.kind === 'verdict') return;
    void app.timeline.fetchEntry(seq).then(
      (entry) => {
        if (entry !== undefined) fetched = { seq, reason: reasonOf(entry[3][0], toNamedEntry(entry).fields) };
      },
      () => undefined, // Omit the explanation. The story already reports that the server is unavailable.
    );
  });

  const reason = $derived.by(() => {
    if (current?.kind === 'verdict') return reasonOfVerdict(polled.verdicts.find((row) => row.seq === current.seq && row.verdict === 'invalid')?.code);
    return known ?? (fetched.seq === current?.seq ? fetched.reason : '');
  });
</script>

<p class="reason" aria-live="polite">{reason}</p>

<style>
  /* Reserve the line even when it is empty, so that the layout does not shift between steps. */
  .reason { flex: none; min-height: calc(24px * var(--zoom)); padding: 0 16px 6px 12px; font-size: var(--t-14); line-height: calc(18px * var(--zoom)); color: var(--ink-2); background: var(--surface-2); overflow-wrap: anywhere; }
</style>
