<!--
@component
Actions on the selected message: hold, release, drop, duplicate, delay and edit. It explains what an edit will do.
-->
<script lang="ts">
  import { useApp } from '../../page/app.svelte';
  import { ui } from '../../i18n';
  import { needsMoreInput, commandOf, appliesTo, faultsOf, initialValues, type FaultInfo, type Target } from './catalogue';
  import FaultForm from './FaultForm.svelte';
  import { hold, isEdit, openForm } from './menu';
  import { palette } from './palette.svelte';
  import { faultTitle } from '../../i18n/faults';
  import { isAuthenticated } from './scene';

  interface Props {
    id: string;
  }

  let { id }: Props = $props();
  const app = useApp();
  const target = $derived<Target>({ kind: 'message', id });
  const message = $derived(app.entity('message', id));
  const held = $derived(typeof message?.held_us === 'number');
  const authentic = $derived((app.kind('fault'), isAuthenticated(app.timeline.state)));
  const faults = $derived(faultsOf(app.timeline.state).filter((fault) => appliesTo(fault, target) && fault.begin !== 'hold-message'));
  const openFault = $derived(palette.open);
  const open = $derived(openFault?.target?.kind === 'message' && openFault.target.id === id ? openFault.name : null);

  async function applyFault(fault: FaultInfo): Promise<void> {
    if (needsMoreInput(fault, target)) {
      if (open === fault.name) palette.expand(null);
      else openForm(app, fault, target);
    } else await app.send(commandOf(fault, initialValues(fault, app.timeline.state, target)));
  }
</script>

{#if message !== undefined}
  <div class="acts" role="group" aria-label={ui('message-actions')}>
    <button class="btn" aria-pressed={held} disabled={!app.canAct} onclick={() => hold(app, id, !held)}>{ui(held ? 'action-release' : 'action-hold')}</button>
    {#each faults as fault (fault.name)}
      <button class="btn" disabled={!app.canAct} aria-expanded={needsMoreInput(fault, target) ? open === fault.name : undefined} onclick={() => applyFault(fault)}>{faultTitle(fault.name)}</button>
    {/each}
  </div>
  {#each faults.filter((fault) => fault.name === open) as fault (fault.name)}
    <div class="form">
      {#if isEdit(fault)}<p class="auth">{ui(authentic ? 'edit-refused' : 'edit-accepted')}</p>{/if}
      {#key `${fault.name} ${id} ${held}`}<FaultForm {fault} {target} ondone={() => palette.expand(null)} />{/key}
    </div>
  {/each}
{/if}

<style>
  .acts { display: flex; flex-wrap: wrap; gap: 6px; padding: 8px 0; }
  .btn { min-height: 28px; height: auto; }
  .btn[aria-pressed=true], .btn[aria-expanded=true] { background: var(--ink); color: var(--bg); }
  .form { border-top: 1px solid var(--line); padding-top: 6px; display: flex; flex-direction: column; gap: 6px; font-size: var(--t-12); line-height: 17px; color: var(--ink-2); }
  .auth { color: var(--ink); font-weight: 600; }
</style>
