<!--
@component
The download of a run's `.synod` file. It says whether the file has the recording, and names the Secrets whose values are omitted.
-->
<script lang="ts">
  import { useApp } from '../page/app.svelte';
  import { downloadLink, talkFileStem } from '../page/download';
  import type { PrivateChoice } from '../page/private_choice.svelte';
  import { fetchText } from '../wire/rest';
  import { ui } from '../i18n';

  let { run, choice, cursorUs }: { run: string; choice: PrivateChoice; cursorUs?: number } = $props();
  const app = useApp();
  const href = $derived(choice.fileLink(run, cursorUs));
  const contents = $derived(fetchText(href).then(contentsOf));

  function contentsOf(text: string): { names: string; hasRecording: boolean } {
    const { omitted_secrets = [], recording } = JSON.parse(text) as {
      omitted_secrets?: string[];
      recording?: object;
    };
    return {
      names: omitted_secrets.map((name) => name.replace(/^default\//, '')).join(', '),
      hasRecording: recording !== undefined,
    };
  }
</script>

{#snippet download()}<a class="button" {...downloadLink(app, href)}>
    {ui('share-download', { file: `${talkFileStem(app) || run}.synod` })}
  </a>{/snippet}

<div class="save">
  {#await contents}
    {@render download()}
  {:then { names, hasRecording }}
    {@render download()}
    <p class="lasting">{ui(hasRecording ? 'share-file' : 'share-file-replayed')}</p>
    {#if names !== ''}<p>{ui('save-secrets-omitted', { names })}</p>{/if}
  {:catch problem}<p role="alert">{problem.message}</p>{/await}
</div>

<style>
  .save {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 16px;
  }
  p {
    flex: 1 0 100%;
    color: var(--ink-2);
    line-height: 20px;
    overflow-wrap: anywhere;
  }
  .lasting {
    flex: 1 1 240px;
  }
  [role='alert'] {
    color: var(--bad);
  }
</style>
