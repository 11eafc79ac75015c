/** Redirects uPlot's drawing to another context. uPlot draws with Path2D, whose shapes the SVG export cannot read. */

type Brush = CanvasRenderingContext2D;
type Methods = Record<string, (...values: unknown[]) => void>;

const PATH_METHODS = ['moveTo', 'lineTo', 'rect', 'arc', 'arcTo', 'closePath'];

class RecordedPath {
  calls: [name: string, values: unknown[]][];

  constructor(original?: RecordedPath) {
    this.calls = [...(original?.calls ?? [])];
    for (const name of PATH_METHODS)
      (this as unknown as Methods)[name] = (...values) => void this.calls.push([name, values]);
  }
}

/** Run `draw`, which must be synchronous, and send what it draws on `source` to `target`. `source` is unusable afterwards. */
export function redirect(source: Brush, target: Brush, draw: () => void): void {
  const [from, to] = [source, target] as unknown as [Methods, Methods];
  for (const name of ['save', 'restore', 'translate', 'beginPath', ...PATH_METHODS]) {
    const original = from[name]!.bind(source);
    from[name] = (...values) => (original(...values), to[name]!(...values));
  }
  for (const name of ['fill', 'stroke', 'clip'])
    from[name] = (path) => {
      const { fillStyle, strokeStyle, lineWidth, lineCap, lineJoin, globalAlpha } = source;
      Object.assign(target, { fillStyle, strokeStyle, lineWidth, lineCap, lineJoin, globalAlpha });
      target.setLineDash(source.getLineDash());
      if (path instanceof RecordedPath) {
        target.beginPath();
        for (const [method, values] of path.calls) to[method]!(...values);
      }
      to[name]!();
    };
  const original = Path2D;
  Object.assign(globalThis, { Path2D: RecordedPath });
  try {
    draw();
  } finally {
    Object.assign(globalThis, { Path2D: original });
  }
}
