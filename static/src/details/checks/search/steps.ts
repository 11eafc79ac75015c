/** Writes the steps of a counterexample in the page's language: the bug and its rule, what happens, and the violation. Pure. */
import type { LessonStep, RunVerdict } from '../../../contract/rest.gen';
import type { Fields, NamedEntry } from '../../../history/types';
import { formatMessage, listText, termName, type FieldsOf } from '../../../i18n';
import { punctuation } from '../../../i18n/language';
import { checkName, checkRule } from '../../../model/check_name';
import { byName, list, record, text } from '../../../model/state';
import { reasonOf, reasonOfVerdict } from '../../../stage/events/reason';
import { entryParts } from '../../../stage/events/scene';
import { causeOf } from './causes';

export type Violation = Pick<RunVerdict, 'check' | 'code' | 'fields' | 'proof' | 'sentence' | 'seq'>;

export interface Counterexample {
  /** What the planted bug does. A search of the unmodified protocol has none. */
  bug: string | undefined;
  verdict: Violation;
  /** The entries with `NARRATED_TAGS` and `causeTags`, up to the violation. */
  events: readonly NamedEntry[];
  /** The entries that prove the violation, including its own. */
  proof: readonly NamedEntry[];
}

/** These are steps although they prove nothing. */
const STEP_TAGS = ['command-taken', 'leader-ready', 'leader-stepped-down', 'configuration-in-force'];
/** The others tell which partition, fault or message a command's ID stands for. */
export const NARRATED_TAGS = [
  ...STEP_TAGS,
  ...['network-partitioned', 'fault-began'],
  ...['stopped', 'released', 'moved', 'edited'].map((change) => `message-${change}`),
];
const LEADER_STEPS_MAX = 8;
const LABELLED = 'prepare promise accept accepted nack request-vote vote append appended client-request';

const say = (code: string, fields?: FieldsOf): string => formatMessage('learn', `bug-${code}`, fields);
const sentence = (words: string): string => (/[.。]$/.test(words) ? words : words + punctuation('stop'));
const paragraph = (...sentences: string[]): string =>
  sentences.filter(Boolean).join(' ').replaceAll('。 ', '。');

/** Name the machines on the smallest side of a partition, and the rest. */
function partitionFields({ groups }: Fields): FieldsOf {
  const sides = list(groups).map((group) => list(group).map(text).sort(byName));
  const [least = [], ...others] = sides.sort((a, b) => a.length - b.length);
  return { side: listText(least), others: listText(others.flat().sort(byName)), count: least.length };
}

/** Describe a command, with what its IDs stand for in their place. */
function commandText(events: readonly NamedEntry[], { seq, fields }: NamedEntry): string {
  const command = { ...record(fields.command) };
  const find = (tag: string, field: string, id: unknown): Fields | undefined =>
    events.findLast((event) => event.tag === tag && event.seq < seq && event.fields[field] === id)?.fields;
  if (command.type === 'partition' && list(command.groups).length === 2)
    return say('cut', partitionFields(command));
  if (command.type === 'heal-partition') {
    const partition = find('network-partitioned', 'partition', command.partition);
    return partition ? say('heal', partitionFields(partition)) : say('heal-unknown');
  }
  const fault = command.type === 'end-fault' && find('fault-began', 'id', command.fault)?.fault;
  if (fault) return say('end', { fault: formatMessage('fault', text(fault)) });
  const message = events.find(
    ({ tag, fields }) => tag.startsWith('message-') && fields.id === command.message,
  );
  if (message)
    command.message = say('message', { ...message.fields, kind: termName(text(message.fields.kind)) });
  return formatMessage('command', text(command.type), command).replace(/^./, (first) => first.toUpperCase());
}

function entryText(events: readonly NamedEntry[], entry: NamedEntry): string {
  if (entry.tag === 'command-taken') return sentence(commandText(events, entry));
  return sentence(entryParts(entry).reduce((words, part) => words + part.text, ''));
}

function stepAt(atUs: number, words: string, subjects: readonly Fields[], title = ''): LessonStep {
  const machine = [...new Set(subjects.flatMap(({ node, client }) => text(node ?? client) || []))];
  return {
    at_us: atUs,
    seq: -1,
    title: { en: title },
    say: { en: words },
    look: { machine, groups: [], messages: LABELLED.split(' '), slot: '', pod: '', panel: '', view: '' },
    question: null,
    check: null,
    watch: {},
    exercise: {},
  };
}

/** The player shows whole instants, so the entries of one instant are one step. */
function middleSteps({ events, proof, verdict }: Counterexample): LessonStep[] {
  // Configuration 0 is the one with which the cluster starts.
  const narrated = events.filter(
    ({ tag, fields }) =>
      STEP_TAGS.includes(tag) && !(tag === 'configuration-in-force' && fields.number === 0),
  );
  // Duelling proposers change the leader a hundred times.
  const skipped = new Set(
    narrated.filter(({ tag }) => tag.startsWith('leader-')).slice(0, -LEADER_STEPS_MAX),
  );
  const commands = new Set(narrated.filter(({ tag }) => tag === 'command-taken').map(({ seq }) => seq));
  // A command's own effect would only repeat it.
  const evidence = proof.filter(({ seq, cause }) => seq !== verdict.seq && !commands.has(cause ?? -1));
  const entries = [
    ...new Map(
      [...narrated.filter((entry) => !skipped.has(entry)), ...evidence].map((entry) => [entry.seq, entry]),
    ).values(),
  ];
  const reasons = new Set<string>();
  entries.sort((a, b) => a.seq - b.seq);
  return [...new Set(entries.map(({ atUs }) => atUs))].map((atUs) => {
    const instant = entries.filter((entry) => entry.atUs === atUs);
    const { tag, fields } = instant.at(-1)!;
    // The explanation of healing assumes that no other partition remains.
    const reason = record(fields.command).type === 'heal-partition' ? '' : reasonOf(tag, fields);
    const isNew = !reasons.has(reason);
    reasons.add(reason);
    const words = paragraph(...instant.map((entry) => entryText(events, entry)), isNew ? reason : '');
    return stepAt(
      atUs,
      words,
      instant.map((entry) => ({ ...entry.fields, ...record(entry.fields.command) })),
    );
  });
}

export function stepsOf(counterexample: Counterexample): LessonStep[] {
  const { bug, verdict, proof } = counterexample;
  const check = checkName(verdict.check);
  const opening = paragraph(bug ?? '', say(bug ? 'breaks' : 'found', { check }), checkRule(verdict.check));
  const cause = causeOf(counterexample);
  const ending = paragraph(sentence(verdict.sentence), ...cause.sentences, reasonOfVerdict(verdict.code));
  const endUs = proof.find(({ seq }) => seq === verdict.seq)!.atUs;
  return [
    stepAt(0, opening, [], say(bug ? 'first' : 'first-found')),
    ...middleSteps({ ...counterexample, proof: [...proof, ...cause.entries] }),
    stepAt(endUs, ending, [verdict.fields], say('last')),
  ];
}
