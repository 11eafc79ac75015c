<!--
@component
A button that opens the menu of a workload, Job or Service. Without `workload`, it first lists all of them.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { formatValue, ui } from '../../i18n';
  import { Throttle } from '../../model/throttle.svelte';
  import type { Workload } from '../../model/workloads';
  import { useApp } from '../../page/app.svelte';
  import ContextMenu from '../../widgets/ContextMenu.svelte';
  import { allows } from '../actions/commands';
  import { work, workloadMenu } from './menus';
  import Scale from './Scale.svelte';
  import { allObjects, factsOf } from './workload_facts';

  let { workload, children }: { workload?: Workload; children: Snippet } = $props();
  const LISTED_MAX = 50;
  const app = useApp();
  const throttle = new Throttle(app, 250);
  let anchor = $state<HTMLElement>();
  let filter = $state('');
  let chosen = $state('');
  const all = $derived((void throttle.stamp, allObjects(app.timeline.state)));
  const shown = $derived(workload ?? all.find(({ id }) => id === chosen));
  const matches = $derived(
    all.filter(({ id }) =>
      filter
        .toLowerCase()
        .split(' ')
        .every((word) => id.toLowerCase().includes(word)),
    ),
  );
  const itemOf = ({ id, kind, key }: Workload) => ({
    label: `${formatValue(key)} · ${kind}`,
    keepsOpen: true,
    run: () => (chosen = id),
  });

  function onclose(): void {
    [anchor, chosen, filter] = [undefined, '', ''];
  }
</script>

<button
  class="button small quiet opens"
  class:all={!workload}
  aria-haspopup="dialog"
  disabled={app.embedded}
  title={workload &&
    (workload.kind === 'Service'
      ? `Service ${formatValue(workload.key)}`
      : `${workload.key} · ${workload.kind}`)}
  onclick={({ currentTarget }) => (anchor ? onclose() : (anchor = currentTarget))}
  data-workload-menu={workload?.kind === 'Service' ? undefined : workload?.name}
>
  <span>{@render children()}</span>
</button>
{#if anchor && shown}
  <ContextMenu title="{shown.kind} {shown.name}" {anchor} items={workloadMenu(app, shown)} {onclose}>
    {#each (void throttle.stamp, factsOf(app.timeline.state, shown).lines) as line (line)}<p>{line}</p>{/each}
    {#if shown.scalable && allows(app, 'scale-object')}<Scale workload={shown} withHint />{/if}
  </ContextMenu>
{:else if anchor}
  <ContextMenu title={ui('workloads')} {anchor} items={matches.slice(0, LISTED_MAX).map(itemOf)} {onclose}>
    <input
      class="field"
      aria-label={work('filter')}
      placeholder={work('filter')}
      bind:value={filter}
      data-autofocus
    />
    {#if matches.length > LISTED_MAX}<p>
        {work('first-of', { count: LISTED_MAX, total: matches.length })}
      </p>{/if}
  </ContextMenu>
{/if}

<style>
  button:not(.all) {
    flex: 0 1 auto;
    min-width: 0;
    min-height: 1.72em;
    margin-left: -0.35em;
    padding: 0 0.3em;
    color: var(--ink);
    font-size: 1em;
    font-weight: 600;
  }
  button::after {
    scale: 0.85;
    color: var(--ink-3);
  }
  span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  /* A kind that does not fit wraps to below the visible line. */
  span:has(:global(small)) {
    height: 1.4em;
    line-height: 1.4;
    text-align: left;
    white-space: normal;
  }
  span :global(small) {
    color: var(--ink-3);
    font-size: max(var(--t-12), 0.857em);
    font-weight: 400;
  }
  p {
    margin-bottom: 0.3em;
    color: var(--ink-2);
  }
</style>
