/** Formats searches and findings, and turns a finding into a story whose steps are entries of its run. */
import type { Landmark } from '../../history/types';
import { countText, plural, spanText, ui } from '../../i18n';
import type { VerdictRow } from '../properties/scene';
import type { Finding, WhatIfRuns, Outcome, Search, Step, Switch } from './api';

/** "312 seeds/s, 14.2 h of virtual time, 28 s left" */
export function progressText(search: Search): string {
  const parts = [
    ui('search-rate', {
      rate:
        search.seeds_per_s > 0 && search.seeds_per_s < 1
          ? search.seeds_per_s.toFixed(2)
          : countText(Math.round(search.seeds_per_s)),
    }),
    ui('search-virtual', { hours: hoursText(search.virtual_h) }),
  ];
  if (search.state === 'running' && search.left_s !== null)
    parts.push(ui('search-left', { span: remainingText(search.left_s) }));
  return parts.join(', ');
}

export function hoursText(hours: number): string {
  if (hours >= 100) return countText(Math.round(hours));
  return hours >= 1 ? hours.toFixed(1) : hours.toFixed(2);
}

export function remainingText(seconds: number): string {
  if (seconds < 90) return `${Math.max(1, Math.round(seconds))} s`;
  const minutes = Math.round(seconds / 60);
  return minutes < 90 ? `${minutes} min` : `${(minutes / 60).toFixed(1)} h`;
}

/** "1,240 of 10,000 seeds, 2 violations" */
export function countsText(search: Search): string {
  return ui('search-counts', {
    done: countText(search.seeds_done),
    of: countText(search.seeds),
    violations: plural(search.violations, 'violation'),
  });
}

export function progressFraction(done: number, of: number): number {
  return of <= 0 ? 0 : Math.min(1, done / of);
}

/** Return the planted bugs that match every word of the filter, with the current protocol's first. */
export function filterBugs(switches: readonly Switch[], filter: string, protocol = ''): Switch[] {
  const terms = filter.toLowerCase().split(/\s+/).filter(Boolean);
  const found = switches.filter((one) => {
    const haystack = [
      one.id,
      one.number ?? '',
      one.sentence,
      one.source,
      one.kind,
      one.protocol,
      ...one.caught_by,
    ]
      .join(' ')
      .toLowerCase();
    return terms.every((word) => haystack.includes(word));
  });
  return found.toSorted((a, b) => Number(b.protocol === protocol) - Number(a.protocol === protocol));
}

/** One step of a story. If `seq` is null, the entry is unknown and the cursor seeks by time. */
export interface StoryStep {
  kind: 'begin' | 'act' | 'event' | 'verdict';
  seq: number | null;
  atUs: number;
  text: string;
  /** The command of an "act". */
  command?: Step['command'];
}

/** The events narrated between steps, in addition to the verdict's evidence. */
const NARRATED_TAGS = new Set(['leader-ready', 'leader-stepped-down', 'configuration-in-force']);

export interface StoryInput {
  finding: Pick<Finding, 'steps' | 'verdict' | 'sentence' | 'until_us'>;
  landmarks: readonly Landmark[];
  verdict: Pick<VerdictRow, 'seq' | 'proof' | 'sentence'> | undefined;
  /** The available entries that prove the verdict, formatted. */
  proof: readonly { seq: number; atUs: number; text: string }[];
  /** Formats a key event. */
  formatLandmark: (landmark: Landmark) => string;
}

/** Return the story in log order: the commands, their consequences and the verdict. */
export function buildStory({ finding, landmarks, verdict, proof, formatLandmark }: StoryInput): StoryStep[] {
  const commandEntries = landmarks.filter((mark) => mark.tag === 'command-taken');
  const commandSteps = matchCommands(finding.steps, commandEntries);
  const last = verdict?.seq ?? finding.verdict.seq;
  const eventSteps = new Map<number, StoryStep>();
  for (const one of proof) eventSteps.set(one.seq, { kind: 'event', ...one });
  for (const mark of landmarks) {
    if (
      NARRATED_TAGS.has(mark.tag) &&
      mark.fields.number !== 0 &&
      mark.seq <= last &&
      !eventSteps.has(mark.seq)
    )
      eventSteps.set(mark.seq, { kind: 'event', seq: mark.seq, atUs: mark.atUs, text: formatLandmark(mark) });
  }
  for (const step of commandSteps) if (step.seq !== null) eventSteps.delete(step.seq);
  eventSteps.delete(last);
  const middle = [...commandSteps, ...eventSteps.values()].sort(
    (a, b) => a.atUs - b.atUs || (a.seq ?? 0) - (b.seq ?? 0),
  );
  const end: StoryStep = {
    kind: 'verdict',
    seq: last,
    atUs: endUs(finding, landmarks, proof, last),
    text: verdict?.sentence ?? finding.sentence,
  };
  return [...middle, end];
}

function endUs(
  finding: StoryInput['finding'],
  landmarks: readonly Landmark[],
  proof: StoryInput['proof'],
  seq: number,
): number {
  return (
    proof.find((one) => one.seq === seq)?.atUs ??
    landmarks.find((mark) => mark.seq === seq)?.atUs ??
    finding.until_us
  );
}

/** Match each step to the first unmatched command of its type that was accepted at its time. */
function matchCommands(steps: readonly Step[], commandEntries: readonly Landmark[]): StoryStep[] {
  const claimed = new Set<number>();
  return steps.map((step) => {
    const entry = commandEntries.find(
      (mark) => !claimed.has(mark.seq) && mark.atUs === step.at_us && sameType(mark, step),
    );
    if (entry !== undefined) claimed.add(entry.seq);
    const { at_us: atUs, sentence, command } = step;
    return { kind: 'act', seq: entry?.seq ?? null, atUs, text: capitalize(sentence), command };
  });
}

const capitalize = (sentence: string): string => sentence.charAt(0).toUpperCase() + sentence.slice(1);

function sameType(mark: Landmark, step: Step): boolean {
  const command = mark.fields.command as { type?: string } | undefined;
  return command?.type === undefined || command.type === step.command.type;
}

/** The outcome of a what-if run. */
export type OutcomeKind = 'safe' | 'stalled' | 'unsafe';

export function classifyOutcome(outcome: Outcome, stalledAfterS: number): OutcomeKind {
  if (outcome.unsafe) return 'unsafe';
  return outcome.stalled_us > stalledAfterS * 1_000_000 ? 'stalled' : 'safe';
}

/** Sort outcomes worst first: unsafe ones, then by stall duration. */
export function sortOutcomes(
  whatIf: Pick<WhatIfRuns, 'outcomes' | 'stalled_after_s'>,
): { outcome: Outcome; kind: OutcomeKind }[] {
  const rank: Readonly<Record<OutcomeKind, number>> = { unsafe: 0, stalled: 1, safe: 2 };
  return whatIf.outcomes
    .map((outcome) => ({ outcome, kind: classifyOutcome(outcome, whatIf.stalled_after_s) }))
    .sort(
      (a, b) =>
        rank[a.kind] - rank[b.kind] ||
        b.outcome.stalled_us - a.outcome.stalled_us ||
        a.outcome.seed - b.outcome.seed,
    );
}

/** Describe a what-if run's fault and outcome. */
export function outcomeText(outcome: Outcome, kind: OutcomeKind): string {
  return ui(`what-if-run-${kind}`, {
    seed: outcome.seed,
    fault: outcome.mishap ?? '',
    span: spanText(outcome.stalled_us),
  });
}
