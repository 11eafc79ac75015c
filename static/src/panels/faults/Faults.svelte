<!--
@component
The fault palette: active faults with buttons to end them, available faults with their forms, and the nemesis.
-->
<script lang="ts">
  import { useApp } from '../../page/app.svelte';
  import { inspect } from '../../page/views.svelte';
  import Dialog from '../../widgets/Dialog.svelte';
  import { instantText, ui } from '../../i18n';
  import { Throttle } from '../../model/throttle.svelte';
  import { faultsOf, groupFaults } from './catalogue';
  import FaultForm from './FaultForm.svelte';
  import Nemesis from './Nemesis.svelte';
  import { faultTitle } from '../../i18n/faults';
  import { activeFaults, type ActiveFault } from './scene';

  /** The menus of machines and of the network offer these first. */
  const ON_STAGE = ['kill', 'pause', 'partition', 'cut-link'];

  let { onclose }: { onclose: () => void } = $props();
  const app = useApp();
  const throttle = new Throttle(app, 150);
  const groups = $derived((app.kind('run'), groupFaults(faultsOf(app.timeline.state).filter(({ name }) => !ON_STAGE.includes(name)))));
  const active = $derived((void throttle.stamp, activeFaults(app.timeline.state)));
  let open = $state<string | null>(null);

  function end(one: ActiveFault): void {
    void app.send(one.end, { text: ui('toast-fault-ended', { title: one.title }) });
  }

  function toggle(name: string): void {
    open = open === name ? null : name;
  }

  function highlight(one: ActiveFault, on: boolean): void {
    const [node] = one.nodes;
    if (node !== undefined) app.hover = on ? node : null;
  }
</script>

<Dialog title={ui('faults-title')} {onclose} focusField={false}>
<div class="side">
  <section aria-label={ui('faults-active')}>
    <div class="top">
      <h3>{ui('faults-active')}{#if active.length > 0} <small>{active.length}</small>{/if}</h3>
      <button class="button small" title={app.disabledReason || (active.length === 0 ? ui('nothing-broken') : undefined)} disabled={!app.canAct || active.length === 0} onclick={() => app.send({ type: 'heal-everything' })}>{ui('heal-everything')}</button>
    </div>
    {#if app.disabledReason !== ''}<p class="none" role="note">{app.disabledReason}</p>{/if}
    <ul>
      {#each active as one (one.key)}
        <li class="acting" onpointerenter={() => highlight(one, true)} onpointerleave={() => highlight(one, false)}>
          <div>{#if one.about}{@const { kind, id } = one.about}<button class="link" onclick={() => (onclose(), inspect(app, kind, id))}><b>{one.title}</b></button>{:else}<b>{one.title}</b>{/if}{#if one.outside && !app.isNeutral}{' '}<span class="tag out">{ui('fault-outside')}</span>{/if}
            <p>{[one.detail, one.sinceUs > 0 ? ui('since', { at: instantText(one.sinceUs) }) : ''].filter(Boolean).join(', ')}</p></div>
          <button class="button small" disabled={!app.canAct} aria-label={ui('end-of', { title: one.title })} onclick={() => end(one)}>{ui('fault-end')}</button>
        </li>
      {:else}
        <li class="none">{ui('nothing-broken')}</li>
      {/each}
    </ul>
  </section>
  {#each groups as { group, faults } (group)}
    <section aria-label={ui(`fault-group-${group}`)}>
      <h3>{ui(`fault-group-${group}`)}</h3>
      <ul>
        {#each faults as fault (fault.name)}
          <li class:open={open === fault.name}>
            <button class="row" aria-expanded={open === fault.name} onclick={() => toggle(fault.name)}>
              <i style:background="var(--{fault.band}, var(--bad))"></i><span>{faultTitle(fault.name)}</span>
              {#if fault.model !== 'inside' && !app.isNeutral}<span class="tag {fault.model === 'outside' ? 'out' : ''}" title={ui(`fault-${fault.model}-why`, { fault: fault.name })}>{ui(`fault-${fault.model}`)}</span>{/if}
            </button>
            {#if open === fault.name}
              <div class="body">
                <FaultForm {fault} />
                {#if !app.isNeutral}<p class="model">{ui(`fault-${fault.model}-why`, { fault: fault.name })}</p>{/if}
              </div>
            {/if}
          </li>
        {/each}
      </ul>
    </section>
  {/each}
  {#if !app.isTest}<Nemesis />{/if}
</div>
</Dialog>

<style>
  section { padding-bottom: 6px; }
  section:last-child { border: 0; }
  .top { display: flex; align-items: center; justify-content: space-between; padding-right: var(--s-4); min-height: 32px; }
  h3 { padding: 8px var(--s-4) 4px; font-size: var(--t-12); color: var(--ink-3); font-weight: 500; }
  h3 small { font-weight: 700; color: var(--bad); margin-left: 4px; }
  .acting { display: flex; gap: 10px; align-items: center; justify-content: space-between; padding: 4px var(--s-4); box-shadow: inset 3px 0 0 var(--bad); }
  .acting:hover { background: var(--surface-2); }
  .acting b { font-weight: 600; overflow-wrap: anywhere; }
  .acting p { font-size: var(--t-12); color: var(--ink-3); line-height: 16px; overflow-wrap: anywhere; font-variant-numeric: tabular-nums; }
  .row i { width: 8px; height: 8px; border-radius: 2px; flex: none; }
  .row span:nth-of-type(1) { flex: 1; }
  .acting .tag { margin-left: 8px; }
  .out { border-color: var(--bad); color: var(--bad); }
  .body { padding-left: calc(var(--s-4) + 18px); }
  .body .model { color: var(--ink-3); }
</style>
