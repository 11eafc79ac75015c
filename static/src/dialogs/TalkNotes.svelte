<!--
@component
Asks whether a run's notes become captions of its talk, which others can read as soon as it is made.
-->
<script lang="ts">
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { editor } from '../talks/editor.svelte';
  import Dialog from '../widgets/Dialog.svelte';

  const { onclose }: { onclose: () => void } = $props();
  const app = useApp();

  function make(includesNotes: boolean): void {
    void editor.open(app, includesNotes);
    onclose();
  }
</script>

<Dialog title={ui('demo-make')} {onclose}>
  <p>{ui('note-in-talk')}</p>
  <div>
    <button class="button primary" onclick={() => make(true)}>{ui('note-in-talk-yes')}</button>
    <button class="button" onclick={() => make(false)}>{ui('note-in-talk-no')}</button>
  </div>
</Dialog>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-2);
    margin-top: var(--s-3);
  }
</style>
