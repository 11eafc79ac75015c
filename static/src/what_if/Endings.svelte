<!--
@component
What became of one write in each of two runs. It replaces the verdict when a comparison is about that write.
-->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { REPORT_WAIT_S } from '../contract/constants.gen';
  import type { RunSummary } from '../contract/rest.gen';
  import { ui } from '../i18n';
  import { compareText } from '../page/repeat';
  import { errorText } from '../wire/request_error';
  import { getJson, runPath } from '../wire/rest';
  import { poll } from '../wire/retry';

  const { runs, seq }: { runs: readonly string[]; seq: number } = $props();

  const POLL_MS = 100;
  let isShown = true;
  onDestroy(() => (isShown = false));

  /** Each request reads more of a long log. */
  async function summaryOf(run: string, query = ''): Promise<RunSummary> {
    const deadlineMs = Date.now() + REPORT_WAIT_S * 1000;
    const summary = await poll(
      () => getJson<RunSummary>(`${runPath(run)}/summary${query}`),
      ({ complete }) => complete,
      POLL_MS,
      { isWanted: () => isShown && Date.now() < deadlineMs },
    );
    if (summary === undefined) throw new Error(compareText('ending-late'));
    return summary;
  }

  /** A run that went on for much longer than the other may no longer have the outcome at its end. */
  async function sentenceIn(run: string): Promise<string | undefined> {
    const find = ({ outcomes }: RunSummary) => outcomes.find((outcome) => outcome.seq === seq)?.sentence;
    const sentence = find(await summaryOf(run));
    if (sentence !== undefined) return sentence;
    const { to_us } = await summaryOf(runs.find((other) => other !== run) ?? run);
    return find(await summaryOf(run, `?to_us=${to_us}`));
  }
</script>

<div class="endings" role="status">
  {#each runs as run, side (side)}
    <p>
      {side ? '●' : '○'}
      {#await sentenceIn(run)}
        {ui('side-by-side-comparing')}
      {:then sentence}
        {sentence}
      {:catch error}
        {errorText(error)}
      {/await}
    </p>
  {/each}
</div>

<style>
  .endings {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    border-top: 1px solid var(--line);
  }
  p {
    padding: var(--s-2) var(--s-4);
    font-size: var(--t-16);
    font-weight: 600;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  @media (max-width: 799px) {
    .endings {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
