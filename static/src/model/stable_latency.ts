/** The stable latency of a set's elements, defined as in the report of `synod test`. */

interface Element {
  seq: number;
  acknowledgedUs: number;
  /** The latency after each read that raised it. It is infinite once a final read lacks the element. */
  misses: { seq: number; latencyUs: number }[];
}

export class StableLatencies {
  #elements = new Map<number, Element>();

  acknowledge(seq: number, value: number, acknowledgedUs: number): void {
    this.#elements.set(value, { seq, acknowledgedUs, misses: [] });
  }

  /** Note a read that succeeded. `result` is JSON text, and is ignored unless it is a list. */
  read(seq: number, result: string, invokedUs: number, final: boolean): void {
    if (this.#elements.size === 0 || !result.startsWith('[')) return;
    const seen = new Set(JSON.parse(result) as unknown[]);
    for (const [value, { acknowledgedUs, misses }] of this.#elements) {
      const latencyUs = final ? Infinity : invokedUs - acknowledgedUs;
      if (!seen.has(value) && latencyUs > (misses.at(-1)?.latencyUs ?? 0)) misses.push({ seq, latencyUs });
    }
  }

  /** Return the latencies as known at an entry, in ascending order and without the lost elements. */
  upTo(cursorSeq: number): number[] {
    return [...this.#elements.values()]
      .filter(({ seq }) => seq <= cursorSeq)
      .map(({ misses }) => misses.findLast(({ seq }) => seq <= cursorSeq)?.latencyUs ?? 0)
      .filter(Number.isFinite)
      .sort((a, b) => a - b);
  }
}
