/** What a talk's step shows: its parts of the stage, its place in a sequence, and its chapter. Pure. */
import type { StepSides, StepSubject, Talk, TalkStep } from '../contract/rest.gen';
import { formatMessage, listText, termName, type FieldsOf } from '../i18n';
import { isOngoing, type Episode } from '../model/report';
import { nodesOf, type Entities } from '../model/state';
import { nameOfStep, textOf } from './talk';

export type Part = StepSides['part'];

const OFFERED = { slots: 8, pods: 30 };
const NEAR_US = 1_500_000;
const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'traffic'];

export const slideText = (code: string, fields?: FieldsOf): string => formatMessage('slide', code, fields);

/** Return whether a step shows its moment of the run, rather than text or a comparison. */
export const hasMoment = ({ text_only, comparison }: TalkStep): boolean => !text_only && !comparison;

/** Return whether a step shows a chart or the Messages diagram, of a range that ends at its moment. */
export const hasRange = ({ chart, diagram }: TalkStep): boolean => !!(chart ?? diagram);

export const hasStage = (step: TalkStep): boolean => hasMoment(step) && !hasRange(step);

/** Return the data URL of a step's picture, if it has one. */
export const imageOf = ({ images }: Talk, { image }: TalkStep): string | undefined =>
  image ? images?.[image.id] : undefined;

/** Return the step that is about nearly the same moment, if there is one. */
export function stepNear(steps: readonly TalkStep[], us: number): TalkStep | undefined {
  const distance = ({ at_us }: TalkStep): number => Math.abs(at_us - us);
  const near = steps.filter((step) => hasStage(step) && distance(step) <= NEAR_US);
  return near.sort((a, b) => distance(a) - distance(b))[0];
}

/** Return the parts that a step names, or else those that its subject or its emphasis needs. Idle ones are left out. */
export function partsOf({ subject, emphasis, highlight }: TalkStep, state: Entities): Part[] {
  if (subject?.parts?.length) return [...new Set(subject.parts)];
  const compute = nodesOf(state, 'compute');
  if (compute.length === 0 || subject?.slot || subject?.messages?.length) return ['replicas', 'log'];
  if (subject?.service) return ['compute', 'workloads'];
  if (subject?.pod) return ['compute'];
  const highlights = (nodes: readonly string[]): boolean => highlight.some((node) => nodes.includes(node));
  const hasWorkloads = WORKLOADS.some((kind) => state.kind(kind).size > 0);
  if (emphasis === 'consensus') return ['replicas', highlights(compute) ? 'compute' : 'log'];
  if (emphasis === 'both') {
    const hasFault = compute.some((node) => state.get('node', node)?.state !== 'up');
    return hasWorkloads || hasFault || highlights(compute)
      ? ['replicas', 'log', 'compute']
      : ['replicas', 'log'];
  }
  if (highlights([...nodesOf(state, 'storage'), ...nodesOf(state, 'api')])) return ['replicas', 'compute'];
  return hasWorkloads ? ['compute', 'workloads'] : ['compute'];
}

/** Return the latest error to state below a part. That of a workload must be ongoing, and the part must show pods. */
export function errorOn(part: Part, episodes: readonly Episode[]): Episode | undefined {
  const showsPods = part === 'compute' || part === 'workloads';
  return episodes.findLast(
    (one) =>
      one.severity === 'error' && (one.affected[0]?.includes('/') ? showsPods && isOngoing(one) : !showsPods),
  );
}

/** Return the indexes of the consecutive steps with a phase that include `at`. A new chapter ends them. */
export function sequenceOf({ steps }: Talk, at: number): number[] {
  if (!steps[at]?.phase) return [];
  let [first, last] = [at, at];
  while (!steps[first]!.chapter && steps[first - 1]?.phase) first--;
  while (steps[last + 1]?.phase && !steps[last + 1]!.chapter) last++;
  return [...steps.keys()].slice(first, last + 1);
}

/** Group the steps' indexes by chapter. Those before the first chapter have the talk's title. */
export function chaptersOf({ title, steps }: Talk): { name: string; indexes: number[] }[] {
  const chapters: { name: string; indexes: number[] }[] = [];
  steps.forEach(({ chapter = '' }, index) => {
    if (textOf(chapter) || index === 0)
      chapters.push({ name: textOf(chapter) || textOf(title), indexes: [] });
    chapters.at(-1)!.indexes.push(index);
  });
  return chapters;
}

/** Return the subjects that the editor offers at a moment. */
export function subjectsOf(state: Entities): StepSubject[] {
  const values = (kind: string, field: string) => [
    ...new Set([...state.kind(kind).values()].map((one) => one[field])),
  ];
  const parts: Part[] =
    nodesOf(state, 'compute').length > 0 ? ['replicas', 'log', 'compute'] : ['replicas', 'log'];
  return [
    ...parts.map((part) => ({ parts: [part] })),
    ...values('message', 'kind').map((kind) => ({ messages: [String(kind)] })),
    ...values('vote', 'slot')
      .map(Number)
      .filter(Boolean)
      .sort((a, b) => b - a)
      .slice(0, OFFERED.slots)
      .map((slot) => ({ slot })),
    ...[...state.kind('traffic').keys()].map((service) => ({ service })),
    ...[...state.kind('Pod').keys()].slice(-OFFERED.pods).map((pod) => ({ pod })),
  ];
}

export const subjectText = (subject: StepSubject): string =>
  listText(
    Object.entries(subject).flatMap(([field, names]) =>
      [names]
        .flat()
        .filter(Boolean)
        .map((name) =>
          slideText(`subject-${field}`, { name: field === 'messages' ? termName(String(name)) : name }),
        ),
    ),
  );

/** Name a step in a list. */
export const stepName = ({ steps }: Talk, index: number): string =>
  `${index + 1}. ${nameOfStep(steps[index]!)}`;
