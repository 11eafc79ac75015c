<!--
@component
Names a pod that has a problem, preferably the followed one, and explains it on request.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { isFailing, troubledPods, troubleOf } from '../../model/diagnosis';
  import { taskName } from '../../model/task_names';
  import { Throttle } from '../../model/throttle.svelte';
  import { useApp } from '../../page/app.svelte';
  import { explainPlacement } from '../../page/explained_pod.svelte';
  import Popover from '../../widgets/Popover.svelte';
  import Diagnoses from '../why/Diagnoses.svelte';

  let { followed }: { followed: string } = $props();
  const app = useApp();
  const throttle = new Throttle(app, 200);
  let open = $state(false);
  /** The pod that was named last. An open card keeps it, so that the text does not change while it is read. */
  let named = '';

  const problem = $derived.by(() => {
    void throttle.stamp;
    const { state } = app.timeline;
    const pods = troubledPods(state);
    const preferred = pods.find(({ id }) => id === (open ? named : followed));
    const pod = preferred ?? pods.find((one) => isFailing(state, one)) ?? pods[0];
    named = pod?.id ?? '';
    return pod && { pod, task: taskName(state, pod.id), trouble: troubleOf(state, pod) };
  });
</script>

{#if problem}
  {@const { pod, task, trouble } = problem}
  <div class="problem">
    <Popover bind:open label={ui('diagnosis-title', { pod: task })} placement="bottom">
      {#snippet trigger()}
        <span class:failing={trouble === 'failing'}>{ui(`diagnosis-${trouble}`, { task })}</span>
        <u>{ui('why-short')}</u>
      {/snippet}
      <div class="text">
        <b>{task}</b> · {pod.status}{#if pod.restarts > 0}&nbsp;· {ui('pod-restarts', {
            count: pod.restarts,
          })}{/if}
        <Diagnoses {pod} />
        {#if !app.embedded}
          <button class="button" onclick={() => explainPlacement(app, pod.id)}>
            {ui('diagnosis-events')}
          </button>
        {/if}
      </div>
    </Popover>
  </div>
{/if}

<style>
  .problem {
    line-height: 1.35;
    padding-left: 0.6em;
    white-space: nowrap;
  }
  .problem :global(.popover > button) {
    min-height: 0;
  }
  .failing {
    color: var(--bad);
    font-weight: 600;
  }
  u {
    text-underline-offset: 3px;
  }
  .text {
    max-height: min(260px, 45dvh);
    overflow-y: auto;
  }
</style>
