<!--
@component
One line about the workloads, below the stage of a Kubernetes demo.
-->
<script lang="ts">
  import { Throttle } from '../../model/throttle.svelte';
  import { useApp } from '../../page/app.svelte';
  import { workloadFacts } from './workload_facts';

  const app = useApp();
  const throttle = new Throttle(app, 200);
  const facts = $derived((void throttle.stamp, workloadFacts(app.timeline.state)));
</script>

<ul data-facts>
  {#each facts as { text, bad }, index (index)}<li class:bad>{text}</li>{/each}
</ul>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1.5em;
    min-height: 1.4em;
    font-size: var(--t-14);
    color: var(--ink-2);
  }
  li:first-child {
    font-weight: 600;
    color: var(--ink);
  }
  li.bad {
    color: var(--bad);
  }
</style>
