/** What the checks need of a step, whether it is a lesson's or a talk's. */
import { textOf } from '../../src/talks/talk';
import { course, localize } from '../../src/talks/player/course.svelte';
import { withoutMarkup } from '../../src/talks/player/terms';
import type { AppState } from '../../src/page/app.svelte';

export interface Step {
  /** The heading and the caption, which describe the picture. */
  text: string;
  /** The caption, the exercise and its hint, which may name controls. */
  instructions: string;
  machines: readonly string[];
  slot: number;
  pod: string;
  service: string;
  property: string;
  /** The message types that a slide stops on. Those of a lesson are only labelled while they fly. */
  messages: readonly string[];
  isComparison: boolean;
  /** It is a chart or the Messages diagram. */
  hasRange: boolean;
}

export function currentStep({ talkStep, highlighted }: AppState): Step {
  const { title, say, look, exercise, check } = course.step!;
  const subject = talkStep?.subject;
  const texts = talkStep ? [talkStep.heading ?? '', talkStep.caption] : [title, say];
  return {
    text: withoutMarkup(texts.map((text) => textOf(text)).join('\n')),
    instructions: [say, exercise, check?.hint ?? {}].map(localize).join('\n'),
    machines: [...highlighted],
    slot: Number(subject?.slot ?? look.slot),
    pod: subject?.pod ?? look.pod,
    service: subject?.service ?? '',
    property: look.property ?? '',
    messages: subject?.messages ?? [],
    isComparison: Boolean(talkStep?.comparison),
    hasRange: Boolean(talkStep?.chart ?? talkStep?.diagram),
  };
}

export const all = (selector: string): HTMLElement[] => [...document.querySelectorAll<HTMLElement>(selector)];

export const sentencesOf = (text: string): string[] => text.split(/[.?!]\s|[。？！\n]/);

/** Return an element's text, without what only screen readers get. */
export function visibleText(node: Node): string {
  if (node.nodeType === Node.TEXT_NODE) return node.textContent!;
  if (!(node instanceof Element) || node.classList.contains('sr') || node.hasAttribute('hidden')) return '';
  return [...node.childNodes].map(visibleText).join(' ').replace(/\s+/g, ' ').trim();
}
