/** The lines and lists of a text slide without Markdown, and of any text while it is typed. Pure. */

/** `marker` is "•" or a number such as "2.", or "" outside a list. `depth` is 1 for an indented item. */
export interface Line {
  marker: string;
  depth: number;
  text: string;
}

/** Chinese text has no space after its enumeration comma. */
const ITEM = /^(\s*)(?:[-*•]\s+|(\d{1,3})(?:[.)]\s+|、\s*))(.*)$/;
const TITLE_MAX = { lines: 3, characters: 160 };

function lineOf(text: string): Line {
  const [, indent, number, item] = ITEM.exec(text) ?? [];
  if (item === undefined) return { marker: '', depth: 0, text };
  return { marker: number ? `${number}.` : '•', depth: indent ? 1 : 0, text: item };
}

/** Split a text into lists and other lines. Each block is one line, or the consecutive items of a list. */
export function blocksOf(text: string): Line[][] {
  const blocks: Line[][] = [];
  for (const line of text.trim() ? text.trimEnd().split(/\r?\n/).map(lineOf) : []) {
    if (line.marker && blocks.at(-1)?.[0]!.marker) blocks.at(-1)!.push(line);
    else blocks.push([line]);
  }
  return blocks;
}

/**
 * Return the text and the caret after Enter in a list item: the next item begins, or an empty item ends the list.
 * In Markdown, that takes a blank line. Return undefined outside a list.
 */
export function breakItem(
  text: string,
  caret: number,
  isMarkdown = false,
): { text: string; caret: number } | undefined {
  const [before, after] = [text.slice(0, caret), text.slice(caret)];
  const line = before.slice(before.lastIndexOf('\n') + 1);
  const item = ITEM.exec(line)?.[3];
  if (item === undefined) return undefined;
  const marker = line.slice(0, line.length - item.length).replace(/\d+/, (number) => `${Number(number) + 1}`);
  const isEmpty = !item && /^(\n|$)/.test(after);
  const start = isEmpty ? before.slice(0, -line.length) + (isMarkdown ? '\n' : '') : `${before}\n${marker}`;
  return { text: start + after, caret: start.length };
}

/** Return the text and the caret without a marker that was just typed after the one that Enter had added, or undefined. */
export function withoutSecondMarker(
  text: string,
  caret: number,
): { text: string; caret: number } | undefined {
  const typed = /(?:^|\n) *(?:- (- )|\* (\* )|(\d+\. )\3)$/.exec(text.slice(0, caret));
  const start = caret - (typed?.slice(1).find(Boolean)?.length ?? 0);
  return typed ? { text: text.slice(0, start) + text.slice(caret), caret: start } : undefined;
}

/** Return whether a text is short and plain enough to be the subtitle of a title slide. `html` is its rendered Markdown. */
export function isSubtitle(text: string, html = ''): boolean {
  const lines = blocksOf(text).flat();
  return (
    !/<(pre|table|blockquote|[ou]l|h\d)\b|<math display="block"/.test(html) &&
    lines.length <= TITLE_MAX.lines &&
    text.length <= TITLE_MAX.characters &&
    lines.every(({ marker }) => !marker)
  );
}
