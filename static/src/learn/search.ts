/** Matches what a reader types, from one term to a whole question, against English and Chinese texts. Pure. */

/** Words that nearly every question has. */
const FILLERS = new Set(
  `a an and are be can could did do does how i if in is it me my of on
  or should the there to what when why will with would`.split(/\s+/),
);
const CHINESE_FILLERS = /为什么|什么|怎么办|怎么样?|怎样|如何|是否|[吗呢的了我会]/g;
const CHINESE_RUN = /\p{Script=Han}+/gu;
const OTHER_WORD = /(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu;
/** An English ending that leaves at least three letters. */
const ENDING = /^(.{3,}?)(?:ing|ies|es|ed|s|y)$/;

const normalized = (text: string): string => text.normalize('NFKC').toLowerCase();

/** Chinese has no spaces, and most of its words have two characters. */
const pairsOf = (run: string): string[] =>
  Array.from({ length: Math.max(1, run.length - 1) }, (_, index) => run.slice(index, index + 2));

function tokensOf(query: string): string[] {
  const text = normalized(query);
  const words = text.match(OTHER_WORD) ?? [];
  const runs = text.replace(CHINESE_FILLERS, ' ').match(CHINESE_RUN) ?? [];
  const tokens = [...words.filter((word) => !FILLERS.has(word)), ...runs.flatMap(pairsOf)];
  // A filler may be all that has been typed so far.
  const wanted = tokens.length > 0 ? tokens : [...words, ...(text.match(CHINESE_RUN) ?? [])];
  // The space makes a word match only at the start of another.
  return [...new Set(wanted)].map((token) =>
    token.match(CHINESE_RUN) ? token : ` ${token.replace(ENDING, '$1')}`,
  );
}

/** Return the share of the query's words that occur in a text, from 0 to 1. */
export function relevance(query: string, text: string): number {
  const tokens = tokensOf(query);
  const plain = normalized(text);
  const searched = [plain.match(CHINESE_RUN)?.join(), ...(plain.match(OTHER_WORD) ?? [])].join(' ');
  return tokens.filter((token) => searched.includes(token)).length / (tokens.length || 1);
}

/** An item must have this many of the query's words, or half of them. One stray word is no match. */
const WORDS_MIN = 2;

/** Return the items that match the query best, in their given order. */
export function bestMatches<Item extends { text: string }>(query: string, items: readonly Item[]): Item[] {
  const scores = items.map(({ text }) => relevance(query, text));
  const best = Math.max(Math.min(0.5, WORDS_MIN / tokensOf(query).length), ...scores);
  return items.filter((_, index) => scores[index] === best);
}
