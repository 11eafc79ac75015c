<!--
@component
Adds a compute node to the running cluster; its kubelet registers it.
-->
<script lang="ts">
  import { useApp } from '../page/app.svelte';
  import { byName, nodesOf, text } from '../model/state';
  import { ui } from '../i18n';
  import Dialog from '../widgets/Dialog.svelte';
  import { FormSubmission } from '../page/submission.svelte';

  interface Props {
    onclose: () => void;
  }

  let { onclose }: Props = $props();
  const app = useApp();
  const { state: cluster } = app.timeline;
  const zones = [...new Set(nodesOf(cluster, 'compute').map((node) => text(cluster.get('node', node)?.zone)))].filter((zone) => zone !== '').sort(byName);
  let node = $state(unusedName());
  let zone = $state(zones[0] ?? 'a');
  let cores = $state(4);
  let gib = $state(8);
  let gpu = $state(0);
  const submission = new FormSubmission(app, () => onclose());

  function unusedName(): string {
    for (let number = 1; ; number++) if (cluster.get('node', `c${number}`) === undefined) return `c${number}`;
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const command = { type: 'add-node', node: node.trim(), zone: zone.trim(), cpu_milli: Math.round(cores * 1000), memory_mib: Math.round(gib * 1024), gpu };
    await submission.send(command);
  }
</script>

<Dialog title={ui('add-node')} {onclose}>
  <form onsubmit={submit} class="plain">
    <label>{ui('add-node-name')}<input bind:value={node} required maxlength="63" /></label>
    <label>{ui('add-node-zone')}<input bind:value={zone} list="zones-known" maxlength="63" /></label>
    <datalist id="zones-known">{#each zones as option (option)}<option value={option}></option>{/each}</datalist>
    <label>{ui('add-node-cores')}<input type="number" bind:value={cores} min="0.1" max="1024" step="any" required /></label>
    <label>{ui('add-node-memory')}<input type="number" bind:value={gib} min="0.1" max="4096" step="any" required /></label>
    <label>{ui('add-node-gpu')}<input type="number" bind:value={gpu} min="0" max="64" step="1" required /></label>
    {#if submission.problem !== ''}<p class="problem" role="alert">{submission.problem}</p>{/if}
    <div class="end"><button class="button primary" disabled={!app.canAct || submission.busy}>{ui('add-node')}</button></div>
  </form>
</Dialog>
