<!--
@component
The stages of a lesson's pod: which component performs each, and its result so far.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { podId } from '../../model/task_names';
  import { Throttle } from '../../model/throttle.svelte';
  import { useApp } from '../../page/app.svelte';
  import { followedPod, hidesScores } from './lesson.svelte';
  import { decisionOf, podStages } from './pod_progress';

  const { compact }: { compact: boolean } = $props();
  const ACTORS = {
    submit: 'cluster-api-server',
    filter: 'progress-scheduler',
    score: 'progress-scheduler',
    bind: 'progress-scheduler',
    run: 'progress-kubelet',
    report: 'progress-kubelet',
  };
  const app = useApp();
  const throttle = new Throttle(app, 200);
  const hidden = $derived(hidesScores(app));
  const stages = $derived.by(() => {
    void [throttle.stamp, app.historyLoaded];
    const pod = podId(followedPod(app));
    return podStages(app.timeline.state, pod, decisionOf(app.timeline, pod, hidden));
  });
  const latest = $derived(stages.findLast(({ result }) => result !== '')?.id);
</script>

<ol class="strip" class:compact aria-label={ui('progress-title')}>
  {#each stages as { id, result } (id)}
    <li class:done={result !== ''} aria-current={id === latest ? 'step' : undefined} data-pod-stage={id}>
      <span class="actor">{ui(ACTORS[id])}</span>
      <b>{ui(`progress-stage-${id}`)}</b>
      <span title={result}>{result || '…'}</span>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(6, minmax(0, 1fr));
    gap: 0.4em;
  }
  .compact {
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
  li {
    display: grid;
    padding: 0.2em 0.45em;
    border: 1.5px dashed var(--line-strong);
    border-radius: var(--r-3);
    color: var(--ink-3);
    line-height: 1.25;
  }
  span {
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .done {
    border-style: solid;
    color: var(--ink);
  }
  .done .actor {
    color: var(--ink-2);
  }
  [aria-current] {
    border-color: var(--highlight);
    background: var(--highlight-soft);
  }
</style>
