/** What the server says about a finished run: its summary, its default name and the draft of a talk. */
import type { ListedRun, RunSummary } from '../../../src/contract/rest.gen';
import { reportOf, type Episode } from '../../../src/model/report';
import { formatMessage } from '../../../src/i18n';
import { causeText, episodeText, episodeTitle } from '../../../src/model/report/text';
import { outcomeOf } from '../../../src/runs/outline';
import type { SimulatedRun } from '../../simulator.testing';
import type { Statement } from '../checks/check.testing';
import { DRAFT_FAULT_CHECKS, DRAFT_FAULT_RELATIONS } from '../checks/draft_faults.testing';
import { DRAFT_WORKLOAD_CHECKS } from '../checks/draft_workloads.testing';
import { belongsToCaption, DRAFT_CHECKS, DRAFT_RELATIONS, wasCommanded } from '../checks/drafts.testing';
import { INCIDENT_CHECKS, INCIDENT_RELATIONS } from '../checks/incidents.testing';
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
  summary: Traced<{
    headline: string;
    to_us: number;
    lines: Loose[];
    episodes: Episode[];
    incidents: Loose[];
  }>;
  talk: Traced<{
    title: string;
    steps: { at_us: number; caption: string; heading: string; notes: string }[];
  }>;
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
/** A step stops up to this long after its event, by when that of the next step may have happened. */
const OVERLAP_US = 4e6;
/** These name a topic or explain a mechanism, and claim nothing about a run. */
const TOPIC_HEADINGS = `end earlier violation event-decree event-no-result action-request action-other action-tasks
  action-computation action-key action-forge action-message action-rate action-leadership action-disk action-clock
  action-requests`;
const GENERAL_NOTES = `next end violation event-decree event-no-result action-request down paused isolate partition cut cordoned
  quorum-lost healed back repair episode-requests-failing episode-crash-loop episode-rollout-stalled
  episode-task-unschedulable episode-write-overwritten`;

/** Return what the page shows at a time, with which the server's texts must agree. */
async function pageAt({ timeline, verdicts }: SimulatedRun, atUs: number): Promise<Loose> {
  await timeline.seekUs(atUs);
  const { episodes, outages } = reportOf(timeline.state);
  return {
    outages: outages.map((outage) => ({ ...outage })),
    episodes: episodes.map((episode) => ({
      ...episode,
      name: formatMessage('episode', `name-${episode.kind}`),
      title: episodeTitle(episode),
      began: causeText(episode.origins.slice(0, 1)),
    })),
    faults: [...timeline.state.kind('problem').values()].flatMap((problem) =>
      problem.kind === 'episode' ? [] : { ...problem },
    ),
    violations: verdicts.filter(({ verdict, seq }) => verdict === 'invalid' && seq <= timeline.cursorSeq),
  };
}

/** The server truncates the time of an action to milliseconds, whereas the page rounds it. */
const inWholeMs = (episode: Episode): Episode =>
  JSON.parse(JSON.stringify(episode), (name, value) => (name === 'at_us' ? value - (value % 1000) : value));

function itemOf(place: string, text: string, { messages }: Traced<unknown>, data: Loose): Reading {
  // Some messages are so short that others contain the same words.
  const isPossible = ({ code, text: part }: Statement): boolean => {
    if (place === 'title') return /^draft-(title-|untitled)/.test(code);
    if (code.startsWith('draft-heading-')) return place === 'draft-heading' && part === text;
    if (code === 'draft-pod')
      return place === 'draft' && text.includes(`stops `) && RegExp(`${part}\\b`).test(text);
    return data.line?.kind !== 'outage' || OWN.test(code);
  };
  const found = statementsIn(text, messages.filter(isPossible));
  const quoted = found.filter(({ code }) => !OWN.test(code));
  return { place, text, statements: found.filter(({ code }) => OWN.test(code)), data: { ...data, quoted } };
}

function itemsOfStep(talk: Traced<unknown>, data: Loose): Reading[] {
  const caption = itemOf('draft', data.caption, talk, data);
  const more = { ...data, captionCodes: caption.statements!.map(({ code }) => code) };
  return [
    caption,
    itemOf('draft-heading', data.heading, talk, more),
    itemOf('draft-notes', data.notes, talk, more),
  ];
}

/** Read the outcome in Runs, if no leader was elected. The other outcomes repeat figures of the headline. */
function leaderlessOutcome(summary: RunSummary): Reading[] {
  if (summary.leaders.length > 0) return [];
  const { text, tone } = outcomeOf({} as ListedRun, summary);
  return tone ? [] : [{ place: 'run-outcome', text }];
}

async function readAtEnd(run: SimulatedRun): Promise<(Reading & { atUs: number })[]> {
  const { summary, talk, name } = await run.call<Narration>('narratives.narrate');
  const [{ headUs }, { headline, lines, episodes, incidents }] = [run.timeline, summary.result];
  const [titleSlide, ...steps] = talk.result.steps;
  const pages: Loose[] = [];
  for (const { at_us } of steps) pages.push(await pageAt(run, at_us));
  const page = await pageAt(run, headUs);
  const lastAction = lines.findLast(({ kind, code }) => kind === 'action' && code !== 'set-background');
  const final = { episodes, lastCommandUs: lastAction?.at_us ?? 0 };
  const captions = steps.flatMap((step, index) => {
    const data = {
      ...step,
      sinceUs: (steps[index - 1]?.at_us ?? 0) - OVERLAP_US,
      isClosing: index > 1 && index === steps.length - 1,
      page: pages[index],
      previous: pages[Math.max(0, index - 1)],
      final,
    };
    return itemsOfStep(talk, data).map((item) => ({ ...item, atUs: step.at_us }));
  });
  const wordings = episodes.map((episode) => episodeText(inWholeMs(episode), headUs));
  const whole = [
    itemOf('name', name.result, name, {}),
    itemOf('subtitle', titleSlide!.caption, talk, {}),
    itemOf('title', talk.result.title, talk, { page, headings: steps.map(({ heading }) => heading) }),
    itemOf('headline', headline, summary, { page, final, summary: summary.result, wordings }),
    ...leaderlessOutcome(summary.result as unknown as RunSummary),
    ...incidents.map((incident) =>
      itemOf('incident', incident.text, summary, { incident, final, toUs: summary.result.to_us }),
    ),
    ...lines.flatMap((line) =>
      'episode' in line ? [] : itemOf('summary', line.text, summary, { page, line }),
    ),
  ];
  return [...captions, ...whole.map((item) => ({ ...item, atUs: headUs }))];
}

export const narratives: Topic = {
  readAtEnd,
  covers: RegExp(`^(?!${NOT_IN_STORIES.join('|')})${OWN.source}`),
  checks: {
    ...SUMMARY_CHECKS,
    ...INCIDENT_CHECKS,
    ...DRAFT_CHECKS,
    ...DRAFT_FAULT_CHECKS,
    ...DRAFT_WORKLOAD_CHECKS,
  },
  families: [
    [/^runname-command-/, namesFirstCommand],
    [/^draft-(heading|note)-/, belongsToCaption],
    [/^draft-action-/, (code) => wasCommanded(code.replace('draft-action-', ''))],
  ],
  labels: [
    'summary-then',
    'summary-incident',
    'summary-incident-details',
    'summary-incident-label',
    'summary-downtime',
    'draft-sentence',
    'draft-untitled',
    'draft-start',
    'draft-and',
    'draft-meanwhile',
    'draft-more-changes',
    'draft-title-several',
    ...TOPIC_HEADINGS.split(/\s+/).map((code) => `draft-heading-${code}`),
    ...GENERAL_NOTES.split(/\s+/).map((code) => `draft-note-${code}`),
    'runname-with-id',
    'runname-quoted',
  ],
  relations: { ...SUMMARY_RELATIONS, ...INCIDENT_RELATIONS, ...DRAFT_RELATIONS, ...DRAFT_FAULT_RELATIONS },
  stories: NARRATIVE_STORIES,
};
