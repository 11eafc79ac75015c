<!--
@component
Taints a node, so that pods without a toleration avoid it or are evicted.
-->
<script lang="ts">
  import { useApp } from '../page/app.svelte';
  import { ui } from '../i18n';
  import Dialog from '../widgets/Dialog.svelte';
  import { FormSubmission } from '../page/submission.svelte';

  interface Props {
    node: string;
    onclose: () => void;
  }

  let { node, onclose }: Props = $props();
  const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'] as const;
  const app = useApp();
  let key = $state('maintenance');
  let value = $state('');
  let effect = $state<(typeof EFFECTS)[number]>('NoSchedule');
  const submission = new FormSubmission(app, () => onclose());

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    await submission.send({ type: 'taint-node', node, key: key.trim(), value: value.trim(), effect });
  }
</script>

<Dialog title={ui('taint-title', { node })} {onclose}>
  <form onsubmit={submit} class="plain">
    <label>{ui('taint-key')}<input bind:value={key} required maxlength="253" /></label>
    <label>{ui('taint-value')}<input bind:value={value} maxlength="63" /></label>
    <fieldset><legend>{ui('taint-effect')}</legend>{#each EFFECTS as option (option)}<label class="choice"><input type="radio" bind:group={effect} value={option} /> {option}</label>{/each}</fieldset>
    <p class="note">{ui(`taint-${effect}`)}</p>
    {#if submission.problem !== ''}<p class="problem" role="alert">{submission.problem}</p>{/if}
    <div class="end"><button class="button primary" disabled={!app.canAct || submission.busy}>{ui('taint-go')}</button></div>
  </form>
</Dialog>
