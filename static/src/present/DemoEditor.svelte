<!--
@component
The editor of a talk: its list of slides, and the selected slide with its settings, its notes and its moment.
-->
<script lang="ts">
  import { onMount, untrack, type Snippet } from 'svelte';
  import { LIMITS } from '../talks/draft';
  import { editor } from '../talks/editor.svelte';
  import { previousRun } from '../talks/previous_run';
  import { hasStage, slideText } from '../talks/slide';
  import { textOf } from '../talks/talk';
  import { ui } from '../i18n';
  import { speaker } from '../talks/player/speaker.svelte';
  import { useApp } from '../page/app.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import { keys } from '../page/keys.svelte';
  import { slideKeys, type SlideAction } from '../page/slide_keys';
  import AddSlide from './AddSlide.svelte';
  import CaptionOffer from './CaptionOffer.svelte';
  import EditorHeader from './EditorHeader.svelte';
  import EditorNotices from './EditorNotices.svelte';
  import OverflowWarning from './OverflowWarning.svelte';
  import Slide from './Slide.svelte';
  import { SlideActions } from './slide_actions.svelte';
  import SlideField from './SlideField.svelte';
  import SlideList from './SlideList.svelte';
  import SlideMoment from './SlideMoment.svelte';
  import SlideTools from './SlideTools.svelte';

  /** `children` are the page's notices. */
  let { children }: { children?: Snippet } = $props();
  /** The dashboard's other shortcuts would move the cursor away from the slide, or act on the run. */
  const PAGE_KEYS = ['?', 't'];

  const app = useApp();
  const draft = editor.draftOn(app)!;
  const actions = new SlideActions(draft);
  const atUs = $derived(draft.step.at_us);
  const lastSeq = $derived(draft.step.seq);
  let shownSeq: number | undefined;
  /** An image or a video copies the slide on screen, which must then be the audience's. */
  const isSharing = $derived(dialogs.opened?.name === 'share');
  let stage: HTMLElement;

  $effect(() => {
    app.draftStep = draft.step;
    return () => (app.draftStep = undefined);
  });

  $effect(() => {
    const instant = { us: atUs, lastSeq };
    untrack(() => (app.targetUs !== instant.us || shownSeq !== lastSeq) && void app.moveTo(instant));
    shownSeq = lastSeq;
  });

  $effect(() => editor.remember(draft));

  // The run on screen may be the talk's source, whose earlier events no copy of the talk has.
  $effect.pre(() => {
    const { timeline } = app;
    untrack(() => timeline.beginAt(draft.startUs));
    return () => timeline.beginAt(0);
  });

  $effect(() => {
    app.draftTitle = textOf(draft.talk.title);
    return () => (app.draftTitle = undefined);
  });

  onMount(() => {
    const select = (action: SlideAction): void =>
      draft.select({ next: draft.at + 1, back: draft.at - 1, first: 0, last: Infinity, blank: 0 }[action]);
    const own = slideKeys(select).filter(({ key, label }) => key !== ' ' && !label.endsWith('blank'));
    const stops = [keys.add(own), keys.restrict((one) => own.includes(one) || PAGE_KEYS.includes(one.key))];
    return () => stops.forEach((stop) => stop());
  });

  function saveNow(): void {
    if (draft.state === 'saving') void draft.save();
  }

  /** The browser asks before it closes the tab, which gives the last request time to arrive. */
  function onbeforeunload(event: BeforeUnloadEvent): void {
    saveNow();
    if (draft.state !== 'saved') event.preventDefault();
  }

  /** A text field's own history would know neither the other edits nor the other slides. */
  function onkeydown(event: KeyboardEvent): void {
    const key = event.key.toLowerCase();
    if (!(event.ctrlKey || event.metaKey) || event.altKey || event.isComposing) return;
    if ((key !== 'z' && key !== 'y') || document.querySelector('dialog[open]')) return;
    event.preventDefault();
    if (key === 'y' || event.shiftKey) actions.redo();
    else actions.undo();
  }

  function highlightAt({ button, clientX: x, clientY: y }: MouseEvent): void {
    const clicked = [...stage.querySelectorAll<HTMLElement>('[data-node]')].find((node) => {
      const { left, right, top, bottom } = node.getBoundingClientRect();
      return left <= x && x <= right && top <= y && y <= bottom;
    });
    if (clicked && button === 0 && hasStage(draft.step)) draft.toggleHighlight(clicked.dataset.node!);
  }

  async function close(): Promise<void> {
    editor.close();
    app.toasts.clearActions();
    await (app.meta?.run === previousRun ? app.moveTo('live') : speaker.exit(app));
  }
</script>

<svelte:window {onbeforeunload} {onkeydown} onblur={saveNow} />
<svelte:document onvisibilitychange={saveNow} />

{#snippet field(name: 'heading' | 'caption', formatted?: Snippet)}
  {#key draft.slide.id}<SlideField {draft} {name} {formatted} />{/key}
{/snippet}

<div class="editor">
  <EditorHeader {draft} {actions} onclose={close} />
  <main>
    <EditorNotices {draft} onclose={close} />
    <div class="columns">
      <div class="slides">
        <AddSlide {draft} onadd={() => stage.querySelector('textarea')?.focus()} />
        <SlideList {draft} {actions} />
      </div>
      <div class="selected">
        <SlideTools {draft} {actions} />
        <!-- An action here would branch the run, so a click only highlights. -->
        <section
          class="stage card"
          aria-label={slideText('number', { number: draft.at + 1, total: draft.slides.length })}
          bind:this={stage}
          onpointerup={highlightAt}
        >
          <Slide talk={draft.talk} {...isSharing ? {} : { edited: draft.at, field }} />
          <OverflowWarning />
          {@render children?.()}
        </section>
        <div class="below">
          <label class="notes card">
            <small>{ui('demo-notes')}</small>
            <textarea
              dir="auto"
              maxlength={LIMITS.notes}
              placeholder={ui('demo-notes-hint')}
              bind:value={() => textOf(draft.step.notes), (text) => draft.type('notes', text)}></textarea>
          </label>
          <CaptionOffer {draft} />
        </div>
        <SlideMoment {draft} />
      </div>
    </div>
    <p class="sr" role="status">{actions.announcement}</p>
  </main>
</div>

<style>
  .editor,
  main,
  .slides,
  .selected,
  .stage,
  .notes {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .editor {
    height: 100dvh;
    min-height: 560px;
    font-size: var(--t-14);
  }
  main,
  .stage {
    position: relative;
  }
  .columns {
    flex: 1;
    display: flex;
    gap: var(--s-1);
    min-height: 0;
    padding: var(--s-3) var(--s-4) 0 var(--s-1);
  }
  .slides {
    flex: none;
    gap: var(--s-1);
  }
  .slides > :global(.button) {
    width: calc(198px * var(--zoom));
    margin-left: var(--s-3);
  }
  .selected {
    gap: var(--s-2);
  }
  .stage {
    overflow: hidden;
  }
  .below {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-2);
    margin-bottom: calc(-1 * var(--s-1));
  }
  .notes {
    flex-basis: 16em;
    padding: var(--s-1) var(--s-3);
  }
  .notes:focus-within {
    border-color: var(--line-strong);
    outline: 1px solid var(--line-strong);
  }
  small {
    color: var(--ink-3);
  }
  textarea {
    height: 2.8em;
    padding: 0;
    border: 0;
    border-radius: 0;
    outline: none;
    resize: none;
  }
  @supports (field-sizing: content) {
    textarea:focus {
      height: auto;
      min-height: 2.8em;
      max-height: 8.4em;
      field-sizing: content;
    }
  }
  @media (max-width: 700px) {
    .editor {
      height: auto;
      min-height: 100dvh;
    }
    .columns {
      flex-direction: column;
      padding: var(--s-2);
    }
    .slides > :global(.button) {
      width: auto;
      margin: 0;
    }
    .stage {
      flex: 1 0 auto;
      order: -3;
      height: 440px;
    }
    .selected > :global(.moment) {
      order: -2;
    }
    .below {
      order: -1;
      margin: 0;
    }
  }
</style>
