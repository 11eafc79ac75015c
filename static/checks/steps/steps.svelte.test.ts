/** Every step of every built-in lesson and talk agrees with its picture. See README.md. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { logLayout } from '../../src/stage/log/log_layout';
import { usePython } from '../simulator.testing';
import { problemsOf, type Script } from './player.testing';

vi.mock('../../src/stage/log/log_layout', { spy: true });
vi.mock('../../src/stage/replicas/message_scene', { spy: true });
vi.mock('../../src/stage/replicas/requesters', { spy: true });
vi.mock('../../src/stage/replicas/ring_scene', { spy: true });
vi.mock('../../src/stage/compute/task_scene', { spy: true });
// These parts of a lesson's page are not read, and take long to compile and draw.
vi.mock('../../src/class/audience/LessonPoll.svelte', () => ({ default() {} }));
vi.mock('../../src/details/log/Events.svelte', () => ({ default() {} }));
vi.mock('../../src/header/Navigation.svelte', () => ({ default() {} }));
vi.mock('../../src/stage/timeline/TimeBar.svelte', () => ({ default() {} }));
vi.mock('../../src/talks/figure/ChartFigure.svelte', () => ({ default() {} }));
vi.mock('../../src/talks/figure/DiagramFigure.svelte', () => ({ default() {} }));

const TEACHING = join(import.meta.dirname, '../../../app/teaching');
const FILES = ['lessons/course', 'demos']
  .flatMap((folder) => readdirSync(join(TEACHING, folder)).map((name) => `${folder}/${name}`))
  .filter((file) => file.endsWith('.yaml'));
const record = usePython<Script>('recorded_script');

it.each(FILES)('%s agrees with its pictures', async (file) => {
  const problems = await problemsOf(await record({ path: join(TEACHING, file) }));
  expect(problems.length, `\n${problems.join('\n')}\n`).toBe(0);
});

const problemsIn = async (file: string) =>
  problemsOf(await record({ path: join(import.meta.dirname, file) }));

it('finds what is wrong in a lesson', async () => {
  expect(await problemsIn('wrong_lesson.yaml')).toMatchInlineSnapshot(`
    [
      "step 1: [subject] c1 is not drawn (everywhere)",
      "step 1: [subject] slot 99 is not drawn (everywhere)",
      "step 1: [subject] task db is not drawn (everywhere)",
      "step 3: [named] task A is not drawn (everywhere)",
      "step 4: [figure] "a third fail" is not the stage's percentage (everywhere)",
      "step 4: [figure] 1152 ms is not on the stage (everywhere)",
      "step 4: [control] "Explode" does not exist (everywhere)",
      "step 5: [named] s1 is not drawn (en laptop, en phone)",
      "step 5: [control] "Kill s1" exists 2 times (en laptop, en phone)",
      "step 2: [named] none is marked of s2 (zh phone, zh laptop)",
    ]
  `);
});

it('finds what is wrong in a talk and its layout', async () => {
  const { logLayout: original } = await vi.importActual<{ logLayout: typeof logLayout }>(
    '../../src/stage/log/log_layout',
  );
  await vi.mocked(logLayout).withImplementation(
    (...inputs) => ({ ...original(...inputs), scale: 1000 }),
    async () =>
      expect(await problemsIn('wrong_talk.yaml')).toMatchInlineSnapshot(`
      [
        "step 1: [outside] columns (everywhere)",
        "step 2: [subject] s1 is not drawn (everywhere)",
        "step 2: [subject] Service web is not drawn (everywhere)",
        "step 2: [subject] a labelled accept is not drawn (everywhere)",
      ]
    `),
  );
});
