<!--
@component
Steps forwards and backwards through a counterexample, with captions. The cursor moves to each step's entry.
-->
<script lang="ts">
  import Icon from '../../widgets/Icon.svelte';
  import StepBar from '../../widgets/StepBar.svelte';
  import { instantText, ui } from '../../i18n';
  import { story } from './story.svelte';

  const current = $derived(story.current);
  const shortcuts = [
    { key: 'Shift+ArrowRight', shown: 'Shift →', label: 'key-counterexample-next', by: 1 },
    { key: 'Shift+ArrowLeft', shown: 'Shift ←', label: 'key-counterexample-back', by: -1 },
  ] as const;
</script>

{#if current !== undefined}
  <div class="story {current.kind}" role="group" aria-label={ui('counterexample-of', { title: story.title })}>
    <span class="at">{story.index + 1}/{story.steps.length}</span>
    <p aria-live="polite"><time>{instantText(current.atUs)}</time> {current.text}</p>
    <StepBar steps={story} {shortcuts} />
    <button
      class="button quiet icon"
      aria-label={ui('counterexample-close')}
      title={ui('counterexample-close')}
      onclick={() => story.close()}
    >
      <Icon name="cross" size={14} />
    </button>
  </div>
{/if}

<style>
  .story {
    flex: none;
    min-height: 44px;
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    justify-content: end;
    gap: 4px 8px;
    padding: 4px 8px 4px 12px;
    border-top: 2px solid var(--ink-2);
    background: var(--surface-2);
  }
  .at {
    font: 600 var(--t-12) var(--font-data);
    color: var(--ink-3);
    flex: none;
    min-width: 36px;
  }
  p {
    flex: 1 1 16em;
    min-width: 0;
    font-size: var(--t-14);
    line-height: 18px;
    overflow-wrap: anywhere;
    color: var(--ink);
  }
  time {
    font: 500 var(--t-12) var(--font-data);
    color: var(--ink-3);
    margin-right: 6px;
  }
  .event p {
    color: var(--ink-2);
  }
  .verdict {
    border-color: var(--bad);
  }
  .verdict p {
    color: var(--bad);
    font-weight: 600;
  }
</style>
