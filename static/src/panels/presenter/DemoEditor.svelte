<!--
@component
The demo editor: the selected step's slide, that step's fields, and all steps on the timeline.
-->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { LIMITS, newStep } from '../../demos/draft';
  import { AHEAD_US, editor, lastMomentUs } from '../../demos/editor.svelte';
  import { previousRun } from '../../demos/previous_run';
  import { slideText } from '../../demos/slide';
  import { changeText, demoIdOf, textOf, withText } from '../../demos/talk';
  import { seconds } from '../../geometry/time_text';
  import { listText, ui } from '../../i18n';
  import { speaker } from '../../lessons/speaker.svelte';
  import { useApp } from '../../page/app.svelte';
  import { keys } from '../../page/keys.svelte';
  import { slideKeys, type SlideAction } from '../../page/slide_keys';
  import Slide from './Slide.svelte';
  import StepForm from './StepForm.svelte';
  import StepPins from './StepPins.svelte';
  import { dialogs } from '../../page/dialogs.svelte';

  /** `children` are the page's notices. */
  let { children }: { children?: Snippet } = $props();
  const app = useApp();
  const draft = editor.draftOn(app)!;
  const count = $derived(draft.talk.steps.length);
  const cursorUs = $derived(
    Math.max(draft.startUs, Math.min(Math.round(app.targetUs ?? app.nowUs), lastMomentUs(app))),
  );
  const changed = $derived(
    draft.talk.steps.flatMap((step, index) => (step.changed?.length ? [String(index + 1)] : [])),
  );
  const mayExtend = $derived(
    (void app.beat, !app.isTest && lastMomentUs(app) < draft.talk.steps.at(-1)!.at_us + AHEAD_US),
  );
  let form = $state<StepForm>();

  $effect(() => {
    app.draftStep = draft.step;
    return () => (app.draftStep = undefined);
  });

  /** The other keys move the cursor, from which steps are added. B must not branch the run here. */
  const STEP_KEYS = ['PageDown', 'PageUp', 'ArrowDown', 'ArrowUp', 'Home', 'End', 'b'];
  const move = (action: SlideAction): void =>
    select({ next: draft.at + 1, back: draft.at - 1, first: 0, last: count, blank: draft.at }[action]);
  onMount(() => keys.add(slideKeys(move, (key) => STEP_KEYS.includes(key))));

  function select(index = draft.at): void {
    draft.at = Math.max(0, Math.min(index, count - 1));
    draft.marked = [];
    void app.moveTo({ us: draft.step.at_us });
  }

  function highlightAt({ target, button, clientX: x, clientY: y }: PointerEvent): void {
    const clicked = [...(target as Element).querySelectorAll<HTMLElement>('[data-node]')].find((node) => {
      const { left, right, top, bottom } = node.getBoundingClientRect();
      return left <= x && x <= right && top <= y && y <= bottom;
    });
    if (clicked && button === 0) draft.toggleHighlight(clicked.dataset.node!);
  }

  function add(): void {
    draft.add({ ...newStep(cursorUs), emphasis: draft.step.emphasis });
    form?.focus();
  }

  function remove(): void {
    const { selected, at, talk } = draft;
    draft.removeSelected();
    select();
    app.toasts.add({
      text:
        selected.length > 1
          ? slideText('steps-removed', { count: selected.length })
          : ui('demo-step-removed', { step: at + 1 }),
      tone: 'done',
      action: true,
      undo: async () => (draft.restore(selected, talk.steps), select()),
    });
  }

  async function close(): Promise<void> {
    editor.close();
    app.toasts.clearActions();
    await (app.meta?.run === previousRun ? app.moveTo('live') : speaker.exit(app));
  }

  async function present(): Promise<void> {
    if (!(await draft.save())) return;
    editor.close();
    app.toasts.clearActions();
    await speaker.present(app, demoIdOf(draft.run));
  }

  async function deleteDemo(): Promise<void> {
    if (!(await draft.delete())) return;
    await close();
    const undo = async () =>
      (await draft.save()) ? editor.edit(app, demoIdOf(draft.run)) : app.toasts.error(draft.problem);
    app.toasts.add({ text: ui('demo-deleted'), tone: 'done', action: true, autoDismiss: false, undo });
  }

  async function resolve(keep: 'mine' | 'theirs'): Promise<void> {
    await draft.resolve(keep);
    if (draft.isDeleted) await close();
    else select();
  }
</script>

<svelte:window onbeforeunload={(event) => draft.state !== 'saved' && event.preventDefault()} />

<div class="editor">
  <header>
    <h1>{ui('demo-editor')}</h1>
    <input
      aria-label={ui('demo-title')}
      placeholder={ui('demo-title')}
      dir="auto"
      maxlength={LIMITS.title}
      bind:value={
        () => textOf(draft.talk.title), (text) => draft.change({ title: withText(draft.talk.title, text) })
      }
    />
    <span class="state">
      {ui(draft.state === 'saved' ? 'demo-saved' : draft.state === 'saving' ? 'demo-saving' : 'demo-unsaved')}
    </span>
    <button class="button quiet" onclick={deleteDemo}>{ui('demo-delete')}</button>
    <button class="button" onclick={async () => (await draft.save()) && close()}>
      {ui('demo-done')}
    </button>
    <button class="button" onclick={async () => (await draft.save()) && dialogs.open('share')}>
      {ui('nav-share')}
    </button>
    <button class="button primary" onclick={present}>{ui('present')}</button>
  </header>
  <main>
    <!-- An action here would branch the run, so a click only highlights. -->
    <section class="stage" aria-label={ui('keys-cluster')} onpointerup={highlightAt}>
      <div inert><Slide talk={draft.talk} /></div>
      {@render children?.()}
    </section>
    <div class="fields">
      {#if draft.problem}
        <div class="row problem" role="alert">
          <p>{draft.problem}</p>
          {#if draft.state === 'conflict'}
            <button class="button" onclick={() => resolve('theirs')}>{ui('demo-keep-theirs')}</button>
            <button class="button" onclick={() => resolve('mine')}>{ui('demo-keep-mine')}</button>
          {:else}
            <button class="button" onclick={() => draft.save()}>{ui('retry')}</button>
            <button class="button" onclick={close}>{ui('demo-discard')}</button>
          {/if}
        </div>
      {/if}
      {#if draft.talk.outdated}
        <div class="row problem" role="alert">
          <p>{ui('demo-outdated')}</p>
          <button class="button" onclick={() => draft.change({ outdated: false })}>
            {ui('demo-reviewed')}
          </button>
        </div>
      {/if}
      {#if changed.length > 0}
        <div class="row problem" role="status">
          <p>{ui('talk-changed-steps', { steps: listText(changed) })} {changeText(draft.step)}</p>
          {#if draft.step.changed?.length}<button
              class="button"
              onclick={() => draft.changeStep({ changed: [] })}
            >
              {ui('talk-step-reviewed')}
            </button>{/if}
        </div>
      {/if}
      <StepForm {draft} bind:this={form} />
      <div class="row timeline">
        <StepPins {draft} onselect={select} />
        <div class="buttons">
          <button class="button" disabled={count >= LIMITS.steps} onclick={add}>
            {ui('demo-add-step', { at: seconds(cursorUs, 1) })}
          </button>
          <button
            class="button"
            disabled={cursorUs === draft.step.at_us}
            onclick={() => draft.changeStep({ at_us: cursorUs })}
          >
            {ui('demo-move-step', { step: draft.at + 1 })}
          </button>
          <button
            class="button"
            title={slideText('select-hint')}
            disabled={count === draft.selected.length}
            onclick={remove}
          >
            {draft.selected.length > 1
              ? slideText('remove-steps', { count: draft.selected.length })
              : ui('demo-remove-step', { step: draft.at + 1 })}
          </button>
          <button
            class="button"
            disabled={!mayExtend || editor.busy}
            onclick={() => editor.extend(app, draft)}
          >
            {ui('talk-extend')}
          </button>
        </div>
      </div>
    </div>
  </main>
</div>

<style>
  .editor,
  main,
  .stage,
  .stage > div {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .editor {
    height: 100dvh;
    min-height: 600px;
    background: var(--surface);
    font-size: var(--t-14);
  }
  header,
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-2) var(--s-3);
  }
  header {
    padding: var(--s-2) var(--s-4);
    border-bottom: 1px solid var(--line);
  }
  h1 {
    font-size: var(--t-16);
  }
  input {
    flex: 2 1 14em;
    height: 2.5em;
    font-weight: 600;
  }
  .state {
    flex: 1 0 4.5em;
    color: var(--ink-2);
  }
  .stage {
    position: relative;
  }
  .fields {
    display: flex;
    flex-direction: column;
    gap: var(--s-2);
    padding: var(--s-2) var(--s-4) var(--s-1);
    border-top: 1px solid var(--line);
    font-size: var(--t-13);
  }
  .problem p {
    color: var(--bad);
    font-weight: 600;
  }
  .buttons {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--s-1);
    min-width: 13em;
  }
  @media (max-width: 860px) {
    .editor {
      height: auto;
      min-height: 100dvh;
    }
    header {
      column-gap: var(--s-2);
      font-size: var(--t-13);
    }
    .stage {
      min-height: 460px;
    }
    .fields,
    .timeline {
      order: -1;
    }
    .buttons {
      display: flex;
      flex-wrap: wrap;
    }
  }
</style>
