import type { Colours } from '../../widgets/colours';
import type { Band } from './bands';
import type { BarScene, Block, Tone, Label } from './scene';

const TONE_COLOURS: Readonly<Record<Tone, keyof Colours>> = {
  bad: 'bad',
  accent: 'accent-ink',
  plain: 'ink-2',
  faint: 'ink-3',
};

export interface BarOptions {
  width: number;
  unit: number;
  hover: number | null;
  bands: readonly Band[];
}

/** Paint the bar: its blocks, ticks and cursor, with labels above and below. It is 62 px high at unit 1. */
export function paintBar(
  g: CanvasRenderingContext2D,
  colours: Colours,
  scene: BarScene,
  options: BarOptions,
): void {
  const u = options.unit;
  g.clearRect(0, 0, options.width, 64 * u);
  g.fillStyle = colours['surface-3'];
  g.globalAlpha = 0.55;
  g.beginPath();
  g.roundRect(0, 30 * u, options.width, 12 * u, 2);
  g.fill();
  g.globalAlpha = 1;
  for (const block of scene.blocks) paintBlock(g, colours, block, u);
  for (const band of options.bands) {
    g.fillStyle = (colours as Readonly<Record<string, string>>)[band.band] || colours.bad;
    g.fillRect(band.x, (43.5 + 3.5 * band.lane) * u, band.width, 2.5 * u);
  }
  for (const mark of scene.marks) {
    const faint = mark.tone === 'faint';
    g.fillStyle = colours[TONE_COLOURS[mark.tone]];
    g.fillRect(
      mark.x - (faint ? 0.6 : 1),
      (faint ? 25 : 22) * u,
      (faint ? 1.2 : 2) * u,
      (faint ? 5 : 23) * u,
    );
  }
  for (const label of scene.labels) paintLabel(g, colours, label, u);
  if (options.hover !== null) {
    g.fillStyle = colours['ink-3'];
    g.fillRect(options.hover - 0.5, 26 * u, 1, 20 * u);
  }
  paintCursor(g, colours, scene, u);
}

function paintBlock(g: CanvasRenderingContext2D, colours: Colours, block: Block, u: number): void {
  const [y, h] =
    block.kind === 'failing'
      ? [35 * u, 7 * u]
      : block.kind === 'episode'
        ? [26.5 * u, 2 * u]
        : [30 * u, 12 * u];
  g.globalAlpha = block.ahead ? 0.4 : 1;
  if (block.kind === 'leaderless' || block.kind === 'starting') {
    const outage = block.kind === 'leaderless';
    g.save();
    g.beginPath();
    g.rect(block.x, y, block.width, h);
    g.clip();
    g.fillStyle = colours[outage ? 'bad-soft' : 'surface-3'];
    g.fill();
    g.beginPath();
    const step = 6 * Math.SQRT2 * u;
    for (let x = Math.floor((block.x - h) / step) * step; x < block.x + block.width; x += step) {
      g.moveTo(x, y + h);
      g.lineTo(x + h, y);
    }
    g.strokeStyle = colours[outage ? 'bad' : 'ink-3'];
    g.globalAlpha *= 0.75;
    g.lineWidth = 2 * u;
    g.stroke();
    g.restore();
  } else {
    g.fillStyle = colours[block.colour as keyof Colours];
    g.fillRect(block.x, y, Math.max(0, block.width - 1), h);
  }
  g.globalAlpha = 1;
}

function paintLabel(g: CanvasRenderingContext2D, colours: Colours, label: Label, u: number): void {
  const time = label.row === 'below' && label.tone === 'faint';
  g.font = barFont(colours, u, time ? 400 : label.tone === 'plain' ? 500 : 700);
  g.textAlign = 'left';
  g.textBaseline = 'alphabetic';
  g.fillStyle = colours[TONE_COLOURS[label.tone]];
  g.fillText(label.text, label.x, (label.row === 'above' ? 17 : 58) * u);
}

export function barFont(colours: Colours, u: number, weight: number): string {
  return `${weight} ${12 * u}px ${colours['font-ui']}`;
}

/** Paint the cursor: a gold disc when live, and hollow in the past. */
function paintCursor(g: CanvasRenderingContext2D, colours: Colours, scene: BarScene, u: number): void {
  g.strokeStyle = colours.ink;
  g.lineWidth = 2.4 * u;
  g.lineCap = 'round';
  g.beginPath();
  g.moveTo(scene.cursorX, 21 * u);
  g.lineTo(scene.cursorX, 51 * u);
  g.stroke();
  g.beginPath();
  g.arc(scene.cursorX, 36 * u, 7.5 * u, 0, 2 * Math.PI);
  g.fillStyle = scene.live ? colours.accent : colours.surface;
  g.fill();
  g.lineWidth = 2.2 * u;
  g.stroke();
}
