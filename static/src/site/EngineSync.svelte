<!--
@component
On the live site: remembers the run on screen, prepares the open lesson for its exercises, and says when runs are not being saved.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { attempt } from '../challenges/attempt.svelte';
  import { formatMessage } from '../i18n';
  import { course } from '../talks/player/course.svelte';
  import { useApp } from '../page/app.svelte';
  import { isGuided } from '../page/own_cluster.svelte';
  import { findRecording } from '../wire/catalog';
  import { saveRun } from '../wire/saved_runs';
  import { engine, twinOf } from '../wire/worker.svelte';

  const app = useApp();
  // `WithoutEngine` shows a failure.
  engine.start().catch(() => undefined);
  const ready = $derived(engine.status?.phase === 'ready');
  const storage = $derived(engine.status?.storage ?? 'saving');
  const isOwn = $derived(app.loaded && app.preview === null && attempt.checkedRun === app.meta?.run);
  const place = $derived(course.lesson === null && attempt.challenge === null ? 'explore' : 'learn');

  $effect(() => {
    if (!isOwn || course.opening !== null || app.requestedRun !== attempt.checkedRun) return;
    if (place === 'explore' && isGuided(app.meta)) return;
    const [{ timeline }, shownIn] = [app, place] as const;
    // A challenge's rules come from the simulator, so its stage must not take commands earlier.
    const withState = attempt.challenge === null;
    const save = (): void => saveRun(shownIn, timeline, withState);
    untrack(save);
    addEventListener('pagehide', save);
    document.addEventListener('visibilitychange', save);
    return () => {
      save();
      removeEventListener('pagehide', save);
      document.removeEventListener('visibilitychange', save);
    };
  });

  const lesson = $derived(course.step?.check || course.talk ? course.lesson?.run : undefined);
  $effect(() => {
    // A failure is reported when the reader acts.
    if (ready && lesson !== undefined && findRecording(lesson)) twinOf(lesson).catch(() => undefined);
  });

  $effect(() => {
    if (storage === 'saving') return;
    const text = formatMessage('site', `storage-${storage}`);
    const id = untrack(() => app.toasts.add({ text, tone: 'refused', autoDismiss: false }));
    return () => app.toasts.dismiss(id);
  });
</script>
