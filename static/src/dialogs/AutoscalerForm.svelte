<!--
@component
The cluster autoscaler's flags: how it chooses a pool, and when it removes a node.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { flags, flagsCommand } from '../model/automation';
  import { useApp } from '../page/app.svelte';
  import { ui } from '../i18n';
  import Dialog from '../widgets/Dialog.svelte';
  import { FormSubmission } from '../page/submission.svelte';

  interface Props {
    onclose: () => void;
  }

  const EXPANDERS = ['least-waste', 'most-pods', 'least-nodes', 'priority'] as const;
  const SECOND = 1_000_000;

  let { onclose }: Props = $props();
  const app = useApp();
  const current = untrack(() => flags(app.timeline.state));
  let expander = $state(current.expander);
  let percent = $state(current.percent);
  let unneeded = $state(current.unneededUs / SECOND);
  let delay = $state(current.delayUs / SECOND);
  let scan = $state(current.scanUs / SECOND);
  let scaleDown = $state(current.scaleDown);
  const submission = new FormSubmission(app, () => onclose());

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const params = { expander, percent, unneededUs: unneeded * SECOND, delayUs: delay * SECOND, scanUs: scan * SECOND, scaleDown };
    await submission.send(flagsCommand(params));
  }
</script>

<Dialog title={ui('autoscaler-title')} {onclose}>
  <form onsubmit={submit} class="plain">
    <label>{ui('autoscaler-expander')}<select bind:value={expander}>{#each EXPANDERS as option (option)}<option>{option}</option>{/each}</select></label>
    <label>{ui('autoscaler-scan')}<input type="number" bind:value={scan} min="0.1" max="3600" step="any" required /></label>
    <label>{ui('autoscaler-threshold')}<input type="number" bind:value={percent} min="1" max="100" step="1" required /></label>
    <label>{ui('autoscaler-unneeded')}<input type="number" bind:value={unneeded} min="0.1" max="3600" step="any" required /></label>
    <label>{ui('autoscaler-delay')}<input type="number" bind:value={delay} min="0.1" max="3600" step="any" required /></label>
    <fieldset><label class="choice"><input type="checkbox" bind:checked={scaleDown} /> {ui('autoscaler-down')}</label></fieldset>
    <p class="note">{ui(`expander-${expander}`)}</p>
    {#if submission.problem !== ''}<p class="problem" role="alert">{submission.problem}</p>{/if}
    <div class="end"><button class="button primary" disabled={!app.canAct || submission.busy}>{ui('autoscaler-save')}</button></div>
  </form>
</Dialog>
