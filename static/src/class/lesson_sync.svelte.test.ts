/** A student's page shows the answers that the server holds, and no more of a lesson than its poll allows. */
import { flushSync } from 'svelte';
import { expect, it, onTestFinished, vi } from 'vitest';
import { wonChallenges, addWin } from '../challenges/wins';
import type { LessonModel } from '../contract/rest.gen';
import { formatMessage, ui } from '../i18n';
import { countAnswer, scoreOf } from '../learn/practice';
import { counterexamples } from '../page/counterexamples';
import { course } from '../talks/player/course.svelte';
import LessonText from '../talks/player/LessonText.svelte';
import { addCompleted, addProgress, loadCompleted, loadProgress } from '../talks/player/progress';
import { attributes, openPage, settle, shown } from '../page/component.testing';
import Playback from '../stage/timeline/Playback.svelte';
import type { AudienceQuestion } from '../wire/audience';
import { getJson } from '../wire/rest';
import { Member } from './audience/member.svelte';
import { syncPoll, syncProgress } from './lesson_sync.svelte';
import StudentBar from './StudentBar.svelte';

function signIn(student: string): void {
  document.body.dataset.student = student;
  onTestFinished(() => void delete document.body.dataset.student);
}

/** Open the lesson "one", whose question is at step 2, as a student. `held` has the server's answers. */
async function openAsStudent(stepIndex: number, held: Record<number, number> = {}) {
  signIn('ana');
  const status = () => ({ finished_lessons: [], answers: { ...held } });
  const page = await openPage({
    'GET /class': status,
    'POST /class/progress': status,
    'POST /class/answers': status,
  });
  const session = $state({ asked: null as AudienceQuestion | null });
  const stop = $effect.root(() => {
    syncProgress(page.app, () => session.asked);
    syncPoll(page.app, () => session.asked);
  });
  onTestFinished(stop);
  async function settled(): Promise<void> {
    flushSync();
    await settle();
    await page.server.frame();
    await settle();
  }
  await course.start(page.app, 'one', stepIndex);
  const whole = await getJson<LessonModel>('/lessons/one');
  async function poll(state: string): Promise<void> {
    const cut = { ...whole, length: 4, steps: whole.steps.slice(0, 2), poll_step: 2 };
    page.routes['GET /lessons/one'] = state === 'open' ? cut : whole;
    session.asked = { id: 'first', state, lesson: { key: 'one/2' } } as AudienceQuestion;
    await settled();
  }
  await settled();
  return { ...page, whole, poll, settled };
}

it('starts each student of a browser without progress', async () => {
  await openPage();
  const lesson = await getJson<LessonModel>('/lessons/one');
  const progress = () => [loadProgress(lesson), loadCompleted(), wonChallenges(), scoreOf('election')];
  const empty = progress();
  for (const student of ['', 'ben', 'chen']) {
    signIn(student);
    expect(progress()).toEqual(empty);
    addProgress(lesson, { answers: { 1: 0 }, solved: [2] });
    addCompleted('one');
    addWin('first');
    countAnswer('election', '1', true);
  }
});

it('counts only the first answer to a practice question', () => {
  signIn('dana');
  for (const seed of ['1', '2', '1']) countAnswer('election', seed, seed === '1');
  expect(scoreOf('election')).toEqual({ right: 1, asked: 2 });
});

it("shows the server's answer, which cannot be changed", async () => {
  const { app, writes, settled } = await openAsStudent(1, { 2: 0 });
  course.answer(app, 1);
  await settled();
  expect(course.answers).toEqual({ 1: 0 });
  expect(writes.map(([request]) => request)).not.toContain('POST /class/answers');
});

it('sends an answer before it reports the solution as seen, and says if it does not count', async () => {
  const { app, writes, settled, toasts } = await openAsStudent(1);
  course.answer(app, 1);
  await settled();
  expect(writes.slice(-2).map(([, body]) => body)).toEqual([
    { lesson: 'one', step: 2, answer: 1 },
    { lesson: 'one', step: 2, played_on: true },
  ]);
  expect(toasts()).toEqual([formatMessage('audience', 'not-counted')]);
});

it('holds the lesson at its question while the poll is open, and then returns', async () => {
  const held: Record<number, number> = {};
  const { app, poll, show } = await openAsStudent(3, held);
  await show(LessonText);
  await poll('open');
  course.answer(app, 1);
  expect([course.view, course.answers]).toMatchObject([{ step: 2, steps: 4, moving: false }, {}]);
  expect(shown()).toContain(formatMessage('audience', 'lesson-held'));
  expect(shown('button')).toBe('');
  held[2] = 0;
  await poll('going');
  expect([course.view?.step, course.answers]).toEqual([4, { 1: 0 }]);
});

it.each([
  ['open', 'actions-disabled-during-poll'],
  ['closed', 'actions-disabled-not-yours'],
])('says why a student cannot play the run of a poll that is %s', async (state, reason) => {
  const { app, show } = await openPage({ 'GET /class': { finished_lessons: [], answers: {} } });
  const asked = { id: 'first', question: 'decided', state, options: [], fields: {} };
  const member = Object.assign(new Member(''), { snapshot: { screen: { run: 'home' }, asked } });
  vi.spyOn(Member, 'ofClass').mockReturnValue(member);
  Object.assign(app, { driver: false, isStudent: true });
  await show(StudentBar);
  await show(Playback);
  expect(attributes('button[title]', 'title')).toContain(ui(reason));
});

it('does not report a planted bug as a lesson', async () => {
  const { app, whole, writes, settled } = await openAsStudent(0);
  counterexamples.load = vi.fn(async (id: string) => ({ ...whole, id }));
  writes.length = 0;
  await course.start(app, 'bug:first', 1);
  await settled();
  expect([course.lesson?.id, writes]).toEqual(['bug:first', []]);
});
