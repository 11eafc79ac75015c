<!--
@component
The fields of the demo editor's selected step.
-->
<script lang="ts">
  import { LIMITS } from '../../demos/draft';
  import type { DraftTalk } from '../../demos/draft_talk.svelte';
  import { slideText, subjectsOf, subjectText } from '../../demos/slide';
  import { textOf, withText } from '../../demos/talk';
  import { formatMessage, listText, ui } from '../../i18n';
  import { nodesOf } from '../../model/state';
  import { useApp } from '../../page/app.svelte';
  import { FOCUSES } from '../../page/focus.svelte';
  import AddComparison from './AddComparison.svelte';

  const PLAYED_US = [0, 2_000_000, 5_000_000, 15_000_000, null];

  let { draft }: { draft: DraftTalk } = $props();
  const app = useApp();
  const { step } = $derived(draft);
  const nodes = $derived(
    (app.kind('node'),
    (['storage', 'compute', 'client'] as const).flatMap((role) => nodesOf(app.timeline.state, role))),
  );
  const subjects = $derived(
    (void app.tick,
    new Map(
      [{}, step.subject ?? {}, ...subjectsOf(app.timeline.state)].map((one) => [subjectText(one), one]),
    )),
  );
  let caption = $state<HTMLTextAreaElement>();

  export const focus = (): void => caption?.focus();

  function toggleHighlight({ currentTarget: select }: { currentTarget: HTMLSelectElement }): void {
    draft.toggleHighlight(select.value);
    select.value = '';
  }

  const playedText = (us: number | null): string =>
    us === null
      ? ui('demo-play-all')
      : us === 0
        ? ui('demo-play-none')
        : ui('demo-play-last', { seconds: us / 1_000_000 });
</script>

<div class="form">
  <div class="options">
    {#each ['heading', 'chapter'] as const as field (field)}
      <label>
        <span>{slideText(field)}</span>
        <input
          class="field"
          dir="auto"
          maxlength={LIMITS.heading}
          bind:value={
            () => textOf(step[field] ?? ''),
            (text) => draft.changeStep({ [field]: withText(step[field] ?? '', text) })
          }
        />
      </label>
    {/each}
    <label>
      <span>{slideText('subject')}</span>
      <select
        bind:value={
          () => subjectText(step.subject ?? {}), (text) => draft.changeStep({ subject: subjects.get(text)! })
        }
      >
        {#each subjects.keys() as text (text)}<option value={text}>{text}</option>{/each}
      </select>
    </label>
  </div>
  <label class="text">
    <span>
      {ui('demo-caption', { step: draft.at + 1 })}
      <small>{textOf(step.caption).length} / {LIMITS.caption}</small>
    </span>
    <textarea
      class="caption"
      dir="auto"
      maxlength={LIMITS.caption}
      bind:this={caption}
      bind:value={
        () => textOf(step.caption), (text) => draft.changeStep({ caption: withText(step.caption, text) })
      }></textarea>
  </label>
  <label class="text">
    <span>{ui('demo-notes')} <small>{textOf(step.notes).length} / {LIMITS.notes}</small></span>
    <textarea
      dir="auto"
      maxlength={LIMITS.notes}
      placeholder={ui('demo-notes-hint')}
      bind:value={() => textOf(step.notes), (text) => draft.changeStep({ notes: withText(step.notes, text) })}
    ></textarea>
  </label>
  <div class="options">
    <label>
      <span>{ui('demo-highlight')}</span>
      <select onchange={toggleHighlight}>
        <option value="" hidden selected>{listText(step.highlight) || ui('demo-highlight-none')}</option>
        {#each new Set([...nodes, ...step.highlight]) as node (node)}<option value={node}>
            {node}{step.highlight.includes(node) ? ' ✓' : ''}
          </option>{/each}
      </select>
    </label>
    <label>
      <span>{ui('demo-emphasis')}</span>
      <select
        bind:value={
          () => step.emphasis,
          (emphasis) => draft.changeStep({ emphasis, ...(step.subject && { subject: {} }) })
        }
      >
        {#each FOCUSES as one (one)}<option value={one}>
            {formatMessage('work', `focus-${one}`)}
          </option>{/each}
      </select>
    </label>
    <label>
      <span>{ui('demo-play')}</span>
      <select
        disabled={draft.at === 0}
        bind:value={() => (draft.at === 0 ? 0 : step.play_us), (play_us) => draft.changeStep({ play_us })}
      >
        {#each new Set([...PLAYED_US, step.play_us]) as us (us)}<option value={us}>
            {playedText(us)}
          </option>{/each}
      </select>
    </label>
  </div>
  <AddComparison {draft} />
</div>

<style>
  .form {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-2) var(--s-3);
  }
  .form > :global(.button) {
    max-width: 8em;
    white-space: normal;
  }
  .text {
    flex: 4 1 15em;
    display: flex;
    flex-direction: column;
    gap: 2px;
  }
  span {
    display: flex;
    justify-content: space-between;
    color: var(--ink-2);
  }
  small {
    font-size: var(--t-12);
  }
  textarea,
  select {
    padding: 2px var(--s-2);
  }
  textarea {
    flex: 1;
    min-height: 4em;
    font-size: var(--t-14);
    resize: none;
  }
  select {
    min-height: var(--hit);
  }
  .caption {
    font-weight: 600;
  }
  .options {
    flex: 1 1 21em;
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 3px var(--s-2);
  }
  .options label {
    display: contents;
  }
</style>
