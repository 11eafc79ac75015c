/** A step's subjects are drawn and marked. What its text names is drawn, and some of it is marked. */
import { at, type Entities } from '../../src/model/state';
import { podId, taskName } from '../../src/model/task_names';
import { labelledMessages } from './scenes.testing';
import { all, visibleText, type Step } from './step.testing';

interface Thing {
  name: string;
  isDrawn: boolean;
  isMarked: boolean;
}

const SLOT = /(?:\b(?:slots?|index|indexes)|槽位|索引) ?(\d+)(?: (?:and|to|和|到) (\d+))?/gi;
/** The article, unless a verb, a conjunction or punctuation shows that it is a task. */
const ARTICLE = /(^|[.?!:] |“)A (?!(is|has|was|runs|waits|needs|and|to|now|still)\b)(?=[\w“])/gm;

const exists = (selector: string): boolean => document.querySelector(selector) !== null;
const isInKey = (name: string): boolean => all('.key .item b').some((item) => visibleText(item) === name);

function machine(node: string): Thing {
  const isOutlined = all('.key li .sr').some((members) => members.textContent.split(/[^\w-]/).includes(node));
  return {
    name: node,
    isDrawn: exists(`[data-node="${node}"], [data-log="${node}"]`),
    isMarked: isOutlined || exists(`[data-node="${node}"] .highlighted, [data-log="${node}"] .highlighted`),
  };
}

function slot(number: number): Thing {
  // Single-decree Paxos has one slot, whose value is written beside each node.
  const cell = number === 1 && exists('.participant') ? '.participant' : `[data-slot="${number}"]`;
  const isLabelled = exists(cell === '.participant' ? cell : `${cell} b`);
  return { name: `slot ${number}`, isDrawn: isLabelled, isMarked: exists(`${cell} .slot`) };
}

function task(id: string, state: Entities): Thing {
  const mark = `[data-task="${id}"]`;
  return {
    name: `task ${taskName(state, id)}`,
    isDrawn: exists(mark),
    isMarked: exists(`${mark}.highlighted`),
  };
}

function subjectsOf(step: Step, state: Entities): Thing[] {
  const subjects = step.machines.map(machine);
  const add = (name: string, isShown: boolean) =>
    subjects.push({ name, isDrawn: isShown, isMarked: isShown });
  if (step.slot) subjects.push(slot(step.slot));
  const pod = state.get('Pod', podId(step.pod));
  // Before a pod exists and after it has finished, its step line stands for it.
  const isInLine = (!pod || hasFinished(pod)) && exists('[data-step-line=task] .row > b');
  if (step.pod && !isInLine) subjects.push(task(podId(step.pod), state));
  if (step.service)
    add(
      `Service ${step.service}`,
      exists(`[data-service="${step.service.split('/').at(-1)}"], [data-balancer]`),
    );
  if (step.property) add(step.property, exists(`[data-property="${step.property}"].highlighted`));
  if (step.messages.length > 0)
    add(
      `a labelled ${step.messages.join(' or ')}`,
      labelledMessages().some((kind) => step.messages.includes(kind)),
    );
  return subjects;
}

/** Return what a text names and the state contains. A removed node, an unused slot or a finished task is not present. */
function namedIn(text: string, state: Entities): Thing[] {
  // The name in a ballot, such as 2.s1, is not a machine.
  const words = new Set(text.replace(ARTICLE, '$1').match(/(?<!\d\.)\b[\w-]+/g));
  const used = new Set([...state.kind('vote').values()].map((vote) => vote.slot));
  const slots = [...text.matchAll(SLOT)].flatMap((match) => match.slice(1).map(Number));
  const pods = [...state.kind('Pod')].filter(([, pod]) => !hasFinished(pod)).map(([id]) => id);
  return [
    ...[...state.kind('node').keys()].filter((node) => words.has(node)).map(machine),
    ...slots.filter((number) => used.has(number)).map(slot),
    ...pods.filter((id) => words.has(taskName(state, id))).map((id) => task(id, state)),
  ];
}

const hasFinished = (pod: unknown): boolean =>
  ['Succeeded', 'Failed'].includes(String(at(pod, 'status', 'phase')));

export function* subjectProblems(step: Step, state: Entities): Generator<string> {
  if (!exists('.drawing, [data-comparison], [data-range], .layer, .text-slide'))
    yield '[subject] the stage is empty';
  // A comparison draws other runs, and a range is not the stage.
  if (step.isComparison || step.hasRange) return;
  const subjects = subjectsOf(step, state);
  for (const { name, isDrawn, isMarked } of subjects) {
    if (!isDrawn) yield `[subject] ${name} is not drawn`;
    else if (!isMarked) yield `[subject] ${name} is not marked`;
    else if (isInKey(name)) yield `[subject] ${name} is drawn twice`;
  }
  const named = namedIn(step.text, state);
  for (const { name, isDrawn } of named)
    if (!isDrawn && !subjects.some((subject) => subject.name === name)) yield `[named] ${name} is not drawn`;
  for (const { name } of named)
    if (all(`[data-node="${name}"]`).some((node) => !visibleText(node).includes(name)))
      yield `[named] ${name} is drawn without this name`;
  if (named.length > 0 && named.every(({ isDrawn, isMarked }) => isDrawn && !isMarked))
    yield `[named] none is marked of ${[...new Set(named.map(({ name }) => name))].join(', ')}`;
}
