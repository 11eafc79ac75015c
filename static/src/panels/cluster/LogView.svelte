<!--
@component
The Log view: the stage's grid with every slot, a page at a time, and what the log is waiting for.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { isRoutineSlot, ReplicatedLog } from '../../model/replicated_log';
  import { hasLeaders } from '../../model/state';
  import { Throttle } from '../../model/throttle.svelte';
  import { useApp } from '../../page/app.svelte';
  import { localStore } from '../../wire/storage';
  import { electionsOf, electionText } from '../log/election';
  import { leaseWaitOf, waitText } from '../log/lease_wait';
  import LogGrid from './LogGrid.svelte';
  import { Violations } from './violations.svelte';

  const FILTER_KEY = 'synod-leases';
  /** The text size at which the grid has a scale of 1. */
  const FONT_PX = 14;

  const app = useApp();
  const throttle = new Throttle(app, 200);
  const violations = new Violations(app);
  let hidesRoutine = $state(localStore.get(FILTER_KEY) !== 'shown');
  /** The newest slot to show, so that new ones do not displace those being read. */
  let until = $state(Infinity);
  let fontPx = $state(0);

  const { slots, notes, replicas } = $derived.by(() => {
    const { state, landmarks, nowUs } = (void throttle.stamp, app.timeline);
    const log = new ReplicatedLog(state);
    const slots = [...log.slots.keys()].filter((slot) => !(hidesRoutine && isRoutineSlot(state, slot)));
    const wait = leaseWaitOf(state, landmarks, nowUs);
    const notes = [...electionsOf(state).map(electionText), ...(wait ? [waitText(wait, nowUs)] : [])];
    if (slots.length === 0)
      notes.push(
        ui(
          log.slots.size > 0 ? 'log-only-routine' : hasLeaders(state) ? 'log-empty' : 'log-empty-leaderless',
        ),
      );
    return { slots, notes, replicas: log.nodes.length };
  });
  const endOf = (count: number): number => Math.max(count, slots.findLastIndex((slot) => slot <= until) + 1);

  function turnTo(end: number): void {
    until = end >= slots.length ? Infinity : slots[end - 1]!;
  }
</script>

<div class="scroll" style:--replicas={replicas}>
  <i bind:clientWidth={fontPx}></i>
  <LogGrid
    unit={fontPx / FONT_PX || 1}
    {violations}
    wideCells
    page={(count) => slots.slice(endOf(count) - count, endOf(count))}
  >
    {#snippet heading(count, id)}
      {@const end = endOf(count)}
      <header>
        <h2 {id}>{ui('log-title')}</h2>
        <button class="btn" disabled={end <= count} onclick={() => turnTo(end - count)}>
          {ui('log-earlier', { count: end - count })}
        </button>
        <button class="btn" disabled={end >= slots.length} onclick={() => turnTo(end + count)}>
          {ui('log-later', { count: Math.max(0, slots.length - end) })}
        </button>
        <label title={ui('hide-routine-why')}>
          <input
            type="checkbox"
            bind:checked={hidesRoutine}
            onchange={() => localStore.set(FILTER_KEY, hidesRoutine ? 'hidden' : 'shown')}
          />
          {ui('hide-routine')}
        </label>
      </header>
    {/snippet}
  </LogGrid>
  {#each notes as note, index (index)}<p>{note}</p>{/each}
</div>

<style>
  .scroll {
    padding: var(--s-2) var(--s-4);
    contain: none;
    font-size: var(--t-14);
  }
  i {
    display: block;
    width: 1em;
  }
  .scroll :global(.drawing) {
    position: relative;
    height: calc(1.6em + 2.8em * var(--replicas));
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-2);
  }
  h2 {
    margin-right: auto;
    font-size: 1em;
  }
  label,
  p {
    color: var(--ink-2);
  }
</style>
