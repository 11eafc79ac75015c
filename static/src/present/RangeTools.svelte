<!--
@component
The editor's settings of a chart or a Messages diagram: which chart, and the length of the range that ends at the slide's moment.
-->
<script lang="ts">
  import { ui } from '../i18n';
  import { chartOf, idOf, titleOf } from '../details/charts/catalog';
  import { useApp } from '../page/app.svelte';
  import { chartChoices } from '../talks/charts';
  import type { DraftTalk } from '../talks/draft_talk.svelte';
  import { slideText } from '../talks/slide';
  import type { MenuItem } from '../widgets/ContextMenu.svelte';
  import MenuButton from './MenuButton.svelte';

  let { draft }: { draft: DraftTalk } = $props();
  const SPANS_S = { chart: [0, 10, 30, 60, 300], diagram: [0, 0.1, 0.5, 2, 5] };
  /** A diagram needs the events of its range, and a talk keeps two minutes of them before its earliest slide. */
  const SPAN_MAX_S = { chart: 86_400, diagram: 100 };
  const app = useApp();
  const { chart, diagram } = $derived(draft.step);
  const kind = $derived(chart ? 'chart' : 'diagram');
  const spanS = $derived((chart ?? diagram)!.span_us / 1e6);

  const spanText = (seconds: number): string =>
    seconds === 0 ? slideText(`range-${kind}`) : slideText('range-last', { seconds });

  function setSpan(seconds: number): void {
    const span_us = Math.round(seconds * 1e6);
    draft.changeStep(chart ? { chart: { ...chart, span_us } } : { diagram: { span_us } });
  }

  const spanItems = (): MenuItem[] =>
    SPANS_S[kind].map((seconds) => ({
      label: spanText(seconds),
      chosen: seconds === spanS,
      run: () => setSpan(seconds),
    }));

  const chartItems = (): MenuItem[] =>
    chartChoices(app.state).map(({ label, name, scope }) => ({
      label,
      chosen: name === chart!.name && scope === chart!.scope,
      run: () => draft.changeStep({ chart: { ...chart!, name, scope } }),
    }));

  function onsubmit(event: SubmitEvent & { currentTarget: HTMLFormElement }, close: () => void): void {
    event.preventDefault();
    setSpan(event.currentTarget.querySelector('input')!.valueAsNumber);
    close();
  }
</script>

{#if chart}
  <MenuButton
    label={slideText('chart', { name: chartOf(idOf(chart)) ? titleOf(chart) : chart.name })}
    title={slideText('chart-title')}
    items={chartItems}
  />
{/if}
<MenuButton label={spanText(spanS)} title={slideText('range-title')} items={spanItems}>
  {#snippet content(close)}
    <form onsubmit={(event) => onsubmit(event, close)}>
      <input
        class="field"
        type="number"
        min="0.001"
        max={SPAN_MAX_S[kind]}
        step="any"
        required
        aria-label={slideText('range-seconds')}
        placeholder={slideText('range-seconds')}
        value={spanS || undefined}
      />
      <button class="button">{ui('demo-done')}</button>
    </form>
  {/snippet}
</MenuButton>

<style>
  form {
    display: flex;
    gap: var(--s-2);
  }
</style>
