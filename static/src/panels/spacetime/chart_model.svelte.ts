import { TimeScale } from '../../geometry/time_scale';
import { duration } from '../../geometry/time_text';
import type { AppState } from '../../page/app.svelte';
import { countText, ui } from '../../i18n';
import { leaderOf } from '../../model/health/leaders';
import { hasLeaders } from '../../model/state';
import { reportsRaft } from '../../model/test_run';
import { spansOf, withSuccessors } from '../playback/scene';
import { UNKNOWN_LEADER } from '../../history/timeline';
import { bandsOf, bandsWithin, packRows, type Band, type Row } from './bands';
import { coneOf, placeOf, stepsOf } from './causal';
import { lanesOf, type Lanes } from '../../model/lanes';
import type { IndexLoader } from './index_loader.svelte';
import { AXIS, ROW, type Blank, type LeaderPeriod } from './paint_background';
import type { Highlight } from './paint_overlay';
import { arrowOf, viewOf, type View } from './scene';
import { CHUNK, type EntryIndex } from './entry_index';
import { alignToPixels, type Span } from './window';

/** A hover or selection target: an entry, or a message by its position in the index. */
export type Target = { seq: number } | { message: number };

const ROWS = 3;
export const TOP = ROWS * ROW + 2;

/** The diagram's derived data, with each part cached until its inputs change. */
export class ChartModel {
  #bands: { landmarks: readonly unknown[]; count: number; bands: Band[] } = {
    landmarks: [],
    count: -1,
    bands: [],
  };
  #lanes: { key: unknown; height: number; lanes: Lanes } | null = null;

  constructor(private app: AppState) {}

  lanes(height: number): Lanes {
    const nodes = this.app.timeline.state.kind('node');
    const key = nodes.size;
    const inner = Math.max(60, height - TOP - AXIS);
    if (this.#lanes === null || this.#lanes.key !== key || this.#lanes.height !== inner) {
      this.#lanes = { key, height: inner, lanes: lanesOf(nodes, inner) };
    }
    return this.#lanes.lanes;
  }

  view(
    index: EntryIndex,
    span: Span,
    width: number,
    lanes: Lanes,
    hidden: ReadonlySet<string>,
    ratio: number,
  ): View {
    const at = alignToPixels(span, width * ratio);
    return viewOf(index, new TimeScale(at.fromUs, at.toUs, width), lanes, hidden);
  }

  bands(): readonly Band[] {
    const { landmarks } = this.app.timeline;
    const known = this.#bands;
    if (known.landmarks !== landmarks || known.count !== landmarks.length) {
      this.#bands = { landmarks, count: landmarks.length, bands: bandsOf(landmarks) };
    }
    return this.#bands.bands;
  }

  rows(span: Span): Row<Band>[] {
    const { timeline } = this.app;
    // A leaderless protocol has no leadership gaps to show.
    const spans =
      hasLeaders(timeline.state) || reportsRaft(timeline.state, timeline.landmarks)
        ? spansOf(
            withSuccessors(timeline.leaderChanges, timeline.landmarks),
            timeline.headUs,
            this.app.report.whole.outages,
          )
        : [];
    const leaderless = spans
      .filter((one) => one.leader === '')
      .map((one): Band => ({
        id: `leaderless ${one.fromUs}`,
        title:
          one.fromUs === 0
            ? ui('band-starting')
            : ui('band-no-leader', { span: duration(one.toUs - one.fromUs) }),
        fromUs: one.fromUs,
        toUs: one.toUs,
        nodes: [],
        links: [],
        style: 'outlined',
        outside: false,
        seq: -1,
      }));
    const all = [...leaderless, ...this.bands()].sort((a, b) => a.fromUs - b.fromUs);
    return packRows(bandsWithin(all, span.fromUs, span.toUs), ROWS);
  }

  /** Return the fault band in a row above the lanes, at a fraction of the width. */
  bandAt(span: Span, share: number, row: number): Band | null {
    const us = span.fromUs + share * (span.toUs - span.fromUs);
    const slack = (span.toUs - span.fromUs) / 300;
    return (
      this.rows(span).findLast(
        ({ item, row: at }) => at === row && item.fromUs - slack <= us && us <= item.toUs + slack,
      )?.item ?? null
    );
  }

  isLeader(node: string): boolean {
    return leaderOf(this.app.timeline.state) === node;
  }

  leaderPeriods(lanes: Lanes): LeaderPeriod[] {
    const { timeline } = this.app;
    return spansOf(withSuccessors(timeline.leaderChanges, timeline.landmarks), timeline.headUs).flatMap(
      ({ leader, fromUs, toUs }) => {
        const lane = lanes.indexOf.get(leader);
        if (lane === undefined || leader === '' || leader === UNKNOWN_LEADER) return [];
        return [{ lane, fromUs, toUs, now: fromUs <= timeline.nowUs && timeline.nowUs <= toUs }];
      },
    );
  }

  /** Return the visible ranges whose entries are not loaded. */
  blanks(loader: IndexLoader, span: Span): Blank[] {
    const { timeline } = this.app;
    if (timeline.headSeq < 0) return [];
    const label =
      loader.missing.state === 'too-many'
        ? ui('diagram-too-many', { entries: countText(loader.missing.entries) })
        : ui('diagram-fetching');
    const blanks: Blank[] = [];
    const ranges = loader.index.covered();
    let next = Math.max(0, span.fromUs);
    for (const range of ranges) {
      if (range.toUs < span.fromUs || range.fromUs > span.toUs) continue;
      if (range.first > 0 && range.fromUs > next) blanks.push({ fromUs: next, toUs: range.fromUs, label });
      // The last range extends to the end of the log, even if no entries follow.
      next = range === ranges.at(-1) ? Infinity : Math.max(next, range.toUs);
    }
    const toUs = Math.min(span.toUs, ranges.at(-1)?.fromUs ?? timeline.headUs);
    if (next < toUs) blanks.push({ fromUs: next, toUs, label });
    return blanks.filter((blank) => blank.toUs - blank.fromUs > (span.toUs - span.fromUs) / 400);
  }
}

export function seqOf(index: EntryIndex, target: Target): number {
  if ('seq' in target) return target.seq;
  return index.chunkOf(target.message)?.sentSeq[target.message % CHUNK] ?? -1;
}

/** Return the highlight geometry for a target and, optionally, its causal past and future. */
export function highlightOf(
  index: EntryIndex,
  view: View,
  target: Target,
  withCone: boolean,
): Highlight | null {
  const seq = seqOf(index, target);
  if (seq < 0) return null;
  const cone = withCone ? coneOf(index, seq) : { past: [], future: [] };
  const arrows =
    'message' in target ? [target.message].flatMap((position) => arrowsAt(index, view, position)) : [];
  const place = 'seq' in target ? placeOf(index, seq) : null;
  return {
    past: stepsOf(index, [seq, ...cone.past]),
    future: stepsOf(index, cone.future),
    arrows,
    spots: place === null ? [] : [{ x: view.scale.toX(place.us), lane: view.laneOf[place.node] ?? -1 }],
  };
}

function arrowsAt(index: EntryIndex, view: View, position: number) {
  const chunk = index.chunkOf(position);
  const arrow = chunk === undefined ? null : arrowOf(view, chunk, position % CHUNK);
  return arrow === null ? [] : [arrow];
}

/** Return the highlight geometry for a slot's entries and the messages that caused them. */
export function slotHighlight(index: EntryIndex, view: View, seqs: readonly number[]): Highlight {
  const arrows = seqs.flatMap((seq) => {
    const cause = index.chunks.get(Math.floor(seq / CHUNK))?.cause[seq % CHUNK] ?? -1;
    const position =
      cause < 0 ? -1 : (index.chunks.get(Math.floor(cause / CHUNK))?.message[cause % CHUNK] ?? -1);
    return position < 0 ? [] : arrowsAt(index, view, position);
  });
  const spots = seqs.flatMap((seq) => {
    const place = placeOf(index, seq);
    return place === null ? [] : [{ x: view.scale.toX(place.us), lane: view.laneOf[place.node] ?? -1 }];
  });
  return { past: [], future: [], arrows, spots };
}
