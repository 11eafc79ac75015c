<!--
@component
Offers the other ending of a write, once the server's trial has shown one, and opens both runs side by side.
-->
<script lang="ts">
  import type { AlternativeModel, OpenedAlternative } from '../../contract/rest.gen';
  import { sideBySideLink } from '../../page/address';
  import { useApp } from '../../page/app.svelte';
  import { rememberOwnRun } from '../../page/own_runs';
  import { viewSearch } from '../../page/view';
  import Icon from '../../widgets/Icon.svelte';
  import { postJson, runPath } from '../../wire/rest';
  import { navigate } from '../../wire/root';
  import { getReplayed } from '../steps/requests';

  const { run, seq }: { run: string; seq: number } = $props();
  const app = useApp();
  const path = $derived(`alternatives/${seq}`);
  let question = $state('');
  let isOpening = $state(false);

  $effect(() => {
    let isWanted = true;
    question = '';
    getReplayed<AlternativeModel>(run, path, {}, () => isWanted).then(
      (response) => response && (question = response.question),
      // Nobody has asked for the trial, so a run that cannot be replayed just has no offer.
      () => {},
    );
    return () => (isWanted = false);
  });

  async function open(): Promise<void> {
    isOpening = true;
    try {
      const branch = await postJson<OpenedAlternative>(`${runPath(run)}/${path}/branch`);
      rememberOwnRun(branch.run);
      const view = {
        at: { us: branch.at_us - 1 },
        focus: 'consensus',
        options: { outcome: `${seq}` },
      } as const;
      navigate(sideBySideLink(run, branch.run, viewSearch(view)));
    } catch (error) {
      app.toasts.failed(error, open);
    }
    isOpening = false;
  }
</script>

{#if question}
  <button
    class="button small"
    disabled={isOpening}
    onclick={open}
    {@attach (element) => element.scrollIntoView?.({ block: 'nearest' })}
  >
    <Icon name="branch" />{question}
  </button>
{/if}

<style>
  button {
    scroll-margin: 0.8em;
  }
</style>
