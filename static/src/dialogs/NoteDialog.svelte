<!--
@component
Edits one note, and lists the run's others. Typed text is kept until it has been saved, also while the dialog is closed.
-->
<script lang="ts">
  import { instantText, ui } from '../i18n';
  import type { RunNotes } from '../page/notes.svelte';
  import Dialog from '../widgets/Dialog.svelte';
  import { errorText, RequestError } from '../wire/request_error';

  interface Props {
    notes: RunNotes;
    /** The moment, or null for the whole run. */
    atUs: number | null;
    onclose: () => void;
  }

  const { notes, atUs: openedUs, onclose }: Props = $props();
  let atUs = $derived(openedUs);
  let field = $state<HTMLElement>();
  let isSaving = $state(false);
  /** `current`: the text that somebody else has stored meanwhile. */
  let problem = $state.raw<{ text: string; current?: string }>();
  const key = $derived(String(atUs));
  const stored = $derived(notes.textAt(atUs));
  const draft = $derived(notes.drafts[key] ?? { text: stored, replaces: stored });
  const others = $derived(notes.all.filter(({ at_us }) => at_us !== atUs));
  const title = $derived(
    atUs === null ? ui('note-title-run') : ui('note-title', { time: instantText(atUs) }),
  );

  $effect(() => notes.follow());

  async function save(text: string): Promise<void> {
    if (isSaving) return;
    isSaving = true;
    try {
      await notes.save(atUs, text, problem?.current ?? draft.replaces);
      delete notes.drafts[key];
      onclose();
    } catch (error) {
      const isConflict = error instanceof RequestError && error.code === 'note-changed';
      problem = { text: errorText(error), current: isConflict ? String(error.fields.text) : undefined };
    }
    isSaving = false;
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    // Only the button replaces somebody else's text.
    if (problem?.current === undefined) void save(draft.text);
  }

  function select(us: number | null): void {
    [atUs, problem] = [us, undefined];
    field?.focus();
  }
</script>

<Dialog {title} {onclose}>
  <form onsubmit={(event) => (event.preventDefault(), save(draft.text))}>
    <textarea
      class="field"
      rows="3"
      aria-label={title}
      readonly={isSaving}
      bind:this={field}
      bind:value={() => draft.text, (text) => (notes.drafts[key] = { text, replaces: draft.replaces })}
      {onkeydown}></textarea>
    {#if problem}
      <div role="alert">
        <p class="problem">{problem.text}</p>
        {#if problem.current !== undefined}
          <p>{problem.current ? ui('note-current', { text: problem.current }) : ui('note-deleted')}</p>
        {/if}
      </div>
    {/if}
    <p class="about">{ui('note-about')}</p>
    <div class="buttons">
      <button class="button primary">{ui(problem?.current ? 'note-replace' : 'note-save')}</button>
      {#if stored}<button type="button" class="button" onclick={() => save('')}>
          {ui('note-delete')}
        </button>{/if}
    </div>
  </form>
  {#if others.length > 0}
    <h3>{ui('note-others')}</h3>
    <ul>
      {#each others as { at_us, text } (at_us)}
        <li>
          <button disabled={isSaving} onclick={() => select(at_us)}>
            <time>{at_us === null ? ui('note-whole-run') : `${instantText(at_us)} s`}</time>
            {text}
          </button>
        </li>
      {/each}
    </ul>
  {/if}
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--s-2);
    padding-top: var(--s-1);
  }
  textarea {
    height: auto;
    padding: var(--s-2);
    font: inherit;
    resize: vertical;
  }
  p,
  li {
    overflow-wrap: anywhere;
  }
  .problem {
    color: var(--bad);
  }
  .about,
  time {
    color: var(--ink-2);
  }
  .buttons {
    display: flex;
    gap: var(--s-2);
  }
  h3 {
    margin-top: var(--s-4);
    font-size: inherit;
  }
  li button {
    width: 100%;
    min-height: var(--hit);
    text-align: left;
  }
  li button:hover {
    background: var(--surface-2);
  }
  time {
    margin-right: var(--s-2);
  }
</style>
