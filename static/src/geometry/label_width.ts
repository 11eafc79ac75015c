const WIDE = /[\p{Script=Han}\u3000-\u303f\uff00-\uffef]/gu;

/** Return a generous estimate of a label's width. */
export const labelWidth = (text: string, fontPx: number): number =>
  (0.54 * text.length + 0.48 * (text.match(WIDE)?.length ?? 0) + 1.3) * fontPx;
