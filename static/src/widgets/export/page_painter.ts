/** Converts a DOM subtree to plain SVG shapes and text. Slide and drawing programs cannot show the HTML inside a `snapshot`. */
import { OMITTED } from './snapshot';
import type { SvgBrush } from './svg_brush';

/** What stays on one line. Chinese may wrap after any character. */
const WORDS = /(?:\p{Script=Han}|[^\s\p{Script=Han}]+)\s*/gu;
const CLIPPING_OVERFLOW = new Set(['hidden', 'clip', 'auto', 'scroll']);

/** `recordings` holds what each canvas has drawn, and `bitmaps` the pictures and formulas, which have no shapes. */
export class PagePainter {
  /** Sticky headers, which are painted over their lists. */
  #sticky: Element[] = [];

  constructor(
    private g: SvgBrush,
    private recordings: ReadonlyMap<HTMLCanvasElement, SvgBrush>,
    private bitmaps: ReadonlyMap<Element, HTMLCanvasElement>,
  ) {}

  /** Paint an element with its top left corner at the context's origin. */
  paint(element: Element): void {
    const { left, top } = element.getBoundingClientRect();
    this.#withSavedState(() => {
      this.g.translate(-left, -top);
      this.#paintElement(element);
    });
  }

  #withSavedState(work: () => void): void {
    this.g.save();
    work();
    this.g.restore();
  }

  #paintElement(element: Element, above = false): void {
    const style = getComputedStyle(element);
    if (style.position === 'sticky' && !above) return void this.#sticky.push(element);
    const box = element.getBoundingClientRect();
    if (element.matches(OMITTED) || style.display === 'none' || style.visibility === 'hidden' || style.opacity === '0') return;
    this.#withSavedState(() => {
      this.g.globalAlpha *= Number(style.opacity);
      if (element instanceof SVGSVGElement) return this.#paintSvg(element);
      const bitmap = this.bitmaps.get(element);
      if (bitmap) return this.g.drawImage(bitmap, box.left, box.top, box.width, box.height);
      this.#paintBox(box, style);
      if (element instanceof HTMLCanvasElement) return this.#paintCanvas(element, box);
      if (element instanceof HTMLInputElement || element instanceof HTMLSelectElement || element instanceof HTMLTextAreaElement) return this.#paintField(element, box, style);
      if (!CLIPPING_OVERFLOW.has(style.overflowX) && !CLIPPING_OVERFLOW.has(style.overflowY)) return this.#paintChildren(element, style);
      this.g.beginPath();
      this.g.rect(box.left, box.top, box.width, box.height);
      this.g.clip();
      const outside = this.#sticky;
      this.#sticky = [];
      this.#paintChildren(element, style);
      for (const head of this.#sticky.splice(0)) this.#paintElement(head, true);
      this.#sticky = outside;
    });
  }

  #paintChildren(element: Element, style: CSSStyleDeclaration): void {
    for (const child of element.childNodes) {
      if (child instanceof Element) this.#paintElement(child);
      else if (child instanceof Text && child.data.trim() !== '') this.#paintText(child, style);
    }
    // A positioned `::after` is a marker, such as the log's commit bar.
    const after = getComputedStyle(element, '::after');
    if (after.content !== '""' || after.position !== 'absolute' || style.position === 'static') return;
    const { left, top } = element.getBoundingClientRect();
    this.#paintBox(new DOMRect(left + parseFloat(after.left), top + parseFloat(after.top), parseFloat(after.width), parseFloat(after.height)), after);
  }

  #paintCanvas(canvas: HTMLCanvasElement, { left, top, width, height }: DOMRect): void {
    const drawn = this.recordings.get(canvas);
    if (drawn !== undefined) this.g.drawSvg(drawn, left, top, width, height);
    else if (canvas.width > 0 && canvas.height > 0) this.g.drawImage(canvas, left, top, width, height);
  }

  #paintBox({ left, top, width, height }: DOMRect, style: CSSStyleDeclaration): void {
    const { g } = this;
    const corner = style.borderTopLeftRadius;
    const radius = Math.min((parseFloat(corner) || 0) * (corner.endsWith('%') ? width / 100 : 1), width / 2, height / 2);
    // Highlights are rings: shadows without offset or blur, of which the first is on top.
    for (const [, colour, spread] of [...style.boxShadow.matchAll(/(\w+\([^)]*\)) 0px 0px 0px ([\d.]+)px(?! inset)/g)].reverse()) {
      const wide = Number(spread);
      this.#setStroke({ wide, colour: colour!, lineStyle: 'solid' });
      g.beginPath();
      g.roundRect(left - wide / 2, top - wide / 2, width + wide, height + wide, radius + wide / 2);
      if (wide > 0) g.stroke();
    }
    if (!/^transparent$|, 0\)$|\/ 0\)$/.test(style.backgroundColor)) {
      g.fillStyle = style.backgroundColor;
      g.beginPath();
      g.roundRect(left, top, width, height, radius);
      g.fill();
    }
    const sides = (['Top', 'Right', 'Bottom', 'Left'] as const).map((side) => ({ wide: style[`border${side}Style`] === 'none' ? 0 : parseFloat(style[`border${side}Width`]), colour: style[`border${side}Color`], lineStyle: style[`border${side}Style`] }));
    // The log draws a partition as a dashed background.
    const dashes = /^repeating-linear-gradient\((?:to right|90deg), (\w+\([^)]*\))/.exec(style.backgroundImage);
    if (dashes) sides[0] = { wide: 1, colour: dashes[1]!, lineStyle: 'dashed' };
    const [first] = sides as [(typeof sides)[0]];
    if (sides.every(({ wide }) => wide === 0)) return;
    if (sides.every(({ wide, colour }) => wide === first.wide && colour === first.colour)) {
      this.#setStroke(first);
      g.beginPath();
      g.roundRect(left + first.wide / 2, top + first.wide / 2, width - first.wide, height - first.wide, Math.max(0, radius - first.wide / 2));
      return g.stroke();
    }
    const [right, bottom] = [left + width, top + height];
    const ends = [[left, top, right, top], [right, top, right, bottom], [left, bottom, right, bottom], [left, top, left, bottom]] as const;
    sides.forEach((side, at) => {
      if (side.wide === 0) return;
      const [x0, y0, x1, y1] = ends[at]!;
      const [inX, inY] = [[0, 1], [-1, 0], [0, -1], [1, 0]][at]!.map((way) => (way * side.wide) / 2) as [number, number];
      this.#setStroke(side);
      g.beginPath();
      g.moveTo(x0 + inX, y0 + inY);
      g.lineTo(x1 + inX, y1 + inY);
      g.stroke();
    });
  }

  #setStroke({ wide, colour, lineStyle }: { wide: number; colour: string; lineStyle: string }): void {
    this.g.strokeStyle = colour;
    this.g.lineWidth = wide;
    this.g.setLineDash(lineStyle === 'dashed' ? [3 * wide, 2 * wide] : lineStyle === 'dotted' ? [wide, wide] : []);
  }

  /** Paint a text node line by line, at the positions that the browser laid out. */
  #paintText(node: Text, style: CSSStyleDeclaration): void {
    const range = document.createRange();
    const content = node.data.trim();
    range.setStart(node, node.data.indexOf(content));
    range.setEnd(node, node.data.indexOf(content) + content.length);
    const rects = range.getClientRects();
    if (rects.length === 1) return this.#paintLine(content, rects[0]!, style);
    let line: { text: string; box: DOMRect } | undefined;
    for (const { 0: word, index } of node.data.matchAll(WORDS)) {
      range.setStart(node, index);
      range.setEnd(node, index + word.trimEnd().length);
      const box = range.getBoundingClientRect();
      if (line !== undefined && Math.abs(line.box.top - box.top) < 2) {
        line = { text: line.text + word, box: new DOMRect(line.box.left, line.box.top, box.right - line.box.left, line.box.height) };
        continue;
      }
      if (line !== undefined) this.#paintLine(line.text, line.box, style);
      line = { text: word, box };
    }
    if (line !== undefined) this.#paintLine(line.text, line.box, style);
  }

  #paintLine(text: string, { left, top, width, height }: DOMRect, style: CSSStyleDeclaration, colour = style.color): void {
    if (width === 0) return;
    const { g } = this;
    const content = style.whiteSpace.startsWith('pre') ? text.trimEnd() : text.replace(/\s+/g, ' ').trim();
    Object.assign(g, { font: `${style.fontStyle} ${style.fontWeight} ${style.fontSize} ${style.fontFamily}`, fillStyle: colour, textAlign: 'left', textBaseline: 'alphabetic' });
    const displayText = style.textTransform === 'uppercase' ? content.toUpperCase() : style.textTransform === 'capitalize' ? content.replace(/\b\p{L}/gu, (letter) => letter.toUpperCase()) : content;
    const { fontBoundingBoxAscent: above, fontBoundingBoxDescent: below } = g.measureText(displayText);
    const y = top + (height - above - below) / 2 + above;
    g.fillText(displayText, left, y, width);
    g.fillStyle = style.textDecorationColor;
    if (style.textDecorationLine !== 'none') g.fillRect(left, style.textDecorationLine === 'underline' ? y + 2.5 : top + height / 2, width, 1);
  }

  #paintField(field: HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement, box: DOMRect, style: CSSStyleDeclaration): void {
    const { g } = this;
    if (field.type === 'checkbox' || field.type === 'radio') {
      const on = (field as HTMLInputElement).checked;
      Object.assign(g, { strokeStyle: style.color, fillStyle: style.color, lineWidth: 1 });
      g.strokeRect(box.left + 0.5, box.top + 0.5, box.width - 1, box.height - 1);
      if (on) g.fillRect(box.left + 3, box.top + 3, box.width - 6, box.height - 6);
      return;
    }
    if (field.type === 'range') return;
    const text = field instanceof HTMLSelectElement ? (field.selectedOptions[0]?.text ?? '') : field.value || field.placeholder;
    const [before, height] = [parseFloat(style.paddingLeft) + 2, parseFloat(style.fontSize) * 1.3];
    if (text !== '') this.#paintLine(text, new DOMRect(box.left + before, box.top + (box.height - height) / 2, box.width - before, height), style);
  }

  /** Paint the shapes and text of an inline SVG, such as an icon or a small chart. */
  #paintSvg(svg: SVGSVGElement): void {
    for (const shape of svg.querySelectorAll<SVGGraphicsElement>('path, circle, rect, line, polygon, text')) {
      const matrix = shape.getScreenCTM();
      if (matrix === null) continue;
      const style = getComputedStyle(shape);
      if (shape instanceof SVGTextElement) {
        this.#paintLine(shape.textContent ?? '', shape.getBoundingClientRect(), style, style.fill);
        continue;
      }
      this.#withSavedState(() => {
        const { g } = this;
        const { a, b, c, d, e, f } = matrix;
        g.transform(a, b, c, d, e, f);
        g.globalAlpha *= Number(style.opacity);
        const strokeScale = style.vectorEffect === 'non-scaling-stroke' ? Math.sqrt(Math.abs(a * d - b * c)) : 1;
        Object.assign(g, { fillStyle: style.fill, strokeStyle: style.stroke, lineWidth: parseFloat(style.strokeWidth) / strokeScale, lineCap: style.strokeLinecap, lineJoin: style.strokeLinejoin });
        g.setLineDash(dashesOf(shape as SVGGeometryElement, style));
        const path = pathOf(shape);
        if (style.fill !== 'none') g.fill(path);
        if (style.stroke !== 'none') g.stroke(path);
      });
    }
  }
}

/** Return a shape's dash pattern in user units. The `pathLength` attribute changes the unit of `stroke-dasharray`. */
function dashesOf(shape: SVGGeometryElement, style: CSSStyleDeclaration): number[] {
  if (style.strokeDasharray === 'none') return [];
  const scale = shape.hasAttribute('pathLength') ? shape.getTotalLength() / shape.pathLength.baseVal : 1;
  return style.strokeDasharray.split(/[ ,]+/).map((length) => parseFloat(length) * scale);
}

function pathOf(shape: SVGGraphicsElement): string {
  const value = (name: string): number => parseFloat(shape.getAttribute(name) ?? '0') || 0;
  const [x, y, width, height] = ['x', 'y', 'width', 'height'].map(value) as [number, number, number, number];
  if (shape instanceof SVGCircleElement) {
    const [cx, cy, r] = ['cx', 'cy', 'r'].map(value) as [number, number, number];
    // Start on the right, as SVG does, so that dashes are in the same place.
    return `M${cx + r} ${cy}a${r} ${r} 0 1 1 ${-2 * r} 0a${r} ${r} 0 1 1 ${2 * r} 0`;
  }
  if (shape instanceof SVGRectElement) {
    const r = Math.min(value('rx'), width / 2, height / 2);
    const [w, h, corner] = [width - 2 * r, height - 2 * r, `a${r} ${r} 0 0 1 `];
    return `M${x + r} ${y}h${w}${corner}${r} ${r}v${h}${corner}${-r} ${r}h${-w}${corner}${-r} ${-r}v${-h}${corner}${r} ${-r}z`;
  }
  if (shape instanceof SVGLineElement) return `M${value('x1')} ${value('y1')}L${value('x2')} ${value('y2')}`;
  if (shape instanceof SVGPolygonElement) return `M${shape.getAttribute('points')}z`;
  return shape.getAttribute('d') ?? '';
}
