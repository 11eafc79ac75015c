/** Recognises the events that get no row: the scenario's own routine, and those that an outcome tells. Pure. */
import type { Landmark } from '../../history/types';
import { isScenarioObject } from '../../model/background';
import type { Outcome } from '../../model/report/outcomes';
import { list, text, type Entities } from '../../model/state';

/** The scenario's first pods are bound within this many key events. */
const OPENING_MAX = 500;
/** After one of these, a new pod of the scenario is the effect of a failure or an action. */
const CHANGES = ['pod-evicted', 'deletion-requested', 'change-requested', 'write-requested'];

/** Return the start of the run, the scenario's manifest and the bindings of its first pods. */
function openingOf(state: Entities, landmarks: readonly Landmark[]): Set<Landmark> {
  const first = landmarks.slice(0, OPENING_MAX);
  const manifest = first.find(
    ({ tag, fields }) =>
      tag === 'manifest-submitted' && list(fields.objects).every((name) => isScenarioObject(state, name)),
  );
  const prefixes = list(manifest?.fields.objects).map((name) => `/${text(name).split('/')[1]}-`);
  const endSeq = first.find(({ tag }) => CHANGES.includes(tag))?.seq ?? Infinity;
  const isOwnBinding = ({ seq, tag, fields }: Landmark): boolean =>
    tag === 'pod-bound' && seq < endSeq && prefixes.some((prefix) => text(fields.pod).includes(prefix));
  return new Set(
    first.filter((mark) => mark === manifest || mark.tag === 'run-started' || isOwnBinding(mark)),
  );
}

/** Return whether an event is the end of a Job that has an outcome. A later Job may have the same name. */
function isToldBy({ seq, tag, fields }: Landmark, outcomes: readonly Outcome[]): boolean {
  if (tag !== 'job-finished' && tag !== 'task-answered') return false;
  return outcomes.some(({ subject, ...one }) =>
    tag === 'task-answered'
      ? subject.uid === fields.uid
      : subject.id === fields.job && one.seq < seq && (!one.settled || seq <= one.changed_seq),
  );
}

/** Return the key events that need a row of their own. */
export function withoutRoutine(
  state: Entities,
  landmarks: readonly Landmark[],
  outcomes: readonly Outcome[],
): Landmark[] {
  const opening = openingOf(state, landmarks);
  return landmarks.filter((mark) => !opening.has(mark) && !isToldBy(mark, outcomes));
}
