<!--
@component
Adds a step that shows a What if comparison: a suggested change of the talk's run, or one that the user has just seen.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { RepeatOptions, RunChange, StepComparison } from '../../contract/rest.gen';
  import { compareChange, recentComparisons, withSides } from '../../demos/comparison';
  import { LIMITS, newStep } from '../../demos/draft';
  import type { DraftTalk } from '../../demos/draft_talk.svelte';
  import { slideText } from '../../demos/slide';
  import { textOf } from '../../demos/talk';
  import { useApp } from '../../page/app.svelte';
  import { compareText, fetchRepeatOptions } from '../../page/repeat';
  import { errorText } from '../../wire/request_error';
  import ContextMenu from '../../widgets/ContextMenu.svelte';

  let { draft }: { draft: DraftTalk } = $props();
  const app = useApp();
  let menu = $state.raw<{ anchor: HTMLElement; suggestions: RepeatOptions['suggestions'] }>();
  let progress = $state('');
  let isMounted = true;
  onMount(() => () => (isMounted = false));

  const showError = (error: unknown): undefined => void app.toasts.error(errorText(error));

  async function open(anchor: HTMLElement): Promise<void> {
    const options = await fetchRepeatOptions(draft.run).catch(showError);
    menu = { anchor, suggestions: options?.suggestions ?? [] };
    if (items.length > 0) return;
    menu = undefined;
    if (options) app.toasts.info(slideText('no-comparison'));
  }

  /** The comparison covers the whole story, so it comes last. */
  function add(comparison: StepComparison, caption: string): void {
    const { at_us, emphasis } = draft.talk.steps.at(-1)!;
    draft.add({ ...newStep(at_us, caption.slice(0, LIMITS.caption)), emphasis, play_us: 0, comparison });
    void app.seek(() => app.timeline.seekUs(at_us));
  }

  async function compare(change: RunChange, caption: string): Promise<void> {
    progress = compareText('repeating');
    const comparison = await compareChange(
      draft.run,
      change,
      ({ done, seeds }) => (progress = compareText('progress', { done, total: seeds })),
      () => isMounted,
    ).catch(showError);
    progress = '';
    if (comparison) add(comparison, caption);
  }

  const items = $derived([
    ...(menu?.suggestions ?? []).map(({ text, change }) => {
      const label = compareText('question', { text });
      return { label, run: () => void compare(change, label) };
    }),
    ...recentComparisons().map((one, index) => {
      const caption = compareText('sides', { one: textOf(one.names[0]!), other: textOf(one.names[1]!) });
      return {
        label: compareText('recent', { caption, number: index + 1 }),
        run: async () => add(await withSides(one), caption),
      };
    }),
  ]);
</script>

<button
  class="button"
  aria-haspopup="menu"
  disabled={progress !== '' || draft.talk.steps.length >= LIMITS.steps}
  onclick={({ currentTarget }) => open(currentTarget)}
>
  {progress || compareText('add-step')}
</button>
{#if menu}
  <ContextMenu
    title={compareText('add-about')}
    anchor={menu.anchor}
    {items}
    onclose={() => (menu = undefined)}
  />
{/if}
