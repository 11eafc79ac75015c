/** Drafts a demo's steps from the summary of its run. Pure. */
import type { RunSummary, TalkStep } from '../contract/rest.gen';
import { ui } from '../i18n';
import { punctuation } from '../i18n/language';

type Line = Pick<RunSummary['lines'][number], 'at_us' | 'kind' | 'node' | 'text'> & {
  code?: string;
  episode?: number | null;
};

/** The editor's limits. A caption of this length still fits below the stage. */
export const LIMITS = { title: 100, caption: 300, notes: 4_000, steps: 200, highlights: 50 } as const;
export const DRAFTED_MAX = 20;
/** A step stops this long after its event, when the stage shows the effect. */
const SETTLE_US = 600_000;
const PLAY_US = 2_000_000;
/** Events this close together share a step. */
const TOGETHER_US = 100_000;

export const newStep = (at_us: number, caption = ''): TalkStep => ({
  at_us,
  caption,
  play_us: PLAY_US,
  highlight: [],
  emphasis: 'both',
  notes: '',
});

const captionOf = (lines: readonly Line[]): string =>
  lines
    .map(({ text }) => ui('demo-sentence', { text }))
    .join(punctuation('between-sentences').replace(/[.。]/, ''));

function groupByMoment(lines: readonly Line[]): Line[][] {
  const groups: Line[][] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last === undefined || line.at_us - last[0]!.at_us > TOGETHER_US) groups.push([line]);
    else if (captionOf([...last, line]).length <= LIMITS.caption) last.push(line);
  }
  return groups;
}

/** Return an opening step and one for each of the first events from the first action on, and how many were left out. */
export function draftSteps(lines: readonly Line[], untilUs: number): { steps: TalkStep[]; omitted: number } {
  // A total over the whole run would be mistaken for the cost of its first episode.
  const itemized = new Set(lines.filter(({ episode }) => episode).map(({ code }) => code));
  const shown = lines
    .filter(({ code, episode }) => episode || !itemized.has(code))
    .filter(({ kind, at_us }) => kind !== 'unknown' && at_us <= untilUs)
    .toSorted((a, b) => a.at_us - b.at_us);
  const firstUs = shown.find(({ kind }) => kind !== 'leader')?.at_us ?? 0;
  const groups = groupByMoment(shown.filter(({ at_us }) => at_us >= firstUs));
  const steps = groups.slice(0, DRAFTED_MAX).map((group, index) => {
    const atUs = Math.min(
      group[0]!.at_us + SETTLE_US,
      (groups[index + 1]?.[0]!.at_us ?? Infinity) - 1,
      untilUs,
    );
    const highlight = [...new Set(group.map(({ node }) => node).filter(Boolean))];
    return { ...newStep(atUs, captionOf(group).slice(0, LIMITS.caption)), highlight };
  });
  const openingUs = Math.max(0, (groups[0]?.[0]!.at_us ?? untilUs) - TOGETHER_US);
  return {
    steps: [newStep(openingUs, ui('demo-first-caption')), ...steps],
    omitted: groups.length - steps.length,
  };
}

/** Move sorted positions apart until they are `gap` apart, or evenly spread, within `0..width`. */
export function spread(positions: readonly number[], width: number, gap: number): number[] {
  const step = Math.min(gap, width / positions.length);
  let previous = -step / 2;
  return positions.map(
    (x, index) =>
      (previous = Math.min(Math.max(x, previous + step), width - (positions.length - index - 0.5) * step)),
  );
}
