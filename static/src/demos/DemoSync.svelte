<!--
@component
Keeps the demo state current in every view, registers the presenter's keys, and follows a presenter to a new run.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { useApp } from '../page/app.svelte';
  import { keys } from '../page/keys.svelte';
  import { followPresenter } from './follow';
  import { demoKeys } from './keys';
  import { canPresent, demoPlayer } from './player.svelte';

  const app = useApp();

  onMount(() => {
    void demoPlayer.load();
    return keys.add(demoKeys(app));
  });

  $effect(() => {
    demoPlayer.currentCaption = app.session.caption;
    // Only presenters see that a demo has failed.
    const status = app.session.demo?.state === 'failed' && !canPresent(app) ? null : app.session.demo;
    untrack(() => demoPlayer.setStatus(app, status));
  });

  $effect(() => {
    const { moved } = app.session;
    // A student chooses whether to follow the lecturer.
    if (moved !== null && !app.isStudent) untrack(() => followPresenter(app, moved, demoPlayer.running));
  });
</script>
