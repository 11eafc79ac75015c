<!--
@component
Adds a slide after the selected one: its moment again, text, a chart, the Messages diagram, a live experiment, or a What if
comparison, which is a tested or suggested change or one that the user has just seen.
-->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import type { RepeatOptions, RunChange, StepComparison, TalkStep } from '../contract/rest.gen';
  import { asTested, compareChange, recentComparisons, withSides } from '../talks/comparison';
  import { chartChoices } from '../talks/charts';
  import { LIMITS, newStep, remedyCaption } from '../talks/draft';
  import type { DraftTalk } from '../talks/draft_talk.svelte';
  import { partsOf, slideText } from '../talks/slide';
  import { textOf } from '../talks/talk';
  import { seconds } from '../geometry/time_text';
  import { useApp } from '../page/app.svelte';
  import { compareText, fetchRepeatOptions } from '../page/repeat';
  import { errorText } from '../wire/request_error';
  import ContextMenu, { type MenuItem } from '../widgets/ContextMenu.svelte';
  import Icon from '../widgets/Icon.svelte';

  /** `onadd` is called once a slide without text is on screen. */
  let { draft, onadd }: { draft: DraftTalk; onadd: () => void } = $props();
  const app = useApp();
  let button = $state<HTMLElement>();
  let menu = $state<'kinds' | 'charts' | 'comparisons'>();
  let suggestions = $state.raw<RepeatOptions['suggestions']>([]);
  let tested = $state.raw<RepeatOptions['tested']>([]);
  let progress = $state('');
  let isMounted = true;
  onMount(() => () => (isMounted = false));

  const showError = (error: unknown): undefined => void app.toasts.error(errorText(error));

  async function offerComparisons(): Promise<void> {
    progress = slideText('finding-changes');
    const options = await fetchRepeatOptions(draft.run).catch(showError);
    [progress, tested] = ['', options?.tested ?? []];
    const known = new Set(tested.map(({ change }) => JSON.stringify(change)));
    suggestions = options?.suggestions.filter(({ change }) => !known.has(JSON.stringify(change))) ?? [];
    if (comparisons.length > 0) menu = 'comparisons';
    else if (options) app.toasts.error(slideText('no-comparison'));
  }

  function add(fields: Partial<TalkStep>): void {
    const { at_us, emphasis } = draft.step;
    draft.add({ ...newStep(at_us), emphasis, format: 'markdown', ...fields });
    if (!fields.caption) void tick().then(onadd);
  }

  function addComparison(comparison: StepComparison, caption: string): void {
    add({ caption: caption.slice(0, LIMITS.caption), play_us: 0, comparison });
  }

  async function compare(run: string, change: RunChange, caption: string): Promise<void> {
    progress = compareText('repeating');
    const comparison = await compareChange(
      run,
      change,
      ({ done, seeds }) => (progress = compareText('progress', { done, total: seeds })),
      () => isMounted,
    ).catch(showError);
    progress = '';
    if (comparison) addComparison(comparison, caption);
  }

  const comparisons = $derived([
    ...tested.map((one) => ({
      label: `${one.title} · ${one.label}`,
      run: () => void compare(one.run, asTested(one), remedyCaption(one)),
    })),
    ...suggestions.map(({ text, change }) => {
      const label = compareText('question', { text });
      return { label, run: () => void compare(draft.run, change, label) };
    }),
    ...recentComparisons()
      .filter(({ source }) => source !== tested[0]?.run)
      .map((one, index) => {
        const caption = compareText('sides', { one: textOf(one.names[0]!), other: textOf(one.names[1]!) });
        return {
          label: compareText('recent', { caption, number: index + 1 }),
          run: async () => addComparison(await withSides(one), caption),
        };
      }),
  ]);
  /** The stage of a live slide is small, so it begins with one part. */
  function runKinds(): MenuItem[] {
    const parts = partsOf(draft.step, app.state).slice(0, 1);
    return [
      { label: slideText('new-chart'), run: () => void tick().then(() => (menu = 'charts')) },
      { label: slideText('new-diagram'), run: () => add({ diagram: { span_us: 0 }, play_us: 0 }) },
      { label: slideText('new-live'), run: () => add({ actions: [], subject: { parts }, play_us: 0 }) },
    ];
  }

  const chartItems = (): MenuItem[] =>
    chartChoices(app.state).map(({ label, name, scope }) => ({
      label,
      run: () => add({ chart: { name, scope, span_us: 0 }, play_us: 0 }),
    }));

  const kinds = $derived([
    { label: slideText('new-moment', { at: seconds(draft.step.at_us, 1) }), run: () => add({}) },
    { label: slideText('new-text'), run: () => add({ text_only: true, play_us: 0 }) },
    ...(app.offers.slides ? runKinds() : []),
    ...(progress ? [] : [{ label: slideText('new-comparison'), run: offerComparisons }]),
  ]);
</script>

<button
  class="button opens"
  aria-haspopup="menu"
  aria-expanded={menu !== undefined}
  disabled={!draft.hasRoomFor(1)}
  bind:this={button}
  onclick={() => (menu = menu ? undefined : 'kinds')}
>
  {#if !progress}<Icon name="plus" size={14} />{/if}<span>{progress || slideText('add')}</span>
</button>
{#if menu === 'charts'}
  <ContextMenu
    title={slideText('chart-title')}
    anchor={button}
    items={chartItems()}
    onclose={() => (menu = undefined)}
  />
{:else if menu}
  <ContextMenu
    title={menu === 'kinds' ? slideText('add-title') : compareText('add-about')}
    anchor={button}
    items={menu === 'kinds' ? kinds : comparisons}
    onclose={() => (menu = undefined)}
  />
{/if}

<style>
  span {
    flex: 1;
    overflow: hidden;
    text-align: left;
    text-overflow: ellipsis;
  }
</style>
