<!--
@component
The link that contains a run file, and so works without the run's server or browser.
-->
<script lang="ts">
  import { ui } from '../i18n';
  import { publicUrl } from '../wire/root';
  import { encodeRunLink, SHORT_LINK_MAX, withoutImages } from '../wire/run_link';
  import CopyField from '../widgets/CopyField.svelte';

  let {
    file,
    description,
    search = '',
    isTalk = false,
  }: { file: Promise<string>; description: string; search?: string; isTalk?: boolean } = $props();

  async function encode(text: string): Promise<{ link: string | undefined; lacksImages?: boolean }> {
    const page = publicUrl('/', search);
    const link = await encodeRunLink(page, text);
    const smaller = link === undefined && withoutImages(text);
    return smaller ? { link: await encodeRunLink(page, smaller), lacksImages: true } : { link };
  }

  // The dialog's section on files shows the error if there is no file.
  const encoded = $derived(file.then(encode, () => ({ link: null, lacksImages: false })));
</script>

{#await encoded then { link, lacksImages }}
  {#if link === undefined}<p>{ui('share-too-long')}</p>
  {:else if link !== null}
    <CopyField {description} value={link} />
    {#if lacksImages}<p role="status"><b>{ui('share-link-no-images')}</b></p>{/if}
    {#if isTalk}<p>{ui('share-link-replayed')}</p>{/if}
    {#if link.length > SHORT_LINK_MAX}<p>{ui('share-long', { count: link.length })}</p>{/if}
  {/if}
{:catch problem}<p role="alert">{problem.message}</p>{/await}
