<!--
@component
The cluster on a small screen, with a card for each zone. Machines that can be claimed are buttons.
-->
<script lang="ts">
  import type { Entities } from '../model/state';
  import { termName, ui } from '../i18n';
  import { zonesOf, type Machine } from './scene';

  interface Props {
    cluster: Entities;
    /** The participant's machine. */
    ownMachine: string;
    /** Machine -> the participant who controls it, or null if machines are not assigned. */
    owners: Readonly<Record<string, string>> | null;
    onclaim: (machine: string) => void;
  }

  let { cluster, ownMachine, owners, onclaim }: Props = $props();
  const zones = $derived(zonesOf(cluster));
  const describe = ({ id, isLeader: leads, mark }: Machine): string =>
    [id, leads ? termName('leader') : '', mark === '' ? '' : termName(mark === 'cut' ? 'cut-off' : mark), owners?.[id] ?? ''].filter((item) => item !== '').join(', ');
</script>

<section class="zones" aria-label={ui('keys-cluster')}>
  {#each zones as { zone, machines } (zone)}
    <div class="zone">
      {#if zone !== ''}<small>{ui('board-zone', { zone })}</small>{/if}
      {#each machines as item (item.id)}
        <button class="node {item.mark}" class:storage={item.storage} class:leads={item.isLeader} class:mine={item.id === ownMachine} disabled={owners === null || (owners[item.id] !== undefined && item.id !== ownMachine)}
          aria-label={describe(item)} aria-pressed={item.id === ownMachine} onclick={() => onclaim(item.id === ownMachine ? '' : item.id)}>
          <b>{item.id}</b>{#if item.isLeader}<i>{termName('leader')}</i>{/if}{#if owners?.[item.id]}<i>{owners[item.id]}</i>{/if}
        </button>
      {/each}
    </div>
  {/each}
</section>

<style>
  .zones { display: flex; gap: 8px; flex-wrap: wrap; }
  .zone { flex: 1 1 100px; display: flex; flex-wrap: wrap; align-content: flex-start; justify-content: center; gap: 8px; padding: 8px 6px; border: 1px dashed var(--zone-line); border-radius: var(--r-3); background: var(--zone); }
  .zone small { flex: 0 0 100%; text-align: center; color: var(--ink-3); }
  .node { position: relative; min-width: 46px; height: 44px; padding: 0 4px; border: 2px solid var(--line-strong); border-radius: 8px; background: var(--node); font-size: var(--t-14); display: flex; flex-direction: column; align-items: center; justify-content: center; opacity: 1; color: var(--ink); }
  .storage { width: 52px; height: 52px; border-radius: 50%; font-size: var(--t-16); }
  .leads { background: var(--accent); border-color: var(--accent-ink); color: var(--on-accent); }
  i { font-size: 10px; line-height: 11px; font-style: normal; max-width: 64px; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .down { background: var(--bg); border: 2px dotted var(--bad); color: var(--bad); }
  .down b { text-decoration: line-through; }
  .paused { background: var(--surface-3); font-style: italic; }
  .paused b::after { content: ' ‖'; }
  .cut { border: 2px dashed var(--bad); }
  .mine { outline: 3px solid var(--ink); outline-offset: 2px; }
</style>
