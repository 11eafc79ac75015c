/** Records a panel as a slide-sized video or GIF, with a caption. */
import { PagePainter } from './page_painter';
import { layOut, nextFrame, paint, atExportResolution } from './image';

const VIDEO_TYPE = 'video/webm';
const VIDEO_BITS_PER_S = 8_000_000;
const SLICE_MS = 100;
/** The maximum size of a video that has no frames. */
const HEAD_BYTES = 500;
/** The lines that are reserved for a caption, unless a clip's needs more. */
const LINES = 2;
/** 16:9 sizes: the largest that a browser can record in real time, and the largest that keeps a GIF shareable. */
const SLIDE = { webm: [1600, 900], gif: [1280, 720] } as const;
/** A higher frame rate would enlarge the file with little benefit. */
const GIF_FPS = 8;
const GIF_COLOURS = 255;
/** All frames are held in memory until encoding, so longer ranges get a lower frame rate. */
const GIF_FRAMES_MAX = 120;

export const canRecordVideo = (): boolean => globalThis.MediaRecorder?.isTypeSupported(VIDEO_TYPE) ?? false;

/** A time range that plays at `speed`, and whose end stays for `restMs`. `caption` replaces the page's. */
export interface Clip {
  fromUs: number;
  untilUs: number;
  speed: number;
  restMs: number;
  caption?: string;
}

/** Shows a moment of the clip at `index`. */
export type Seek = (us: number, index: number) => Promise<void>;

/** A slide with a panel scaled to fit. */
class Slide {
  readonly canvas = document.createElement('canvas');
  readonly #g: CanvasRenderingContext2D;
  readonly #painter: PagePainter;
  readonly #lines: number;

  constructor(private panel: HTMLElement, [width, height]: readonly [number, number], clips: readonly Clip[]) {
    this.#lines = Math.max(LINES, ...clips.map(({ caption = '' }) => layOut(panel, caption).caption.length));
    Object.assign(this.canvas, { width, height });
    this.#g = this.canvas.getContext('2d', { willReadFrequently: height < SLIDE.webm[1] })!;
    this.#painter = new PagePainter(this.#g);
  }

  draw({ caption }: Clip): void {
    const sheet = layOut(this.panel, caption, this.#lines);
    const { width, height } = this.canvas;
    const scale = Math.min(width / sheet.width, height / sheet.height);
    const g = this.#g;
    g.setTransform(1, 0, 0, 1, 0, 0);
    g.fillStyle = sheet.colours.surface;
    g.fillRect(0, 0, width, height);
    g.setTransform(scale, 0, 0, scale, (width - scale * sheet.width) / 2, (height - scale * sheet.height) / 2);
    paint(sheet, g, this.#painter);
  }
}

/** Record clips as WebM in real time, or return null if cancelled. `play` starts one, and returns a function that says when it has ended. */
export const recordWebm = (panel: HTMLElement, clips: readonly Clip[], seek: Seek, play: (clip: Clip) => () => boolean, cancelled: AbortSignal): Promise<Blob | null> =>
  atExportResolution(async () => {
    const slide = new Slide(panel, SLIDE.webm, clips);
    await seek(clips[0]!.fromUs, 0);
    slide.draw(clips[0]!);
    const recorder = new MediaRecorder(slide.canvas.captureStream(), { mimeType: VIDEO_TYPE, videoBitsPerSecond: VIDEO_BITS_PER_S });
    const chunks: Blob[] = [];
    recorder.ondataavailable = ({ data }) => void chunks.push(data);
    const ended = new Promise((resolve) => (recorder.onstop = resolve));
    const recordUntil = async (clip: Clip, until: () => boolean): Promise<void> => {
      while (!until() && !cancelled.aborted) {
        await nextFrame();
        slide.draw(clip);
      }
    };
    recorder.start(SLICE_MS);
    // Wait for the first frame, or a slow machine would miss the start.
    await recordUntil(clips[0]!, () => chunks.some(({ size }) => size > HEAD_BYTES));
    for (const [index, clip] of clips.entries()) {
      if (cancelled.aborted) break;
      await seek(clip.fromUs, index);
      if (clip.fromUs < clip.untilUs) await recordUntil(clip, play(clip));
      await seek(clip.untilUs, index);
      const untilMs = performance.now() + clip.restMs;
      await recordUntil(clip, () => performance.now() >= untilMs);
    }
    recorder.stop();
    await ended;
    return cancelled.aborted ? null : new Blob(chunks, { type: VIDEO_TYPE });
  });

/** Render clips as an animated GIF, however long each frame takes. Return null if cancelled. */
export const recordGif = (panel: HTMLElement, clips: readonly Clip[], seek: Seek, cancelled: AbortSignal): Promise<Blob | null> =>
  atExportResolution(() => {
    const slide = new Slide(panel, SLIDE.gif, clips);
    return recordGifOfImages(clips, async (us, index) => {
      await seek(us, index);
      await nextFrame();
      // A new emphasis changes the layout, which takes another frame.
      await nextFrame();
      slide.draw(clips[index]!);
      return slide.canvas;
    }, cancelled);
  });

/** Return the frames of a GIF: the moment and the clip that each shows, and for how long. A rest is one frame. */
export function gifFrames(clips: readonly Clip[]): { us: number; index: number; delay: number }[] {
  const lengthMs = ({ fromUs, untilUs, speed }: Clip) => (untilUs - fromUs) / 1000 / speed;
  const delay = Math.max(1000 / GIF_FPS, clips.reduce((sum, clip) => sum + lengthMs(clip), 0) / GIF_FRAMES_MAX);
  return clips.flatMap((clip, index) => {
    const length = Math.max(clip.restMs > 0 ? 0 : 1, Math.floor(lengthMs(clip) / delay));
    const moving = Array.from({ length }, (_, frame) => ({ us: Math.round(clip.fromUs + frame * delay * 1000 * clip.speed), index, delay }));
    return clip.restMs > 0 ? [...moving, { us: clip.untilUs, index, delay: clip.restMs }] : moving;
  });
}

/** Encode the images that `imageAt` returns for the clips as an animated GIF. Return null if cancelled. */
export async function recordGifOfImages(clips: readonly Clip[], imageAt: (us: number, index: number) => Promise<HTMLCanvasElement>, cancelled: AbortSignal): Promise<Blob | null> {
  const [{ Encoder }, { default: workerUrl }] = await Promise.all([import('modern-gif'), import('modern-gif/worker?url')]);
  const frames = gifFrames(clips);
  let image = await imageAt(frames[0]!.us, 0);
  const [width, height] = [SLIDE.gif[0], Math.round((SLIDE.gif[0] * image.height) / image.width)];
  const g = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d', { willReadFrequently: true })!;
  g.imageSmoothingQuality = 'high';
  const encoder = new Encoder({ width, height, maxColors: GIF_COLOURS, workerUrl });
  for (const [number, { us, index, delay }] of frames.entries()) {
    if (number > 0) image = await imageAt(us, index);
    if (cancelled.aborted) return null;
    g.drawImage(image, 0, 0, width, height);
    await encoder.encode({ data: g.getImageData(0, 0, width, height).data, delay });
  }
  const gif = await encoder.flush('blob');
  return cancelled.aborted ? null : gif;
}
