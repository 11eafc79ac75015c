<!--
@component
The settings and actions of the editor's selected slide.
-->
<script lang="ts">
  import type { StepSubject } from '../contract/rest.gen';
  import { actionLabel } from '../talks/actions';
  import { needsRenderer } from '../talks/caption.svelte';
  import { LIMITS } from '../talks/draft';
  import type { DraftTalk } from '../talks/draft_talk.svelte';
  import { editor } from '../talks/editor.svelte';
  import { actionsOf } from '../talks/player/live.svelte';
  import { hasRange, hasStage, partsOf, slideText, subjectsOf, subjectText } from '../talks/slide';
  import { startOf, textOf } from '../talks/talk';
  import { listText, ui } from '../i18n';
  import { nodesOf } from '../model/state';
  import { useApp } from '../page/app.svelte';
  import { FOCUSES } from '../page/focus.svelte';
  import type { MenuItem } from '../widgets/ContextMenu.svelte';
  import ImageTools from './ImageTools.svelte';
  import MenuButton from './MenuButton.svelte';
  import RangeTools from './RangeTools.svelte';
  import type { SlideActions } from './slide_actions.svelte';

  let { draft, actions }: { draft: DraftTalk; actions: SlideActions } = $props();
  const PLAYED_US = [0, 2_000_000, 5_000_000, 15_000_000, null];
  const ROLES = ['storage', 'compute', 'client'] as const;

  const app = useApp();
  const { step } = $derived(draft);
  const subject = $derived(subjectText(step.subject ?? {}));
  const shown = $derived(subject || subjectText({ parts: partsOf(step, app.state) }));
  const chapter = $derived(textOf(step.chapter ?? ''));
  /** Whether the slide's place lets the player show anything before its moment. */
  const hasLeadIn = $derived.by(() => {
    const steps = draft.talk.steps.with(draft.at, { ...step, play_us: 1 });
    return startOf({ ...draft.talk, steps }, draft.at) < step.at_us;
  });

  function subjectItem([name, one]: [string, StepSubject]): MenuItem {
    const [label, chosen] = [name[0]!.toUpperCase() + name.slice(1), name === subject];
    return { label, chosen, secondary: !one.parts && !chosen, run: () => draft.changeStep({ subject: one }) };
  }

  function showItems(): MenuItem[] {
    const subjects = [...subjectsOf(app.state), ...(subject ? [step.subject!] : [])];
    return [
      ...FOCUSES.map((emphasis) => ({
        label: slideText('emphasis', { name: emphasis }),
        chosen: !subject && emphasis === step.emphasis,
        run: () => draft.changeStep({ emphasis, ...(step.subject && { subject: {} }) }),
      })),
      ...[...new Map(subjects.map((one) => [subjectText(one), one]))].map(subjectItem),
    ];
  }

  const highlightItems = (): MenuItem[] =>
    [...new Set([...ROLES.flatMap((role) => nodesOf(app.state, role)), ...step.highlight])].map((node) => ({
      label: node,
      chosen: step.highlight.includes(node),
      keepsOpen: true,
      run: () => draft.toggleHighlight(node),
    }));

  const playedText = (us: number | null): string =>
    us === null
      ? slideText('play-all')
      : us === 0
        ? slideText('play-none')
        : slideText('play-last', { seconds: Math.round(us / 1_000) / 1_000 });

  const playItems = (): MenuItem[] =>
    [...new Set([...PLAYED_US, step.play_us])].map((play_us) => ({
      label: playedText(play_us),
      chosen: play_us === step.play_us,
      run: () => draft.changeStep({ play_us }),
    }));

  const removeItems = (): MenuItem[] =>
    actionsOf(step).map((action, index, all) => ({
      label: `${index + 1}. ${actionLabel(action)}`,
      run: () => draft.changeStep({ actions: all.toSpliced(index, 1) }),
    }));
</script>

<div class="tools">
  {#if hasRange(step)}<RangeTools {draft} />{/if}
  {#if hasStage(step)}
    <MenuButton label={slideText('show', { shown })} title={slideText('show-title')} items={showItems} />
    <MenuButton
      label={step.highlight.length > 0
        ? slideText('highlighted', { nodes: listText(step.highlight) })
        : slideText('highlight')}
      title={slideText('highlight-title')}
      items={highlightItems}
    />
  {/if}
  {#if step.actions}
    <button class="button primary" disabled={editor.busy} onclick={() => editor.rehearse(app, draft)}>
      {slideText('prepare')}
    </button>
    <MenuButton
      label={slideText('remove-action')}
      title={slideText('actions')}
      items={removeItems}
      disabled={step.actions.length === 0}
    />
  {:else if hasStage(step)}
    <MenuButton
      label={playedText(hasLeadIn ? step.play_us : 0)}
      title={slideText('play-title')}
      items={playItems}
      disabled={!hasLeadIn}
    />
  {/if}
  <MenuButton
    label={chapter ? slideText('chapter-named', { chapter }) : slideText('chapter')}
    title={slideText('chapter-title')}
  >
    {#snippet content(close)}
      <form onsubmit={(event) => (event.preventDefault(), close())}>
        <input
          class="field"
          dir="auto"
          aria-label={slideText('chapter-name')}
          placeholder={slideText('chapter-name')}
          maxlength={LIMITS.heading}
          bind:value={() => chapter, (text) => draft.type('chapter', text)}
          data-autofocus
        />
        <button class="button">{ui('demo-done')}</button>
      </form>
    {/snippet}
  </MenuButton>
  <ImageTools {draft} />
  {#if !step.format && needsRenderer({ ...step, format: 'markdown' })}
    <button class="button" onclick={() => draft.changeStep({ format: 'markdown' })}>
      {slideText('use-markdown')}
    </button>
  {/if}
  <div class="actions">
    <MenuButton
      label={slideText('move')}
      title={slideText('move-title')}
      items={() => actions.moveItems()}
      disabled={!actions.canRemove}
      quiet
    />
    <button class="button quiet" disabled={!actions.canDuplicate} onclick={() => actions.duplicate()}>
      {slideText('duplicate')}
    </button>
    <button class="button quiet" disabled={!actions.canRemove} onclick={() => actions.remove()}>
      {draft.selected.length > 1
        ? slideText('delete-several', { count: draft.selected.length })
        : slideText('delete')}
    </button>
  </div>
</div>

<style>
  .tools,
  .actions,
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-2);
  }
  .actions {
    margin-left: auto;
  }
</style>
