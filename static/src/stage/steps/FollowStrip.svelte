<!--
@component
The phases of the followed subject, the sentence of its current step, and Next and Back.
-->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { formatMessage, type FieldsOf } from '../../i18n';
  import { outcomeSentence } from '../../model/report/outcomes';
  import { useApp } from '../../page/app.svelte';
  import { viewOptions } from '../../page/view_options.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import StepBar from '../../widgets/StepBar.svelte';
  import { following } from './following.svelte';
  import Refusal from './Refusal.svelte';
  import RuleCard from './RuleCard.svelte';
  import { phasesOf, reasonOf, sentenceOf, titleOf } from './scene';
  import { stopFollowing } from './stop';

  /** Add padding and a border, for layouts that provide none. */
  let { padded = false }: { padded?: boolean } = $props();
  const app = useApp();
  const narrow = new MediaQuery('max-width: 700px');
  const text = (code: string, fields: FieldsOf = {}): string => formatMessage('follow', code, fields);
  const { story, step, stepping, index } = $derived(following);
  const title = $derived(story ? titleOf(app.state, story, step) : '');
  const phases = $derived(story ? phasesOf(story, step) : []);
  const hasNext = $derived((void app.tick, following.canMove(app, 1)));
  const sentence = $derived(story && step ? sentenceOf(app.state, story, step) : '');
  const ending = $derived.by(() => {
    if (story === null || following.stale || hasNext) return '';
    if (index < story.steps.length - 1) return text('end-waiting');
    const outcome = (void app.tick, following.outcome(app));
    return outcome && story.state !== 'cut' ? outcomeSentence(outcome) : text(`end-${story.state}`);
  });

  viewOptions.bind(
    () => ({ follow: following.link }),
    ({ follow = '' }) => (following.link = follow),
  );
  $effect(() => {
    void [app.tick, app.accepted, app.stallReason, app.navigating];
    untrack(() => following.sync(app));
  });

  // Move the focus from the button or menu item that began the stepping.
  let bar = $state<StepBar>();
  let play = $state<HTMLElement>();
  $effect(() => {
    if (bar) void tick().then(() => (hasNext ? bar : play)?.focus());
  });

  // A presenter's clicker sends PageDown and PageUp.
  const shortcuts = Object.entries({ ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 } as const).map(
    ([key, by]) => ({ key, by, label: text(by > 0 ? 'key-next' : 'key-back'), first: true as const }),
  );
</script>

{#if following.active}
  <section
    class={['follow', { padded }]}
    aria-label={text('label')}
    data-follow={stepping ? 'stepping' : 'loading'}
  >
    {#if story === null}
      <p class="title" role="status">
        {#if following.problem}<Refusal error={following.problem} />
        {:else if following.replayed >= 1}{text('looking-ahead')}
        {:else}{text('loading', { done_ppm: Math.floor(following.replayed * 100) * 10_000 })}{/if}
      </p>
    {:else}
      <h2 class="title" {title}>{narrow.current ? title : text('title', { subject: title })}</h2>
      <ol>
        {#each phases as { name, note, done, current, failed, election }, at (at)}
          <li class={{ current, done, failed }} aria-current={current ? 'step' : undefined} title={note}>
            <b><i>{at + 1}</i> {name}{failed ? ' ✗' : done ? ' ✓' : ''}</b>
            {#if election}
              <button onclick={() => following.start(app, { kind: 'election', ...election })}>{note}</button>
            {:else}<span>{note}</span>{/if}
          </li>
        {/each}
      </ol>
    {/if}
    <div class="buttons">
      {#if stepping}
        <StepBar bind:this={bar} steps={following} {shortcuts} />
        <button class="button" bind:this={play} onclick={() => following.play(app, true)}>
          {text('play')}
        </button>
      {/if}
      <button class="button quiet icon" aria-label={text('close')} onclick={() => stopFollowing(app)}>
        <Icon name="cross" size={14} />
      </button>
    </div>
    {#if stepping || story?.steps.length === 0}
      <p class="sentence" aria-live="polite" data-step={step?.code ?? ''} data-step-number={index + 1}>
        {#if step}<b>{sentence}</b> {reasonOf(app.timeline.state, step.rule)}
        {:else if story && !following.stale}{text('not-begun')}{/if}
        <span>{ending}</span>
      </p>
      {#if following.cards.size === 0 && !app.offers.programs}<div class="rule">
          <RuleCard inStrip />
        </div>{/if}
    {/if}
  </section>
{/if}

<style>
  .follow {
    flex: 1 1 100%;
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: 0 0.8em;
    min-width: 0;
    font-size: var(--t-14);
  }
  .padded {
    flex: none;
    padding: 0.3em 1.4em;
    border-top: 1px solid var(--line);
  }
  h2.title {
    max-width: 13em;
    overflow: hidden;
    font-size: 1em;
    font-weight: 600;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  p.title {
    grid-column: span 2;
    color: var(--ink-2);
  }
  ol,
  .buttons {
    display: flex;
    align-items: center;
    gap: 0.4em;
  }
  li {
    flex: 1 1 0;
    display: grid;
    align-content: center;
    min-width: min-content;
    max-width: 13em;
    height: 2.9em;
    padding: 0.1em 0.6em;
    border: 1px solid var(--line);
    border-radius: var(--r-2);
    color: var(--ink-3);
    line-height: 1.25;
    white-space: nowrap;
  }
  li :is(b, i) {
    font-style: normal;
    font-weight: 600;
  }
  li :is(span, button) {
    color: var(--ink-2);
    text-align: left;
  }
  li button {
    text-decoration: underline;
  }
  .done,
  .current {
    color: var(--ink);
  }
  .follow .current {
    border-color: var(--highlight);
    background: var(--highlight-soft);
  }
  .failed b {
    color: var(--bad);
  }
  .sentence,
  .rule {
    grid-column: 1 / -1;
  }
  .sentence {
    align-content: center;
    min-height: 2.15em;
    line-height: 1.075;
    overflow-wrap: anywhere;
  }
  .sentence b {
    font-weight: 600;
  }
  .sentence span {
    color: var(--ink-2);
  }
  /* In lessons and on small screens, the phases get a separate row. */
  .padded ol {
    grid-area: 2 / 1 / auto / -1;
    margin-top: 0.2em;
  }
  .padded .buttons {
    grid-column: 3;
  }
  @media (max-width: 1023px) {
    .follow {
      flex: 1 1 100%;
      grid-template-columns: minmax(0, 1fr) auto;
      row-gap: 0.2em;
      padding-block: 0.3em;
    }
    .padded {
      flex: none;
      padding-inline: 0.7em;
    }
    .follow ol {
      grid-area: 2 / 1 / auto / -1;
      flex-wrap: wrap;
      gap: 0.1em;
    }
    .follow.follow :is(.buttons, p.title) {
      grid-column: auto;
    }
    .follow li {
      flex: 1 1 auto;
      height: auto;
      padding-inline: 0.15em;
      text-align: center;
    }
    li :is(span, button, i) {
      display: none;
    }
    .buttons :global(.button) {
      min-width: 0;
      padding-inline: 0.6em;
    }
    .sentence {
      min-height: 3.6em;
      line-height: 1.2;
    }
  }
</style>
