<!--
@component
Announces a presenter's demo step to the viewers of the run, and follows another presenter's. It also reopens the editor after a reload,
and starts the demo of a file that has been opened.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { canMakeDemo, editor } from '../editor.svelte';
  import { followPresenter } from '../../page/follow_presenter';
  import { playlist } from '../playlist.svelte';
  import { changeText, demoIdOf, findTalk, runOfDemo } from '../talk';
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { importer } from '../../page/imports.svelte';
  import { presentStage } from '../../page/present';
  import { can } from '../../wire/backend';
  import type { DemoPlace, Moved } from '../../wire/socket';
  import { course, localize } from './course.svelte';

  const app = useApp();
  const inDemo = $derived(course.talk !== undefined);
  const run = $derived(app.loaded ? app.meta?.run : undefined);
  const mayEdit = $derived(canMakeDemo(app) && app.view === 'dash');
  /** The step that this tab has followed to. Once it shows another, its user has taken over. */
  let followed: DemoPlace | undefined;
  let announced: { run: string; inDemo: boolean } | undefined;
  /** The toast that tells the speaker of changed slides. */
  let notice: number | undefined;
  let moves = Promise.resolve();

  const isFollowing = () =>
    followed !== undefined && followed.id === course.lesson?.id && followed.step === course.at + 1;

  $effect(() => {
    if (inDemo && can('course')) untrack(() => void playlist.load().catch(() => undefined));
  });

  $effect(() => {
    if (mayEdit) untrack(() => editor.restore(app));
  });

  $effect(() => {
    if (run === undefined || run !== importer.wholeRun || app.navigating) return;
    importer.wholeRun = undefined;
    untrack(() => void startTalk(run).catch((error: unknown) => app.toasts.failed(error)));
  });

  async function startTalk(opened: string): Promise<void> {
    const { talk, recording = opened } = await findTalk(opened);
    if (talk === null || run !== opened) return;
    await course.restore(app, { id: demoIdOf(recording), stepIndex: 0 });
    if (course.talk) presentStage(app);
    // The readers of an embed are the audience.
    if (!app.offers.controls || !(talk.outdated || talk.steps.some(changeText))) return;
    // A slide shows only this tone, and the notice must be gone before the talk begins.
    const text = ui(talk.outdated ? 'demo-outdated' : 'talk-replayed');
    notice = app.toasts.add({ text, tone: 'refused', autoDismiss: true });
  }

  function dismissNotice(): void {
    if (notice !== undefined) app.toasts.dismiss(notice);
  }

  $effect(() => {
    if (course.at > 0) untrack(dismissNotice);
  });

  /** The server's error names only a run ID. What has been loaded stays on screen. */
  async function explainFailure(recording: string): Promise<void> {
    if ((await findTalk(recording)).talk !== null || course.lesson?.run !== recording) return;
    if (app.failure === app.session.error) app.session.error = ui('talk-gone');
    else app.showFailure(ui('talk-gone'));
  }

  $effect(() => {
    const recording = runOfDemo(course.lesson?.id);
    if (recording && app.failure !== null && app.failure !== ui('talk-gone'))
      explainFailure(recording).catch(() => undefined);
  });

  $effect(() => {
    const { lesson, at, moving } = course;
    if (run === undefined || app.connection !== 'connected') return;
    const presents = app.canInvite && app.view === 'present' && !isFollowing();
    const demo = lesson?.talk
      ? { id: lesson.id, step: at + 1, moving, detour: run !== lesson.run }
      : undefined;
    if (presents && (demo || announced?.inDemo))
      for (const from of new Set([announced?.run ?? run, run]))
        app.link.socket?.move(from, run, localize(lesson?.title ?? {}), demo);
    announced = { run, inDemo: presents && demo !== undefined };
  });

  async function show(to: string, demo: DemoPlace): Promise<void> {
    const isNext =
      course.lesson?.id === demo.id && course.at + 2 === demo.step && course.phase(app) === 'step';
    followed = demo;
    if (demo.moving && isNext) course.next(app);
    else
      await course.restore(app, {
        id: demo.id,
        stepIndex: demo.step - 1,
        branch: demo.detour ? to : undefined,
      });
  }

  /** Someone who rehearses the same demo, edits it or looks at the past is not taken along. */
  async function follow(moved: Moved): Promise<void> {
    const { to, title, late, demo } = moved;
    if ((inDemo && app.driver && !isFollowing()) || (app.leadsClass && !moved.reset)) return;
    if (!demo)
      return inDemo
        ? void (await app.navigate({ run: to, at: 'live', lesson: null }))
        : followPresenter(app, moved);
    if (inDemo || (app.live && !editor.draftOn(app) && !(app.driver && (late || to === run))))
      return show(to, demo);
    if (late || to !== run)
      app.toasts.add({
        text: ui('moved-elsewhere', { title }),
        tone: 'done',
        undo: () => show(to, demo),
        undoText: ui('moved-there'),
      });
  }

  $effect(() => {
    const { moved } = app.session;
    // A student chooses whether to follow the lecturer.
    if (moved !== null && run !== undefined && !app.isStudent) {
      app.session.moved = null;
      moves = moves.then(() => follow(moved));
    }
  });
</script>

<svelte:document onfullscreenchange={dismissNotice} />
