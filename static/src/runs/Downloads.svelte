<!--
@component
The files that a run can be saved as, by purpose.
-->
<script lang="ts">
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { downloadLink } from '../page/download';
  import { PrivateChoice } from '../page/private_choice.svelte';
  import IncludePrivate from '../widgets/IncludePrivate.svelte';
  import { errorText } from '../wire/request_error';
  import { fetchExports } from '../wire/rest';
  import SaveRun from '../dialogs/SaveRun.svelte';
  import { byPurpose } from './scene';

  let { run }: { run: string } = $props();
  // svelte-ignore state_referenced_locally
  const choice = new PrivateChoice([run]);
  const app = useApp();
</script>

<IncludePrivate {choice} />
<dl>
  <dt>{ui('save-synod')}</dt>
  <dd><SaveRun {run} {choice} /></dd>
  {#await fetchExports() then exports}
    {#each byPurpose(exports) as [about, files] (about)}
      <dt>{about}</dt>
      <dd>
        {#each files as file (file)}<a
            class="button small"
            {...downloadLink(app, choice.exportLink(run, file))}
          >
            {file}
          </a>{/each}
      </dd>
    {/each}
  {:catch error}
    <dd><p role="alert">{errorText(error)}</p></dd>
  {/await}
</dl>

<style>
  dl:not(:first-child) {
    margin-top: var(--s-2);
  }
  dd {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-2);
    margin-block: var(--s-1) var(--s-3);
  }
</style>
