<!--
@component
The sections that a run and a comparison share: run files, offline pages, embed code and data files, for each of the runs.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { EmbedLink, ExportModel } from '../contract/rest.gen';
  import { formatMessage, ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { downloadLink } from '../page/download';
  import type { PrivateChoice } from '../page/private_choice.svelte';
  import { can } from '../wire/backend';
  import { fetchExports, fetchLinkFile, getJson, runPath } from '../wire/rest';
  import { publicUrl } from '../wire/root';
  import { encodeRunLink, withoutImages } from '../wire/run_link';
  import CopyField from '../widgets/CopyField.svelte';
  import ShareSection from './ShareSection.svelte';

  interface Props {
    runs: readonly string[];
    /** Returns the text of the link that downloads a file of the run at `index`. */
    label: (file: string, index: number) => string;
    /** Adds the view to the query of an embed's URL. */
    embedQuery: (base: string, index: number) => string;
    /** The moment at which a live embed opens. */
    cursorUs?: number;
    choice: PrivateChoice;
    /** The controls that save the run files. */
    children: Snippet;
  }

  let { runs, label, embedQuery, cursorUs, choice, children }: Props = $props();
  const app = useApp();
  const formats = fetchExports();
  const isPage = (format: ExportModel): boolean => format.file.endsWith('.html');
  let dataIndex = $state(0);

  function embedUrl(address: string, index: number): string {
    const url = new URL(address);
    return Object.assign(url, { search: embedQuery(url.search, index) }).href;
  }

  /** Return the URL of a server's read-only view, or of the site's live copy. */
  async function sourceOf(run: string, index: number): Promise<string> {
    if (can('network')) return embedUrl((await getJson<EmbedLink>(`${runPath(run)}/embed`)).url, index);
    const file = await fetchLinkFile(run, cursorUs);
    const link = await encodeRunLink(embedUrl(publicUrl('/embed'), index), file);
    if (link === undefined)
      throw new Error(ui(withoutImages(file) ? 'share-embed-no-images' : 'share-too-long'));
    return link;
  }

  async function embedCode(): Promise<string> {
    const sources = await Promise.all(runs.map(sourceOf));
    // A live embed downloads the simulator, which a reader who never scrolls to it does not need.
    const attributes = can('network') ? 'height="600"' : 'height="800" title="Synod" loading="lazy"';
    const width = app.talkStep ? 1100 : 720;
    return sources.map((url) => `<iframe src="${url}" width="${width}" ${attributes}></iframe>`).join(' ');
  }
  const embed = embedCode();
</script>

{#snippet downloads(file: string, shown: string)}
  {#each runs as run, index (index)}<a class="button" {...downloadLink(app, choice.exportLink(run, file))}>
      {label(shown, index)}
    </a>{/each}
{/snippet}

<ShareSection title={ui('share-section-file')}>{@render children()}</ShareSection>
<ShareSection title={ui('share-section-offline')}>
  {#await formats then all}
    {const page = $derived(all.find(isPage))}
    <div class="row">
      {#if page !== undefined}{@render downloads(page.file, 'HTML')}{/if}
      <p>
        {page !== undefined
          ? ui(app.talkStep ? 'share-offline-demo' : 'share-offline')
          : can('network')
            ? ui('share-offline-unavailable')
            : formatMessage('site', 'share-offline')}
      </p>
    </div>
  {:catch problem}<p role="alert">{problem.message}</p>{/await}
</ShareSection>
<ShareSection title={ui('share-section-embed')}>
  {#await embed then code}<CopyField
      description={can('network')
        ? ui(runs.length > 1 ? 'side-by-side-embed' : 'share-embed')
        : formatMessage('site', 'share-embed')}
      value={code}
    />
    <!-- reveal.js announces a slide before a frame with `src` can listen. With `data-src`, it waits for the frame. -->
    {#if app.talkStep}<CopyField
        description={ui('share-embed-reveal')}
        value={code.replace(' src=', ' data-src=')}
      />{/if}
  {:catch problem}<p role="alert">{problem.message}</p>{/await}
</ShareSection>
<ShareSection title={ui('share-section-data')}>
  {#await formats then all}
    {const data = $derived(all.filter((format) => !isPage(format)))}
    {const selected = $derived(data[dataIndex])}
    <div class="row">
      <select aria-label={ui('share-format')} bind:value={dataIndex}>
        {#each data as format, at (format.file)}<option value={at}>
            {format.about} ({format.file})
          </option>{/each}
      </select>
      {#if selected !== undefined}{@render downloads(selected.file, selected.file)}{/if}
    </div>
  {:catch problem}<p role="alert">{problem.message}</p>{/await}
</ShareSection>

<style>
  select {
    flex: 1;
    width: 100px;
    text-overflow: ellipsis;
  }
</style>
