<!--
@component
Follows the projector, and keeps a student's lesson progress on the server.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ClassStatus } from '../contract/rest.gen';
  import { course } from '../lessons/course.svelte';
  import { useApp } from '../page/app.svelte';
  import { postJson } from '../wire/rest';
  import { retryWithBackoff } from '../wire/retry';
  import { fetchClass, show } from './projector';

  const app = useApp();
  const lesson = $derived(course.lesson?.id);

  function follows(before: string): boolean {
    if (app.operator) return app.meta?.run === before || app.view === 'present';
    return !app.driver && course.lesson === null;
  }

  $effect(() => {
    const { projector } = app;
    if (projector !== null) untrack(() => follows(projector.before) && void show(app, projector.after));
  });

  // A viewer who was disconnected, such as a sleeping phone, has missed any change of the projector.
  let last: { run: string | undefined; projected: string } | undefined;
  $effect(() => {
    const [run, projected] = [app.meta?.run, app.access?.projected];
    if (projected === undefined) return;
    const missed = last !== undefined && last.run === run && last.projected !== projected && projected !== '' && untrack(() => app.projector?.projected !== projected);
    last = { run, projected };
    if (missed) untrack(() => !app.operator && follows('') && void show(app, projected));
  });

  $effect(() => {
    if (!app.isStudent || course.moving) return;
    const reached = lesson === undefined ? undefined : { lesson, step: course.at + 1 };
    retryWithBackoff(() => (reached === undefined ? fetchClass() : postJson<ClassStatus>('/class/progress', reached))).then(
      (status) => (course.completed = status.finished_lessons),
      (error: unknown) => app.toasts.failed(error),
    );
  });
</script>
