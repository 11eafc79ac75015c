<!--
@component
The editor while its live slide runs on a detour. Each command that the run accepts becomes a prepared action of the slide.
-->
<script lang="ts">
  import { ACTIONS_MAX } from '../contract/constants.gen';
  import { onMount, untrack, type Snippet } from 'svelte';
  import { ui } from '../i18n';
  import { useApp, type Accepted } from '../page/app.svelte';
  import { keys } from '../page/keys.svelte';
  import { whyNotPrepared } from '../talks/actions';
  import { editor } from '../talks/editor.svelte';
  import { actionsOf, liveSlide } from '../talks/player/live.svelte';
  import { slideText } from '../talks/slide';
  import { batch, unbatch } from '../wire/batch';
  import Slide from './Slide.svelte';

  /** `children` are the page's notices. */
  let { children }: { children?: Snippet } = $props();
  const PAGE_KEYS = ['?', 't'];
  const app = useApp();
  const draft = editor.draftOn(app)!;
  let seen = app.accepted;

  onMount(() => keys.restrict(({ key }) => PAGE_KEYS.includes(key)));

  $effect(() => {
    const { accepted } = app;
    if (accepted !== null && accepted !== seen) untrack(() => prepare((seen = accepted)));
  });

  function prepare({ commands }: Accepted): void {
    const actions = actionsOf(draft.step);
    if (!app.playing) void app.pace({ playing: true });
    // It came from one of the slide's own buttons.
    if (actions.some((action) => unbatch(action)[0] === commands[0])) return;
    const command = batch(commands);
    const problem = whyNotPrepared(command, actions.length);
    if (problem) return app.toasts.error(problem);
    app.toasts.clearActions();
    draft.changeStep({ actions: [...actions, $state.snapshot(command)] });
    liveSlide.record(actions.length, 'done');
  }
</script>

<main>
  <header>
    <p>{draft.problem || slideText('prepare-hint', { most: ACTIONS_MAX })}</p>
    <button class="button primary" onclick={() => editor.endRehearsal(app, draft)}>{ui('demo-done')}</button>
  </header>
  <div class="stage card">
    <Slide talk={draft.talk} edited={draft.at} isRehearsed />
    {@render children?.()}
  </div>
</main>

<style>
  main {
    display: flex;
    flex-direction: column;
    gap: var(--s-2);
    height: 100dvh;
    padding: var(--s-2) var(--s-4) var(--s-4);
    font-size: var(--t-14);
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s-3);
  }
  .stage {
    flex: 1;
    position: relative;
    display: flex;
    min-height: 0;
    overflow: hidden;
  }
</style>
