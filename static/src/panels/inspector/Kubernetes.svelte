<!--
@component
What the stage does not show of Kubernetes. For a pod, a workload or a node, that is its placement, its conditions or its drain. Without a
selection, it is a search for objects, the automation, quotas, stored objects and Events.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { limitsOf } from '../../model/limits';
  import { podsOf } from '../../model/objects';
  import { storedObjects } from '../../model/stored_objects';
  import { Throttle } from '../../model/throttle.svelte';
  import {
    findEvents,
    podsOfWorkload,
    screenReaderText,
    WATCHED,
    workloadEvents,
    workloads,
  } from '../../model/workloads';
  import { useApp } from '../../page/app.svelte';
  import { dialogs } from '../../page/dialogs.svelte';
  import ContextMenu from '../../widgets/ContextMenu.svelte';
  import EventTable from '../../widgets/EventTable.svelte';
  import { nodeItems } from '../../widgets/node_items';
  import Automation from '../nodes/Automation.svelte';
  import { drains, drainText } from '../nodes/drains';
  import { searchPods } from '../why/scene';
  import Why from '../why/Why.svelte';
  import Detail from '../workloads/Detail.svelte';
  import Limits from '../workloads/Limits.svelte';
  import PodList from '../workloads/PodList.svelte';
  import StoredObjects from '../workloads/StoredObjects.svelte';

  const LISTED_MAX = 100;
  const EVENTS_MAX = 15;

  const app = useApp();
  const throttle = new Throttle(app, 300);
  /** A new object for each refresh, because the state itself changes in place. */
  const now = $derived((void throttle.stamp, { state: app.timeline.state }));
  const { kind, id } = $derived(app.selection ?? { kind: '', id: '' });
  let query = $state('');
  let listsObjects = $state(false);
  let listsEvents = $state(false);
  let anchor = $state<HTMLElement>();
  const matches = (one: { id: string }): boolean => one.id.toLowerCase().includes(query.trim().toLowerCase());
</script>

{#snippet rest(count: number)}
  {#if count > LISTED_MAX}<p>{ui('workload-rest', { count: count - LISTED_MAX })}</p>{/if}
{/snippet}

{#if kind === 'Pod'}
  {#key id}<Why {id} />{/key}
{:else if kind === 'node' && app.entity('Node', id)}
  {@const drain = drains(now.state).get(id)}
  {@const events = findEvents(now.state, (of) => of === `Node/${id}`, EVENTS_MAX)}
  {#if drain}<p>{drainText(drain)}</p>{/if}
  <!-- A large cluster has no tile for each node. -->
  <button
    class="button small"
    aria-haspopup="menu"
    onclick={({ currentTarget }) => (anchor = anchor ? undefined : currentTarget)}
  >
    {ui('node-actions', { node: id })}
  </button>
  {#if anchor}<ContextMenu
      title={id}
      {anchor}
      items={nodeItems(app, id)}
      onclose={() => (anchor = undefined)}
    />{/if}
  {#if events.length > 0}<EventTable {events} caption={ui('k8s-events')} />{/if}
{:else if WATCHED.includes(kind)}
  {#each workloads(now.state).filter((one) => one.id === `${kind}/${id}`) as workload (workload.id)}
    {@const pods = podsOfWorkload(now.state, workload)}
    <p>{screenReaderText(workload)}</p>
    <Detail {workload} {pods} events={workloadEvents(now.state, workload, pods, EVENTS_MAX)} />
  {/each}
{:else if kind === ''}
  {@const limits = limitsOf(now.state)}
  {@const count = now.state.kind('Event').size}
  <details bind:open={listsObjects} data-objects>
    <summary>{ui('objects-find')}</summary>
    {#if listsObjects}
      {@const found = workloads(now.state).filter(matches)}
      {@const stored = storedObjects(now.state).filter(matches)}
      {@const { pods } = searchPods(now.state, podsOf(now.state), query, Infinity)}
      <input type="search" aria-label={ui('objects-find')} bind:value={query} />
      {#each found.slice(0, LISTED_MAX) as one (one.id)}
        <button class="object" data-workload={one.name} onclick={() => app.select(one.kind, one.key)}>
          {one.kind} <b>{one.namespace === 'default' ? one.name : one.key}</b>
        </button>
      {/each}
      {@render rest(found.length)}
      <PodList {pods} />
      {#if stored.length > 0}
        {@const caption = ui('objects-kept', { count: stored.length })}
        <p>{caption}</p>
        <StoredObjects objects={stored.slice(0, LISTED_MAX)} {caption} />
        {@render rest(stored.length)}
      {:else if found.length + pods.length === 0}<p>{ui('objects-none')}</p>{/if}
    {/if}
  </details>
  <details bind:open={listsEvents}>
    <summary>{ui('events-all', { count })}</summary>
    {#if listsEvents}
      <EventTable
        events={findEvents(now.state, () => true, LISTED_MAX)}
        caption={ui('events-all', { count })}
        showObject
      />
      {@render rest(count)}
    {/if}
  </details>
  {#if limits.length > 0}<Limits {limits} />{/if}
  <button class="button small" disabled={!app.canAct} onclick={() => dialogs.open('add-node')}>
    {ui('add-node-custom')}
  </button>
  <Automation />
{/if}

<style>
  summary,
  .object {
    width: 100%;
    padding-block: var(--s-1);
    line-height: 18px;
    text-align: left;
    overflow-wrap: anywhere;
    cursor: pointer;
  }
  .object:hover {
    background: var(--surface-2);
  }
  .button {
    align-self: start;
    margin-block: var(--s-1);
  }
  input {
    width: 100%;
    min-height: var(--hit);
  }
  p {
    color: var(--ink-2);
  }
</style>
