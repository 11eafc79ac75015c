<!--
@component
The switch that makes the clients read and write by themselves, in a scenario whose clients start idle.
-->
<script lang="ts">
  import { formatMessage } from '../../i18n';
  import { at, isUp, nodesOf, number } from '../../model/state';
  import { useApp } from '../../page/app.svelte';

  /** For each client. With two, a request starts about every three seconds. */
  const PER_1000_S = 150;

  const app = useApp();
  const isOffered = $derived(at(app.entity('run', 'run'), 'constants', 'unlogged_leases') === true);
  const clients = $derived(
    (app.kind('node'),
    nodesOf(app.timeline.state, 'client').filter((node) => isUp(app.timeline.state, node))),
  );
  const on = $derived(clients.some((node) => number(app.entity('memory', node)?.rate) > 0));
</script>

{#if isOffered}
  <button
    role="switch"
    aria-checked={on}
    disabled={!app.canAct || clients.length === 0}
    onclick={() => void app.send({ type: 'set-rate', per_1000_s: on ? 0 : PER_1000_S })}
  >
    <i></i>{formatMessage('grid', 'traffic')}
  </button>
{/if}

<style>
  button {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    align-self: stretch;
    min-height: 32px;
    color: var(--ink-2);
    font-size: var(--t-14);
    white-space: nowrap;
  }
  button:disabled {
    opacity: 0.5;
  }
  i {
    display: flex;
    width: 2.2em;
    padding: 2px;
    border: 1.5px solid;
    border-radius: 1em;
  }
  i::before {
    content: '';
    width: 0.8em;
    height: 0.8em;
    border-radius: 50%;
    background: currentcolor;
    forced-color-adjust: none;
  }
  [aria-checked='true'] i {
    justify-content: end;
    border-color: var(--ink);
    background: var(--ink);
    color: var(--surface);
  }
  @media (pointer: coarse) {
    button {
      min-height: 44px;
    }
  }
</style>
