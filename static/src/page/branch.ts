/** Branches the current run: the new run shares its history up to the cursor. */
import { ui } from '../i18n';
import { branchRun, playRun, RequestError } from '../wire/rest';
import { sideBySideLink } from './address';
import type { AppState } from './app.svelte';
import { dialogs } from './dialogs.svelte';
import { ownCluster } from './own_cluster.svelte';
import { rememberOwnRun } from './own_runs';

/** A lesson's branch plays at the lesson's speed, but at least at this one. */
const LESSON_SPEED_MIN = 0.4;

let inFlight: Promise<boolean> | undefined;

/** Create and open a branch, paused unless `playing` is set. Return whether it opened. Concurrent calls share one branch. */
export function branchHere(
  app: AppState,
  playing = false,
  retry = (): unknown => branchHere(app, playing),
): Promise<boolean> {
  inFlight ??= createBranch(app, playing)
    .catch((error: unknown) => (app.toasts.failed(error, retry), false))
    .finally(() => (inFlight = undefined));
  return inFlight;
}

/** Open a paused branch at the cursor, and wait until it takes commands. Return whether it does. */
export async function continueInBranch(app: AppState): Promise<boolean> {
  const speed = app.onLessonRecording ? Math.max(LESSON_SPEED_MIN, app.lesson!.model.speed) : undefined;
  app.timeline.replay(false);
  if (!(await branchHere(app, false, () => continueInBranch(app)))) return false;
  const { session } = app;
  // The branch is paused at this instant, so a command applies here however long it takes to load.
  if ((await session.rebuilt()) && speed !== undefined) await app.pace({ speed });
  return !session.closed && app.canAct;
}

async function createBranch(app: AppState, playing: boolean): Promise<boolean> {
  const { session, lesson } = app;
  if (session.meta === null) return false;
  if (!app.canCreate) return (app.toasts.info(ui('watching-only')), false);
  const step = lesson?.mode === 'step' ? lesson.model.steps[lesson.step] : undefined;
  // An attempt starts at the exercise, even if the cursor is still on its way there.
  const lastSeq = step?.check && app.targetUs === step.at_us ? step.seq : app.timeline.cursorSeq;
  // A lesson's experiments and solutions are verified from its entries.
  const at = lesson ? { lastSeq } : app.timeline.instant;
  let warnings = 0;
  const outcome = await app.navigate(async () => {
    if (session.preview !== null && !(await session.preview.hold())) return undefined;
    const {
      run,
      replay_warnings = 0,
      identical,
    } = await branchRun(session.meta!.run, at, Boolean(lesson?.model.talk));
    // The banner of an outdated run has already told a student that the past may differ.
    warnings =
      replay_warnings - Number(app.isStudent && session.meta!.outdated === true && identical === false);
    rememberOwnRun(run);
    if (playing) await playRun(run);
    return { run, lesson: lesson ? { ...lesson, mode: 'branch' } : null };
  });
  if (outcome !== 'ready') return false;
  const { run, origin } = app.meta!;
  const parent = session.meta;
  if (parent.outdated) ownCluster.move(parent.run, run);
  const link = { href: sideBySideLink(parent.run, run), text: ui('side-by-side-title') };
  // A lesson's text already says where the reader is.
  if (!lesson)
    app.toasts.add({
      // The server names the parent by its ID.
      text: origin?.replace(parent.run, () => parent.name || parent.run) || run,
      tone: 'done',
      icon: 'branch',
      action: true,
      autoDismiss: false,
      link,
    });
  // A detour is made in front of an audience, so only the notes window mentions its replay.
  if (warnings > 0 && !lesson?.model.talk) dialogs.replayed = [run];
  return true;
}

/** Continue a read-only run in a branch, which keeps its Secret values. Show any other error. */
export async function branchIfReadOnly(app: AppState, error: unknown, retry?: () => unknown): Promise<void> {
  if (error instanceof RequestError && error.code === 'run-read-only') await branchHere(app, true);
  else app.toasts.failed(error, retry);
}
