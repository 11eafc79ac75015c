/** What the server says about a finished run: its summary, its default name and the draft of a talk. */
import { reportOf, type Episode } from '../../../model/report';
import { causeText, episodeName, episodeText, episodeTitle } from '../../../model/report/text';
import type { SimulatedRun } from '../../simulator.testing';
import type { Statement } from '../checks/check.testing';
import { DRAFT_WORKLOAD_CHECKS } from '../checks/draft_workloads.testing';
import { DRAFT_CHECKS, DRAFT_RELATIONS, quotesEndedEpisode } from '../checks/drafts.testing';
import type { Loose } from '../checks/log.testing';
import { namesFirstCommand, SUMMARY_CHECKS, SUMMARY_RELATIONS } from '../checks/summary.testing';
import { statementsIn } from '../recorder.testing';
import type { Reading, Topic } from '../topic.testing';
import { NARRATIVE_STORIES } from './narrative_stories.testing';

interface Traced<T> {
  result: T;
  messages: Statement[];
}

/** See tests/support/narratives.py. */
interface Narration {
  summary: Traced<{ headline: string; lines: Loose[]; episodes: Episode[] }>;
  talk: Traced<{ title: string; steps: { at_us: number; caption: string; heading?: string }[] }>;
  name: Traced<string>;
}

const OWN = /^(summary|draft|runname)-/;
/** The search for runs, and what is said only about stored, trimmed or very long runs, or about a single decree. */
const NOT_IN_STORIES = [
  'summary-(words|note|condition|filter|topic)-',
  'summary-(trimmed|headline-trimmed|late-start|stopped|range|omitted|requests-failed|tasks-rerun)$',
  'runname-(branch|attempt|repeat)$',
  'draft-(continues|acceptors|chosen)$',
];

/** Return what the page shows at a time, with which the server's texts must agree. */
async function pageAt({ timeline, verdicts }: SimulatedRun, atUs: number): Promise<Loose> {
  await timeline.seekUs(atUs);
  const { episodes, outages } = reportOf(timeline.state);
  return {
    outages: outages.map((outage) => ({ ...outage })),
    episodes: episodes.map((episode) => ({
      ...episode,
      name: episodeName(episode),
      title: episodeTitle(episode),
      began: causeText({ ...episode, sustained_by: [] }),
    })),
    faults: [...timeline.state.kind('problem').values()].filter(({ kind }) => kind !== 'episode').length,
    violations: verdicts.filter(({ verdict, seq }) => verdict === 'invalid' && seq <= timeline.cursorSeq),
  };
}

/** The server truncates the time of an action to milliseconds, whereas the page rounds it. */
const inWholeMs = (episode: Episode): Episode =>
  JSON.parse(JSON.stringify(episode), (name, value) => (name === 'at_us' ? value - (value % 1000) : value));

function itemOf(place: string, text: string, { messages }: Traced<unknown>, data: Loose): Reading {
  const partitions = messages.filter(
    (message) => message.code === 'draft-partition' && text.includes(message.text),
  );
  const sides = partitions.flatMap(({ fields }) => [fields.one, ...fields.others]);
  // These are so short that other messages contain the same words.
  const isPossible = ({ code, text: part }: Statement): boolean =>
    code === 'draft-side' ? sides.includes(part) : data.line?.kind !== 'outage' || OWN.test(code);
  const found = statementsIn(text, messages.filter(isPossible));
  const quoted = found.filter(({ code }) => !OWN.test(code));
  return { place, text, statements: found.filter(({ code }) => OWN.test(code)), data: { ...data, quoted } };
}

async function readAtEnd(run: SimulatedRun): Promise<(Reading & { atUs: number })[]> {
  const { summary, talk, name } = await run.call<Narration>('narratives.narrate');
  const [{ headUs }, { steps, title }, { headline, lines, episodes }] = [
    run.timeline,
    talk.result,
    summary.result,
  ];
  const pages: Loose[] = [];
  for (const { at_us } of steps) pages.push(await pageAt(run, at_us));
  const page = await pageAt(run, headUs);
  const final = { episodes, lastCommandUs: lines.findLast(({ kind }) => kind === 'action')?.at_us ?? 0 };
  const captions = steps.map(({ at_us: atUs, caption, heading }, index) => {
    const times = { startUs: steps[0]!.at_us, sinceUs: steps[index - 1]?.at_us ?? 0 };
    return { ...itemOf('draft', caption, talk, { ...times, page: pages[index], final, heading }), atUs };
  });
  const wordings = episodes.map((episode) => episodeText(inWholeMs(episode), headUs));
  const whole = [
    itemOf('name', name.result, name, {}),
    itemOf('title', title, talk, { page }),
    itemOf('headline', headline, summary, { page, final, summary: summary.result, wordings }),
    ...lines.flatMap((line) =>
      'episode' in line ? [] : itemOf('summary', line.text, summary, { page, line }),
    ),
  ];
  return [...captions, ...whole.map((item) => ({ ...item, atUs: headUs }))];
}

export const narratives: Topic = {
  readAtEnd,
  covers: RegExp(`^(?!${NOT_IN_STORIES.join('|')})${OWN.source}`),
  checks: { ...SUMMARY_CHECKS, ...DRAFT_CHECKS, ...DRAFT_WORKLOAD_CHECKS },
  families: [
    [/^runname-command-/, namesFirstCommand],
    [/^draft-after-/, quotesEndedEpisode],
  ],
  labels: [
    'summary-then',
    'summary-downtime',
    'draft-sentence',
    'draft-untitled',
    'draft-start',
    'runname-with-id',
    'runname-quoted',
  ],
  relations: { ...SUMMARY_RELATIONS, ...DRAFT_RELATIONS },
  stories: NARRATIVE_STORIES,
};
