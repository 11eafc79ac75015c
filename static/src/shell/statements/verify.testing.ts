/** Fails a test with the shortest story that makes a false statement. */
import type { SimulatedRun } from '../simulator.testing';
import { failuresOf, type Failure } from './checker.testing';
import { play, shrink, type Story } from './story.testing';

/** Shrinking plays a story many times, so only a file's first failure is shrunk. */
let mayShrink = process.env.STORY_SHRINK !== '0';

const describe = ({ rule, atUs, text }: Failure): string => `[${rule}] at ${atUs / 1e6} s, ${text}`;

async function shortestExample(story: Story, rule: string): Promise<string[]> {
  const failureIn = async (run: SimulatedRun) =>
    (await failuresOf(run)).find((failure) => failure.rule === rule);
  const shortest = await shrink(story, async (smaller) => Boolean(await failureIn(await play(smaller))));
  const run = await play(shortest);
  const failure = (await failureIn(run))!;
  const path = await run.call<string>('stage_actions.save', { cursor_us: failure.atUs });
  return [
    `Shortest story: ${JSON.stringify(shortest)}`,
    describe(failure),
    `To open it on the stage, start a server and run: .venv/bin/python -m synod runs open ${path}`,
  ];
}

export async function expectTrueStatements(
  story: Story,
  run: SimulatedRun,
  reached?: Set<string>,
): Promise<void> {
  const failures = await failuresOf(run, reached);
  if (failures.length === 0) return;
  const example = mayShrink
    ? await shortestExample(story, failures[0]!.rule)
    : [`Story: ${JSON.stringify(story)}`];
  mayShrink = false;
  throw new Error([...failures.map(describe), ...example].join('\n'));
}
