import type { Colours } from './colours';
import type { MessageStyle } from '../model/message_styles';

/** Draw a message glyph. Its dimensions are given for `size` 14 and scaled. */
export function drawGlyph(
  g: CanvasRenderingContext2D,
  colours: Colours,
  style: MessageStyle,
  size: number,
  angle: number,
): void {
  const s = (size / 14) * style.size;
  g.save();
  const line = 2.2 * s;
  const inset = style.hollow ? 0.86 : 1;
  g.lineJoin = 'round';
  g.beginPath();
  if (style.shape === 'triangle') {
    g.rotate(angle);
    trace(g, [
      [13 * s * inset, 0],
      [-7.7 * s * inset, 7.5 * s * inset],
      [-7.7 * s * inset, -7.5 * s * inset],
    ]);
  } else if (style.shape === 'square') square(g, 6.2 * s * inset, 1.5 * s);
  else if (style.shape === 'dot') g.arc(0, 0, 4.3 * s * (style.hollow ? 0.8 : 1), 0, 2 * Math.PI);
  else if (style.shape === 'pill')
    g.roundRect(-9.6 * s * inset, -4.8 * s * inset, 19.2 * s * inset, 9.6 * s * inset, 4.8 * s);
  else if (style.shape === 'hexagon') hexagon(g, 7.6 * s * inset);
  else g.arc(0, 0, 6.6 * s, 0, 2 * Math.PI);
  paintForm(g, colours, style, line);
  if (style.shape === 'bar') noEntry(g, colours, s);
  g.restore();
}

/** Paint the current path: solid with a surface-coloured halo, or hollow with an outline. */
function paintForm(g: CanvasRenderingContext2D, colours: Colours, style: MessageStyle, line: number): void {
  const hue = colours[style.hue];
  g.fillStyle = style.hollow ? colours.surface : hue;
  g.strokeStyle = style.hollow ? hue : colours.surface;
  g.lineWidth = style.hollow ? line : 1.5;
  if (!style.hollow) g.stroke();
  g.fill();
  if (style.hollow) g.stroke();
}

function noEntry(g: CanvasRenderingContext2D, colours: Colours, s: number): void {
  g.beginPath();
  g.moveTo(-3.4 * s, 0);
  g.lineTo(3.4 * s, 0);
  g.strokeStyle = colours.surface;
  g.lineWidth = 2.4 * s;
  g.lineCap = 'round';
  g.stroke();
}

function trace(g: CanvasRenderingContext2D, points: readonly (readonly [number, number])[]): void {
  points.forEach(([x, y], i) => (i === 0 ? g.moveTo(x, y) : g.lineTo(x, y)));
  g.closePath();
}

const square = (g: CanvasRenderingContext2D, half: number, corner: number): void =>
  g.roundRect(-half, -half, half * 2, half * 2, corner);

function hexagon(g: CanvasRenderingContext2D, radius: number): void {
  const points = [30, 90, 150, 210, 270, 330].map((degrees) => {
    const angle = (degrees * Math.PI) / 180;
    return [radius * Math.cos(angle), radius * Math.sin(angle)] as const;
  });
  trace(g, points);
}

export function drawCross(g: CanvasRenderingContext2D, colours: Colours, half: number): void {
  g.beginPath();
  g.moveTo(-half, -half);
  g.lineTo(half, half);
  g.moveTo(half, -half);
  g.lineTo(-half, half);
  g.lineCap = 'round';
  g.strokeStyle = colours.surface;
  g.lineWidth = half * 1.1;
  g.stroke();
  g.strokeStyle = colours.bad;
  g.lineWidth = half * 0.5;
  g.stroke();
}
