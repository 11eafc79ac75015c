<!--
@component
Steps forwards and backwards through a counterexample, with captions. The cursor moves to each step's entry.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { keys } from '../../page/keys.svelte';
  import { instantText, ui } from '../../i18n';
  import { story } from './story.svelte';

  const app = useApp();
  const current = $derived(story.current);
  const last = $derived(story.steps.length - 1);
  onMount(() =>
    keys.add([
      {
        key: 'Shift+ArrowRight',
        shown: 'Shift →',
        label: 'key-counterexample-next',
        group: 'time',
        run: () => void story.goToStep(app, story.index + 1),
      },
      {
        key: 'Shift+ArrowLeft',
        shown: 'Shift ←',
        label: 'key-counterexample-back',
        group: 'time',
        run: () => void story.goToStep(app, story.index - 1),
      },
    ]),
  );
</script>

{#if current !== undefined}
  <div class="story {current.kind}" role="group" aria-label={ui('counterexample-of', { title: story.title })}>
    <div class="turn">
      <button
        class="ib"
        aria-label={ui('counterexample-back')}
        title="{ui('counterexample-back')} (Shift ←)"
        disabled={story.index === 0}
        onclick={() => story.goToStep(app, story.index - 1)}
      >
        <Icon name="back" />
      </button>
      <button
        class="ib"
        aria-label={ui('counterexample-next')}
        title="{ui('counterexample-next')} (Shift →)"
        disabled={story.index === last}
        onclick={() => story.goToStep(app, story.index + 1)}
      >
        <Icon name="forward" />
      </button>
    </div>
    <span class="at">{story.index + 1}/{last + 1}</span>
    <p aria-live="polite"><time>{instantText(current.atUs)}</time> {current.text}</p>
    <button
      class="ib"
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
    gap: 8px;
    padding: 4px 8px 4px 12px;
    border-top: 2px solid var(--ink-2);
    background: var(--surface-2);
  }
  .turn {
    display: flex;
    flex: none;
  }
  .at {
    font: 600 var(--t-12) var(--font-data);
    color: var(--ink-3);
    flex: none;
    min-width: 36px;
  }
  p {
    flex: 1;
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
