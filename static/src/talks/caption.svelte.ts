/** A step's caption in its format. Until the Markdown renderer has loaded, or if it cannot, a caption is its source. */
import { track } from '../activity';
import type { TalkStep } from '../contract/rest.gen';

/** A text without any of this reads the same in both formats, so it needs no renderer. */
const MARKUP = /[*_`~$|\\[<&\n]|^\s*([-+#>]|\d+[.)])|^ {4}/;

let renderer = $state.raw<typeof import('./markdown')>();
let loading: Promise<void> | undefined;
let hasFailed = $state(false);

async function load(): Promise<void> {
  try {
    const module = await import('./markdown');
    const style = Object.assign(document.createElement('style'), { textContent: module.STYLE });
    style.dataset.onDemand = '';
    document.head.append(style);
    renderer = module;
  } catch {
    [hasFailed, loading] = [true, undefined];
  }
}

const isMarkdown = ({ format }: TalkStep, source: string): boolean => !!format && MARKUP.test(source);

/** Return whether a step's caption has markup in any language. */
export const needsRenderer = (step: TalkStep): boolean =>
  (typeof step.caption === 'string' ? [step.caption] : Object.values(step.caption)).some((source) =>
    isMarkdown(step, source),
  );

/** Load the renderer if one of these steps needs it. After a failure, the next call retries. */
export function prepareCaptions(steps: readonly TalkStep[]): Promise<void> | undefined {
  return steps.some(needsRenderer) ? (loading ??= track('component', load())) : undefined;
}

/** Return a step's caption, `source`, as HTML: "" while the renderer loads, and undefined if it is plain text. */
export const htmlOf = (step: TalkStep, source: string): string | undefined =>
  isMarkdown(step, source) ? (renderer?.toHtml(source) ?? (hasFailed ? undefined : '')) : undefined;

/** Return it without markup. */
export const plainTextOf = (step: TalkStep, source: string): string =>
  (isMarkdown(step, source) && renderer?.toPlainText(source)) || source;
