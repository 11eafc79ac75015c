<!--
@component
The editor's thumbnails. They are selected as in any list, and reordered by dragging, by their menu, or with Alt or Ctrl and an arrow.
-->
<script lang="ts">
  import type { DraftTalk } from '../talks/draft_talk.svelte';
  import { imageOf, slideText } from '../talks/slide';
  import { changeText, nameOfStep, textOf } from '../talks/talk';
  import ContextMenu from '../widgets/ContextMenu.svelte';
  import Icon from '../widgets/Icon.svelte';
  import type { SlideActions } from './slide_actions.svelte';
  import Thumbnail from './Thumbnail.svelte';

  let { draft, actions }: { draft: DraftTalk; actions: SlideActions } = $props();
  const ARROWS: Record<string, 1 | -1> = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1 };

  let list: HTMLElement;
  let menu = $state<HTMLElement>();
  let isDragging = $state(false);
  /** Where the dragged slides would go. */
  let gap = $state<number>();
  const option = (index: number) => list.children[index] as HTMLElement | undefined;
  const isSelected = (index: number): boolean => index === draft.at || draft.marked.includes(index);

  const place = $derived(`${draft.slide.id} ${draft.at}`);
  /** An element loses the focus when it is moved or removed. */
  let hadFocus = false;

  $effect.pre(() => {
    void place;
    hadFocus = !!list?.contains(document.activeElement);
  });

  $effect(() => {
    const current = (void place, option(draft.at));
    // Scrolling at once would lay out the page twice.
    const frame = requestAnimationFrame(() => current?.scrollIntoView({ block: 'nearest' }));
    if (hadFocus) current?.focus({ preventScroll: true });
    return () => cancelAnimationFrame(frame);
  });

  function click({ shiftKey, ctrlKey, metaKey }: MouseEvent, index: number): void {
    if (shiftKey || ctrlKey || metaKey) draft.mark(index, shiftKey);
    else draft.select(index);
  }

  function actionOf({ key, shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent): (() => void) | undefined {
    const [by, count] = [ARROWS[key], draft.slides.length];
    const end = { Home: 0, End: count }[key];
    if (altKey || ctrlKey || metaKey) {
      if (by || end !== undefined) return () => actions.move(end ?? draft.gapBeside(by!));
      return key === 'd' && !altKey ? () => actions.duplicate() : undefined;
    }
    if (key === 'Delete' || key === 'Backspace') return () => actions.remove();
    if (!by && end === undefined) return undefined;
    const farEnd = draft.marked.find((index) => index < draft.at) ?? draft.marked.at(-1) ?? draft.at;
    if (shiftKey) return () => draft.mark(Math.max(0, end ?? farEnd + by!), true);
    return () => draft.select(end ?? draft.at + by!);
  }

  function onkeydown(event: KeyboardEvent): void {
    const action = actionOf(event);
    if (action === undefined) return;
    event.preventDefault();
    action();
  }

  function openMenu(event: MouseEvent, index: number): void {
    event.preventDefault();
    if (!isSelected(index)) draft.select(index);
    menu = option(index);
  }

  function startDrag({ dataTransfer }: DragEvent, index: number): void {
    if (!isSelected(index)) draft.select(index);
    // Safari starts no drag without data.
    dataTransfer?.setData('application/x-synod-slide', String(index));
    isDragging = true;
  }

  function dragOver(event: DragEvent): void {
    if (!isDragging) return;
    event.preventDefault();
    const isRow = getComputedStyle(list).flexDirection === 'row';
    gap = [...list.children].filter((child) => {
      const { x, y, width, height } = child.getBoundingClientRect();
      return isRow ? x + width / 2 < event.clientX : y + height / 2 < event.clientY;
    }).length;
  }

  function drop(event: DragEvent): void {
    if (gap === undefined) return;
    event.preventDefault();
    actions.move(gap);
    endDrag();
  }

  function endDrag(): void {
    [isDragging, gap] = [false, undefined];
  }
</script>

<div
  class="list"
  role="listbox"
  tabindex="-1"
  aria-label={slideText('slides')}
  aria-describedby="slide-list-keys"
  aria-multiselectable="true"
  bind:this={list}
  {onkeydown}
  ondragenter={dragOver}
  ondragover={dragOver}
  ondrop={drop}
  ondragend={endDrag}
>
  {#each draft.slides as { id, step, writtenUs }, index (id)}
    {const chapter = $derived(textOf(step.chapter ?? ''))}
    {const caption = $derived(textOf(step.caption))}
    {const warning = $derived(
      changeText(step) || (writtenUs !== undefined && caption ? slideText('moved-away') : ''),
    )}
    <!-- svelte-ignore a11y_click_events_have_key_events (The list handles the keys.) -->
    <div
      class={[
        'option',
        {
          dragged: isDragging && isSelected(index),
          before: gap === index,
          after: gap === index + 1 && gap === draft.slides.length,
        },
      ]}
      role="option"
      aria-selected={isSelected(index)}
      tabindex={index === draft.at ? 0 : -1}
      title={warning || undefined}
      draggable="true"
      onclick={(event) => click(event, index)}
      oncontextmenu={(event) => openMenu(event, index)}
      ondragstart={(event) => startDrag(event, index)}
    >
      {#if chapter}<p class="chapter" dir="auto">{chapter}</p>{/if}
      <p class="number">
        {index + 1}
        {#if warning}<span class="warning"><Icon name="warning" size={14} /></span>{/if}
      </p>
      <span class="sr">{nameOfStep(step)}</span>
      <div class="card"><Thumbnail {step} image={imageOf(draft.talk, step)} isEdited /></div>
    </div>
  {/each}
</div>
<p id="slide-list-keys" hidden>{slideText('list-keys')}</p>
{#if menu}
  <ContextMenu
    title={slideText('number', { number: draft.at + 1, total: draft.slides.length })}
    anchor={menu}
    items={[
      ...actions.moveItems(),
      { label: slideText('duplicate'), disabled: !actions.canDuplicate, run: () => actions.duplicate() },
      { label: slideText('delete'), disabled: !actions.canRemove, run: () => actions.remove() },
    ]}
    onclose={() => (menu = undefined)}
  />
{/if}

<style>
  .list {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
    padding-right: var(--s-1);
    overflow: hidden auto;
    outline: none;
    scrollbar-color: var(--line-strong) transparent;
    scrollbar-gutter: stable;
    scrollbar-width: thin;
  }
  .option {
    flex: none;
    position: relative;
    display: grid;
    grid-template-columns: calc(26px * var(--zoom)) min-content;
    padding-block: var(--s-1);
    outline: none;
    font-size: var(--t-12);
    cursor: pointer;
    user-select: none;
  }
  .chapter {
    grid-column: 2;
    width: 0;
    min-width: 100%;
    padding-bottom: var(--s-1);
    overflow: hidden;
    color: var(--ink-2);
    font-weight: 600;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .number {
    grid-column: 1;
    padding-right: calc(6px * var(--zoom));
    color: var(--ink-3);
    font-variant-numeric: tabular-nums;
    text-align: right;
    white-space: nowrap;
  }
  .warning {
    display: block;
    color: var(--bad);
  }
  .card {
    border-radius: var(--r-2);
  }
  .option:hover .card {
    border-color: var(--line-strong);
  }
  [aria-selected='true'] .card {
    outline: 2px solid var(--ink);
  }
  .option:focus-visible .card {
    outline: 3px solid var(--highlight);
  }
  .dragged {
    opacity: 0.5;
  }
  .before {
    box-shadow: 0 3px var(--highlight) inset;
  }
  .after {
    box-shadow: 0 -3px var(--highlight) inset;
  }
  @media (max-width: 700px) {
    .list {
      flex-direction: row;
      align-items: end;
      overflow: auto hidden;
    }
    .before {
      box-shadow: 3px 0 var(--highlight) inset;
    }
    .after {
      box-shadow: -3px 0 var(--highlight) inset;
    }
  }
</style>
