<!--
@component
Ways to share a run: a link to this moment on this server, a file, a link that contains the whole run, and embed code.
-->
<script lang="ts">
  import type { EmbedLink } from '../contract/rest.gen';
  import { useApp } from '../page/app.svelte';
  import { momentLink } from '../page/address';
  import Dialog from '../widgets/Dialog.svelte';
  import SaveRun from '../panels/runs/SaveRun.svelte';
  import { linkWith } from '../wire/carried';
  import { fetchText, getJson, runPath, savedLink } from '../wire/rest';
  import { ui } from '../words';
  import SavePicture from './SavePicture.svelte';

  interface Props {
    onclose: () => void;
  }

  let { onclose }: Props = $props();
  const app = useApp();
  const run = app.meta?.run ?? '';
  const here = momentLink(location.origin, run, app.timeline.cursorSeq);
  const cursorUs = app.live ? undefined : app.nowUs;
  const file = fetchText(savedLink(run, cursorUs));
  // SaveRun shows the error if there is no file.
  const whole = file.then((text) => linkWith(location.origin, text), () => null);
  const embed = getJson<EmbedLink>(`${runPath(run)}/embed`).then(({ url }) => `<iframe src="${url}" width="720" height="600"></iframe>`);

  async function copy(link: string): Promise<void> {
    try {
      await navigator.clipboard.writeText(link);
      app.toasts.say(ui('link-copied'), 'share');
    } catch {
      app.toasts.add({ text: link, tone: 'done', icon: 'share', brief: false });
    }
  }
</script>

{#snippet offer(about: string, link: string)}
  <p>{about}</p>
  <div class="link"><input readonly value={link} aria-label={about} onfocus={(event) => event.currentTarget.select()} /><button class="btn" onclick={() => copy(link)}>{ui('copy-lines')}</button></div>
{/snippet}

<Dialog title={ui('share')} {onclose}>
  {@render offer(ui('share-here'), here)}
  <p>{ui('share-file')}</p>
  <SaveRun {run} driver={app.driver} {cursorUs} {file} />
  {#await whole then link}
    {#if link === undefined}<p>{ui('share-too-long')}</p>{:else if link !== null}{@render offer(ui('share-whole'), link)}{/if}
  {:catch problem}<p>{problem.message}</p>{/await}
  {#await embed then code}{@render offer(ui('share-embed'), code)}{:catch problem}<p>{problem.message}</p>{/await}
  <SavePicture />
</Dialog>

<style>
  p { color: var(--ink-2); line-height: 20px; margin: 12px 0 6px; }
  p:first-child { margin-top: 0; }
  .link { display: flex; gap: 8px; }
  input { flex: 1; min-width: 0; height: 32px; padding: 0 8px; font: 500 var(--t-12) var(--font-data); background: var(--surface); border: 1px solid var(--line-strong); border-radius: var(--r-1); color: var(--ink); }
</style>
