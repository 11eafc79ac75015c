/** Records a panel as a slide-sized video or GIF, with a caption. Frames are drawn one by one, however long each takes. */
import { ui } from '../../i18n';
import { layOut, nextFrame, rasterise, whileCapturing } from './image';

/** Frames are held in memory, so a recording that would exceed `framesMax` gets a lower frame rate. */
const FORMATS = {
  video: { width: 1600, fps: 15, framesMax: 1800 },
  gif: { width: 1280, fps: 8, framesMax: 120 },
};
const GIF_COLOURS = 255;
const SLIDE = { minWidth: 1280, ratio: 16 / 9 };
/** The lines that are reserved for a caption. The length of the page's status line is not known in advance. */
const LINES = { least: 2, status: 3 };
const SETTLE_MAX_MS = 5000;

export type Format = keyof typeof FORMATS;

/** A time range that plays at `speed`, and whose end stays for `restMs`. `caption` replaces the page's, and appears at the end. */
export interface Clip {
  fromUs: number;
  untilUs: number;
  speed: number;
  restMs: number;
  caption?: string;
}

/** Shows a moment of the clip at `index`. */
export type Seek<Result = void> = (us: number, index: number) => Promise<Result>;

/** Record clips of a panel, which takes the shape of a slide meanwhile. Return null if cancelled. */
export async function recordPanel(
  panel: HTMLElement,
  clips: readonly Clip[],
  seek: Seek,
  cancelled: AbortSignal,
  format: Format,
  includesPrivate = false,
): Promise<Blob | null> {
  const { cssText } = panel.style;
  const width = Math.max(SLIDE.minWidth, innerWidth);
  const height = width / SLIDE.ratio;
  panel.style.cssText += `position: fixed; inset: 0; z-index: 10; width: ${width}px; min-height: 0; max-height: none; border: 0; background: var(--surface)`;
  const lines = Math.max(
    LINES.least,
    ...clips.map(({ caption }) =>
      caption === undefined ? LINES.status : layOut(panel, caption).caption.length,
    ),
  );
  const blank = layOut(panel, '', lines);
  const captionTop = height - (blank.height - blank.captionTop);
  panel.style.height = `${captionTop}px`;
  const imageAt: Seek<HTMLCanvasElement> = async (us, index) => {
    const { fromUs, untilUs, caption } = clips[index]!;
    await seek(us, index);
    // A new step may change the layout or load data.
    const deadlineMs = us === fromUs || us === untilUs ? performance.now() + SETTLE_MAX_MS : 0;
    await nextFrame();
    do await nextFrame();
    while (
      performance.now() < deadlineMs &&
      !/settled|playing/.test(document.documentElement.dataset.pageState ?? '')
    );
    return rasterise(
      panel,
      { ...layOut(panel, us < untilUs ? caption && '' : caption, lines), height, captionTop },
      FORMATS[format].width / width,
    );
  };
  try {
    return await whileCapturing(includesPrivate, () => recordImages(clips, imageAt, cancelled, format));
  } finally {
    panel.style.cssText = cssText;
  }
}

/** Return the moment and the clip that each frame shows, and for how many milliseconds. A rest is one frame. */
export function framesOf(
  clips: readonly Clip[],
  format: Format,
): { us: number; index: number; delay: number }[] {
  const { fps, framesMax } = FORMATS[format];
  const lengthMs = ({ fromUs, untilUs, speed }: Clip) => (untilUs - fromUs) / 1000 / speed;
  const delay = Math.max(1000 / fps, clips.reduce((sum, clip) => sum + lengthMs(clip), 0) / framesMax);
  return clips.flatMap((clip, index) => {
    const length = Math.max(clip.restMs > 0 ? 0 : 1, Math.floor(lengthMs(clip) / delay + 1e-9));
    const moving = Array.from({ length }, (_, frame) => ({
      us: Math.round(clip.fromUs + frame * delay * 1000 * clip.speed),
      index,
      delay,
    }));
    return clip.restMs > 0 ? [...moving, { us: clip.untilUs, index, delay: clip.restMs }] : moving;
  });
}

/** Encode the images that `imageAt` returns for the clips. Return null if cancelled. */
async function recordImages(
  clips: readonly Clip[],
  imageAt: Seek<HTMLCanvasElement>,
  cancelled: AbortSignal,
  format: Format,
): Promise<Blob | null> {
  const frames = framesOf(clips, format);
  const first = await imageAt(frames[0]!.us, 0);
  const { width } = FORMATS[format];
  const height = Math.round((width * first.height) / first.width);
  const g = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d', {
    willReadFrequently: true,
  })!;
  g.imageSmoothingQuality = 'high';
  async function* draw(): AsyncIterable<number> {
    for (const [number, { us, index, delay }] of frames.entries()) {
      g.drawImage(number === 0 ? first : await imageAt(us, index), 0, 0, width, height);
      yield delay;
      cancelled.throwIfAborted();
    }
  }
  const encode = format === 'gif' ? encodeGif : (await import('./video_encoder')).encodeVideo;
  const file = await encode(g.canvas, draw(), ui('share-video-unsupported')).catch((error: unknown) =>
    cancelled.aborted ? null : Promise.reject(error),
  );
  return cancelled.aborted ? null : file;
}

export const recordGifOfImages = (
  clips: readonly Clip[],
  imageAt: Seek<HTMLCanvasElement>,
  cancelled: AbortSignal,
) => recordImages(clips, imageAt, cancelled, 'gif');

async function encodeGif(canvas: HTMLCanvasElement, delays: AsyncIterable<number>): Promise<Blob> {
  const [{ Encoder }, { default: workerUrl }] = await Promise.all([
    import('modern-gif'),
    import('modern-gif/worker?url'),
  ]);
  const { width, height } = canvas;
  const encoder = new Encoder({ width, height, maxColors: GIF_COLOURS, workerUrl });
  for await (const delay of delays)
    await encoder.encode({ data: canvas.getContext('2d')!.getImageData(0, 0, width, height).data, delay });
  return encoder.flush('blob');
}
