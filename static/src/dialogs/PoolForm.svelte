<!--
@component
Creates or edits a node pool of the cluster autoscaler.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { poolCommand, pools } from '../model/automation';
  import { byName, nodesOf, text } from '../model/state';
  import { useApp } from '../page/app.svelte';
  import { ui } from '../i18n';
  import Dialog from '../widgets/Dialog.svelte';
  import { FormSubmission } from '../page/submission.svelte';

  interface Props {
    /** The pool to edit. Omit it to create one. */
    name?: string;
    onclose: () => void;
  }

  let { name, onclose }: Props = $props();
  const app = useApp();
  const { state: cluster } = app.timeline;
  const zones = [...new Set(nodesOf(cluster, 'compute').map((node) => text(cluster.get('node', node)?.zone)))].filter((zone) => zone !== '').sort(byName);
  const existingPools = untrack(() => pools(cluster));
  const current = untrack(() => existingPools.find((pool) => pool.name === name));
  let pool = $state(current?.name ?? unusedName());
  let min = $state(current?.min ?? 0);
  let max = $state(current?.max ?? 3);
  let cores = $state((current?.cpuMilli ?? 4000) / 1000);
  let gib = $state((current?.memoryMib ?? 8192) / 1024);
  let gpu = $state(current?.gpu ?? 0);
  let zone = $state(current?.zone ?? '');
  let boot = $state((current?.bootUs ?? 5_000_000) / 1_000_000);
  let priority = $state(current?.priority ?? 0);
  let labels = $state(Object.entries(current?.labels ?? {}).map(([key, value]) => `${key}=${value}`).join(', '));
  let taints = $state((current?.taints ?? []).join(', '));
  const submission = new FormSubmission(app, () => onclose());

  function unusedName(): string {
    for (let number = 1; ; number++) {
      const free = number === 1 ? 'workers' : `workers-${number}`;
      if (!existingPools.some((item) => item.name === free)) return free;
    }
  }

  const splitList = (input: string): string[] => input.split(',').map((part) => part.trim()).filter((part) => part !== '');

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const pairs = splitList(labels).map((pair) => [pair.split('=', 1)[0]!, pair.slice(pair.split('=', 1)[0]!.length + 1)] as const);
    const params = { name: pool.trim(), min, max, cpuMilli: Math.round(cores * 1000), memoryMib: Math.round(gib * 1024), gpu, zone: zone.trim(), labels: Object.fromEntries(pairs), taints: splitList(taints), extended: current?.extended ?? {}, bootUs: boot * 1_000_000, priority, size: 0, nodes: [], lastAction: undefined };
    await submission.send(poolCommand(params));
  }
</script>

<Dialog title={ui(current === undefined ? 'pool-add' : 'pool-change', { pool: current?.name ?? '' })} {onclose}>
  <form onsubmit={submit} class="plain">
    <label>{ui('pool-name')}<input bind:value={pool} required maxlength="40" readonly={current !== undefined} /></label>
    <label>{ui('pool-zone')}<input bind:value={zone} list="pool-zones" maxlength="63" /></label>
    <datalist id="pool-zones">{#each zones as item (item)}<option value={item}></option>{/each}</datalist>
    <label>{ui('pool-min')}<input type="number" bind:value={min} min="0" max="1000" step="1" required /></label>
    <label>{ui('pool-max')}<input type="number" bind:value={max} min="0" max="1000" step="1" required /></label>
    <label>{ui('add-node-cores')}<input type="number" bind:value={cores} min="0.1" max="1000" step="any" required /></label>
    <label>{ui('add-node-memory')}<input type="number" bind:value={gib} min="0.1" max="16384" step="any" required /></label>
    <label>{ui('add-node-gpu')}<input type="number" bind:value={gpu} min="0" max="64" step="1" required /></label>
    <label>{ui('pool-boot')}<input type="number" bind:value={boot} min="0" max="3600" step="any" required /></label>
    <label>{ui('pool-labels')}<input bind:value={labels} placeholder="disk=ssd" /></label>
    <label>{ui('pool-taints')}<input bind:value={taints} placeholder="gpu=yes:NoSchedule" /></label>
    <label>{ui('pool-priority')}<input type="number" bind:value={priority} step="1" required /></label>
    {#if current !== undefined}<p class="note">{ui('pool-change-note')}</p>{/if}
    {#if submission.problem !== ''}<p class="problem" role="alert">{submission.problem}</p>{/if}
    <div class="end"><button class="button primary" disabled={!app.canAct || submission.busy}>{ui(current === undefined ? 'pool-add' : 'pool-save', { pool: '' })}</button></div>
  </form>
</Dialog>
