<!--
@component
The heading or the caption of the selected slide, typed in place. A text area lies over the text, and shows while it has the focus.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { LIMITS } from '../talks/draft';
  import type { DraftTalk } from '../talks/draft_talk.svelte';
  import { slideText } from '../talks/slide';
  import { breakItem, withoutSecondMarker } from '../talks/slide_text';
  import { textOf } from '../talks/talk';

  interface Props {
    draft: DraftTalk;
    name: 'heading' | 'caption';
    /** The text as the audience sees it, if that differs from what is typed. */
    formatted?: Snippet | undefined;
  }

  let { draft, name, formatted }: Props = $props();
  const TEXT_SLIDE_LIMITS = { heading: LIMITS.title, caption: 2_000 };
  const COUNTED_SHARE = 0.9;

  let hasFocus = $state(false);
  const text = $derived(textOf(draft.step[name] ?? ''));
  const limit = $derived((draft.step.text_only ? TEXT_SLIDE_LIMITS : LIMITS)[name]);
  const kind = $derived(name === 'caption' && draft.step.text_only ? 'text' : name);

  function type(value: string): void {
    draft.type(name, name === 'heading' ? value.replace(/\s*\n\s*/g, ' ') : value);
  }

  function continueList(event: KeyboardEvent, area: HTMLTextAreaElement): void {
    const broken =
      area.selectionStart === area.selectionEnd &&
      breakItem(area.value, area.selectionStart, !!draft.step.format);
    if (!broken || broken.text.length > limit) return;
    event.preventDefault();
    replaceText(area, broken);
  }

  function replaceText(area: HTMLTextAreaElement, { text, caret }: { text: string; caret: number }): void {
    area.value = text;
    area.setSelectionRange(caret, caret);
    type(text);
  }

  function oninput({ currentTarget: area }: { currentTarget: HTMLTextAreaElement }): void {
    const corrected = kind === 'text' && withoutSecondMarker(area.value, area.selectionStart);
    if (corrected) replaceText(area, corrected);
  }

  function onkeydown(event: KeyboardEvent & { currentTarget: HTMLTextAreaElement }): void {
    // Safari ends a composition before it reports the key that did so.
    if (event.isComposing || event.keyCode === 229) return;
    if (event.key === 'Escape') event.currentTarget.blur();
    if (event.key !== 'Enter') return;
    if (kind === 'text' && !event.shiftKey) continueList(event, event.currentTarget);
    if (name !== 'heading') return;
    event.preventDefault();
    event.currentTarget.closest('.slide')!.querySelector<HTMLElement>('[name=caption]')!.focus();
  }
</script>

<div class="slide-field">
  {#if formatted && text.trim() && !hasFocus}{@render formatted()}
  {:else}<div class={['text', { empty: !text }]} dir="auto">{text || slideText(`add-${kind}`)}</div>{/if}
  <textarea
    {name}
    dir="auto"
    aria-label={slideText(kind)}
    placeholder={slideText(`add-${kind}`)}
    maxlength={limit}
    bind:value={() => text, type}
    onfocus={() => (hasFocus = true)}
    onblur={() => (hasFocus = false)}
    {oninput}
    {onkeydown}></textarea>
  {#if hasFocus && text.length >= COUNTED_SHARE * limit}<small>{text.length} / {limit}</small>{/if}
</div>

<style>
  .slide-field {
    position: relative;
    border-radius: 2px;
    outline-offset: 3px;
  }
  .slide-field:hover {
    outline: 1px dashed var(--line-strong);
  }
  .slide-field:focus-within {
    outline: 1.5px solid var(--line-strong);
  }
  .text {
    white-space: pre-wrap;
  }
  /* A final line break takes a line, as it does in the text area. */
  .text::after {
    content: '\200b';
  }
  .empty,
  small {
    color: var(--ink-3);
    font-weight: 400;
  }
  .slide-field:focus-within .text {
    opacity: 0;
  }
  textarea {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    padding: 0;
    border: 0;
    border-radius: 0;
    outline: none;
    overflow: hidden;
    background: none;
    color: inherit;
    letter-spacing: inherit;
    overflow-wrap: inherit;
    opacity: 0;
    resize: none;
  }
  textarea:focus {
    opacity: 1;
  }
  textarea::placeholder {
    font-weight: 400;
  }
  small {
    position: absolute;
    top: calc(100% + 4px);
    right: 0;
    letter-spacing: 0;
  }
</style>
