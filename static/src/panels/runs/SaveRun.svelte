<!--
@component
The download of a run's `.synod` file. It names the Secrets whose values are omitted, and offers to include them.
-->
<script lang="ts">
  import { useApp } from '../../page/app.svelte';
  import { downloadLink } from '../../page/download';
  import { fetchText, savedLink } from '../../wire/rest';
  import { ui } from '../../i18n';

  interface Props {
    run: string;
    /** Whether the user may read Secret values. */
    driver: boolean;
    cursorUs?: number;
    includeNotes?: boolean;
    /** The file without Secret values, if the caller already fetches it. */
    file?: Promise<string>;
  }

  let { run, driver, cursorUs, includeNotes, file }: Props = $props();
  const app = useApp();
  let included = $state(false);
  const href = $derived(savedLink(run, cursorUs, included, includeNotes));
  const omitted = $derived((file ?? fetchText(savedLink(run, cursorUs))).then(omittedSecrets));

  function omittedSecrets(text: string): string {
    return ((JSON.parse(text) as { omitted_secrets?: string[] }).omitted_secrets ?? []).map((name) => name.replace(/^default\//, '')).join(', ');
  }
</script>

{#snippet download()}<a class="button" {...downloadLink(app, href)}>{ui('share-download', { file: `${run}.synod` })}</a>{/snippet}

<div class="save">
  {#await omitted}
    {@render download()}
  {:then names}
    {@render download()}
    {#if names !== '' && driver}<label><input type="checkbox" bind:checked={included} />{ui('save-secrets')}</label>{/if}
    {#if included}
      <p>{ui('save-secrets-included')}</p>
      {#await fetchText(href).then(omittedSecrets) then missing}
        {#if missing !== ''}<p>{ui('save-secrets-missing', { names: missing })}</p>{/if}
      {:catch problem}<p role="alert">{problem.message}</p>{/await}
    {:else if names !== ''}
      <p>{ui('save-secrets-omitted', { names })}</p>
    {/if}
  {:catch problem}<p role="alert">{problem.message}</p>{/await}
</div>

<style>
  .save { display: flex; flex-wrap: wrap; align-items: center; gap: 6px 16px; }
  label { display: inline-flex; align-items: center; gap: 6px; min-height: 24px; }
  p { flex: 1 0 100%; color: var(--ink-2); line-height: 20px; overflow-wrap: anywhere; }
  [role='alert'] { color: var(--bad); }
</style>
