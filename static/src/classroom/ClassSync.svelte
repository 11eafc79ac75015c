<!--
@component
Connects the dashboard to the class: it follows the projector, sends a student's progress and answers, and shows the class's bar.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { host } from '../audience/host.svelte';
  import type { ClassStatus } from '../contract/rest.gen';
  import { formatMessage } from '../i18n';
  import { course } from '../lessons/course.svelte';
  import { useApp } from '../page/app.svelte';
  import { postJson } from '../wire/rest';
  import { retryWithBackoff } from '../wire/retry';
  import { pageStudent } from '../wire/session';
  import Bar from './Bar.svelte';
  import { follower } from './follower.svelte';
  import { fetchClass, show } from './projector';
  import StudentBar from './StudentBar.svelte';

  const app = useApp();
  const lesson = $derived(course.talk ? undefined : course.lesson?.id);
  const classIsElsewhere = $derived(app.loaded && app.access?.whose === 'lecturer' && host.isElsewhere(app));

  function follows(before: string, expelled = false): boolean {
    if (app.operator) return app.meta?.run === before || app.view === 'present';
    // A student who works alone stays, unless the run on their screen has become private.
    if (app.isStudent) return !follower.active && expelled;
    return course.lesson === null || expelled;
  }

  $effect(() => {
    const { projector } = app;
    if (projector !== null)
      untrack(() => follows(projector.before, projector.expelled) && void show(app, projector.after));
  });

  // A read-only viewer who was disconnected has missed any change of the projector.
  let last: { run: string | undefined; projected: string } | undefined;
  $effect(() => {
    const [run, projected] = [app.meta?.run, app.access?.projected];
    if (projected === undefined) return;
    const missed =
      last !== undefined &&
      last.run === run &&
      last.projected !== projected &&
      projected !== '' &&
      untrack(() => app.projector?.projected !== projected);
    last = { run, projected };
    if (missed) untrack(() => !app.operator && follows('') && void show(app, projected));
  });

  function report(request: () => Promise<ClassStatus>): void {
    retryWithBackoff(request).then(
      (status) => (course.completed = status.finished_lessons),
      (error: unknown) => app.toasts.failed(error),
    );
  }

  $effect(() => {
    if (!app.isStudent || course.moving) return;
    const reached = lesson === undefined ? undefined : { lesson, step: course.at + 1 };
    report(() => (reached === undefined ? fetchClass() : postJson('/class/progress', reached)));
  });

  const sent: Record<string, true> = {};
  $effect(() => {
    if (!app.isStudent || lesson === undefined || course.opening !== null) return;
    for (const [at, answer] of Object.entries(course.answers)) {
      const options = course.lesson?.steps[Number(at)]?.question?.answers ?? [];
      if (sent[`${lesson}/${at}`] || answer >= options.length) continue;
      sent[`${lesson}/${at}`] = true;
      const body = { lesson, step: Number(at) + 1, answer };
      report(() => postJson('/class/answers', body));
    }
  });
</script>

{#if pageStudent() !== ''}<StudentBar />
{:else if classIsElsewhere}
  <Bar>
    <p>{formatMessage('audience', 'elsewhere')}</p>
    <button class="button" onclick={() => host.openSession(app)}>
      {formatMessage('audience', 'bring-here')}
    </button>
  </Bar>
{/if}
