<!--
@component
Plays the run until a time or an event, then pauses.
-->
<script lang="ts">
  import type { RunMeta } from '../contract/rest.gen';
  import { useApp } from '../page/app.svelte';
  import { leaderOf } from '../model/health/leaders';
  import { nodesOf } from '../model/state';
  import Dialog from '../widgets/Dialog.svelte';
  import { FormSubmission } from '../page/submission.svelte';
  import { postJson, runPath } from '../wire/rest';
  import { ui } from '../i18n';

  interface Props {
    onclose: () => void;
  }

  let { onclose }: Props = $props();
  const app = useApp();
  const { state: cluster } = app.timeline;
  const follower = nodesOf(cluster, 'storage').find((node) => node !== leaderOf(cluster)) ?? 's1';
  const suggestions = [`${Math.ceil(app.nowUs / 1_000_000) + 10}s`, 'leader-elected', `leader=${follower}`, 'waited=2s', 'broken', 'pod-bound'];
  let text = $state(suggestions[0]!);
  const submission = new FormSubmission(app, () => onclose());

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void submission.run(async () => {
      await app.preview?.hold();
      await postJson<RunMeta>(`${runPath(app.meta?.run ?? '')}/pace`, { until: text });
    });
  }
</script>

<Dialog title={ui('until-title')} {onclose}>
  <form onsubmit={submit}>
    <p>{ui('until-about')}</p>
    <div><input bind:value={text} required maxlength="100" aria-label={ui('until-title')} onfocus={(event) => event.currentTarget.select()} oninput={() => (submission.problem = '')} /><button class="button primary" disabled={!app.canAct || submission.busy}>{ui('until-go')}</button></div>
    <p class="offers">{#each suggestions as suggestion (suggestion)}<button type="button" class="link" onclick={() => (text = suggestion)}>{suggestion}</button>{/each}</p>
    {#if submission.problem !== ''}<p class="problem" role="alert">{submission.problem}</p>{/if}
  </form>
</Dialog>

<style>
  p { color: var(--ink-2); line-height: 20px; margin: 8px 0; }
  div { display: flex; gap: 8px; }
  input { flex: 1; font: 500 var(--t-13) var(--font-data); }
  .offers { display: flex; flex-wrap: wrap; gap: 12px; }
  .link { font: 500 var(--t-12) var(--font-data); }
  .problem { color: var(--bad); }
</style>
