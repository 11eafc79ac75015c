<!--
@component
Puts a chosen, pasted or dropped picture on the selected text slide, and takes its description. After another kind of slide, the picture gets a new one.
-->
<script lang="ts">
  import { tick } from 'svelte';
  import { track } from '../activity';
  import { useApp } from '../page/app.svelte';
  import { LIMITS, newStep } from '../talks/draft';
  import type { DraftTalk } from '../talks/draft_talk.svelte';
  import { slideText } from '../talks/slide';
  import { textOf } from '../talks/talk';
  import { IMAGE_TYPES, readImage, requireRoom } from './image_file';

  let { draft }: { draft: DraftTalk } = $props();
  const app = useApp();
  let chooser = $state<HTMLInputElement>();
  let description = $state<HTMLInputElement>();

  $effect(() => draft.onRejectedImages((reason) => app.toasts.error(reason)));

  async function add(file: File): Promise<void> {
    const { id } = draft.slide;
    const url = await readImage(file);
    const index = draft.slides.findIndex((slide) => slide.id === id);
    if (index >= 0) draft.select(index);
    const { text_only, at_us } = draft.step;
    requireRoom(draft.talk, url, text_only ? draft.at : -1);
    if (!text_only && !draft.hasRoomFor(1)) throw new Error(slideText('image-no-slide'));
    if (!text_only) draft.add({ ...newStep(at_us), text_only: true, play_us: 0, format: 'markdown' });
    draft.setImage(url);
    await tick();
    description?.select();
    description?.focus();
  }

  function take(files: FileList | null | undefined): void {
    if (files?.[0])
      track('component', add(files[0])).catch((error: Error) => app.toasts.error(error.message));
  }

  /** Return whether this is meant as a picture, and then keep it from the page, which would open it as a run. */
  function claim(event: Event, data: DataTransfer | null): boolean {
    const files = [...(data?.items ?? [])].filter(({ kind }) => kind === 'file');
    const isPicture = files.some(({ type }) => draft.step.text_only || type.startsWith('image/'));
    if (!isPicture || document.querySelector('dialog[open]')) return false;
    event.preventDefault();
    event.stopImmediatePropagation();
    return true;
  }

  /** Office programs copy a picture of the text along with it. */
  function paste(event: ClipboardEvent): void {
    const data = event.clipboardData;
    const isText = ['text/plain', 'text/html'].every((type) => data?.types.includes(type));
    if (!isText && claim(event, data)) take(data?.files);
  }
</script>

<svelte:window
  ondragovercapture={(event) => claim(event, event.dataTransfer)}
  ondropcapture={(event) => claim(event, event.dataTransfer) && take(event.dataTransfer?.files)}
  onpastecapture={paste}
/>

{#if draft.step.text_only}
  <input
    type="file"
    accept={IMAGE_TYPES.join()}
    hidden
    bind:this={chooser}
    onchange={({ currentTarget }) => (take(currentTarget.files), (currentTarget.value = ''))}
  />
  <button class="button" onclick={() => chooser?.click()}>
    {slideText(draft.step.image ? 'image-replace' : 'image-add')}
  </button>
  {#if draft.step.image}
    <input
      class="field"
      dir="auto"
      aria-label={slideText('image-description')}
      placeholder={slideText('image-description')}
      maxlength={LIMITS.caption}
      bind:this={description}
      bind:value={() => textOf(draft.step.image?.description ?? ''), (text) => draft.describeImage(text)}
    />
    <button class="button" onclick={() => draft.changeStep({ image: undefined })}>
      {slideText('image-remove')}
    </button>
  {/if}
{/if}

<style>
  .field {
    flex: 1 1 12em;
    width: 12em;
  }
</style>
