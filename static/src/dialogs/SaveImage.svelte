<!--
@component
Exports a panel as a PNG or SVG image for slides.
-->
<script lang="ts">
  import type { Talk } from '../contract/rest.gen';
  import { wordsOf } from '../talks/talk';
  import { course } from '../talks/player/course.svelte';
  import { useApp } from '../page/app.svelte';
  import { captureStem, saveAs } from '../page/download';
  import { visiblePanels, renderPng, renderSvg } from '../widgets/export/image';
  import { ui } from '../i18n';
  import SaveVideo from './SaveVideo.svelte';
  import ShareSection from './ShareSection.svelte';

  /** `talk` is the demo that is being shared. */
  let { talk, includesPrivate }: { talk?: Talk; includesPrivate: boolean } = $props();
  const app = useApp();
  const panels = visiblePanels();
  let selectedIndex = $state(0);
  let busy = $state(false);
  const panel = $derived(panels[selectedIndex]);
  const fileName = $derived(captureStem(app, app.nowUs));

  async function save(renderImage: typeof renderPng, extension: string): Promise<void> {
    busy = true;
    try {
      const step = app.draftStep ?? (course.isAtStep(app) ? app.talkStep : undefined);
      saveAs(await renderImage(panel!, step && wordsOf(step), includesPrivate), `${fileName}.${extension}`);
    } catch (error) {
      app.toasts.failed(error);
    }
    busy = false;
  }
</script>

{#if panel !== undefined}
  <ShareSection title={ui('share-section-image')}>
    <div class="row">
      {#if panels.length > 1}<select aria-label={ui('share-part')} bind:value={selectedIndex}>{#each panels as option, at (at)}<option value={at}>{option.ariaLabel}</option>{/each}</select>{/if}
      <button class="button" disabled={busy} onclick={() => save(renderPng, 'png')}>{ui('share-image-save')}</button>
      <button class="button" disabled={busy} onclick={() => save(renderSvg, 'svg')}>{ui('share-svg-save')}</button>
    </div>
    <SaveVideo {panel} {talk} {includesPrivate} />
  </ShareSection>
{/if}
