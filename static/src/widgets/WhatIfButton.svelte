<!--
@component
Opens the tested changes for a run, or for one of its episodes.
-->
<script lang="ts">
  import { useApp } from '../page/app.svelte';
  import { isEmbed } from '../page/preview';
  import { compareText, openRemedies } from '../page/repeat';
  import Icon from './Icon.svelte';

  interface Props {
    /** Without one, it is about the run on the stage. */
    run?: string;
    episode?: number;
    small?: boolean;
    label?: string;
  }

  let { run, episode, small = false, label }: Props = $props();
  const app = useApp();
  const suitsStage = $derived(
    app.offers.branches && (!app.lesson || app.onDetour) && !app.allowedCommands && !isEmbed(),
  );

  async function open(): Promise<void> {
    if (run === undefined && app.session.preview !== null && !(await app.session.preview.hold())) return;
    const cursorUs = run || app.live ? undefined : Math.round(app.nowUs);
    openRemedies({ run: run ?? app.timeline.meta!.run, episode }, cursorUs);
  }
</script>

{#if app.canCreate && (run !== undefined || suitsStage)}
  <button class={['button', { small }]} onclick={open}>
    {#if !small}<Icon name="branch" />{/if}{label ?? compareText('button')}
  </button>
{/if}
