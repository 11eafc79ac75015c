/** Turns a user's file into the picture of a slide. */
import { IMAGE_BYTES_MAX, IMAGES_BYTES_MAX } from '../contract/constants.gen';
import type { Talk } from '../contract/rest.gen';
import { slideText } from '../talks/slide';

export const IMAGE_TYPES = ['image/png', 'image/jpeg', 'image/webp'];
const MB = 1_000_000;
const FILE_MB_MAX = 20;
/** A picture is never shown wider than a projector. */
const SIDE_MAX_PX = 1_920;
const LOSSLESS_BYTES_MAX = 300_000;
/** Safari cannot write WebP, and returns a PNG for it. */
const LOSSY = [
  ['image/webp', 0.85],
  ['image/jpeg', 0.85],
  ['image/jpeg', 0.5],
] as const;

const bytesOf = (url: string): number => ((url.length - url.indexOf(',') - 1) * 3) / 4;

/** Draw it on white, because a transparent diagram would be lost on a dark slide. */
async function draw(file: File): Promise<HTMLCanvasElement> {
  const bitmap = await createImageBitmap(file).catch(() => {
    throw new Error(slideText('image-type', { name: file.name }));
  });
  const scale = Math.min(1, SIDE_MAX_PX / Math.max(bitmap.width, bitmap.height));
  const [width, height] = [Math.ceil(bitmap.width * scale), Math.ceil(bitmap.height * scale)];
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const g = canvas.getContext('2d')!;
  Object.assign(g, { fillStyle: 'white', imageSmoothingQuality: 'high' }).fillRect(0, 0, width, height);
  g.drawImage(bitmap, 0, 0, width, height);
  bitmap.close();
  return canvas;
}

/** Return a file as a data URL, at a slide's size and without its metadata. Throws a user-facing Error. */
export async function readImage(file: File): Promise<string> {
  const { name, size, type } = file;
  if (!IMAGE_TYPES.includes(type)) throw new Error(slideText('image-type', { name }));
  if (size > FILE_MB_MAX * MB) throw new Error(slideText('image-large', { name, most: FILE_MB_MAX }));
  const canvas = await draw(file);
  const lossless = type === 'image/png' ? canvas.toDataURL() : undefined;
  if (lossless && bytesOf(lossless) <= LOSSLESS_BYTES_MAX) return lossless;
  for (const [format, quality] of LOSSY) {
    const url = canvas.toDataURL(format, quality);
    if (url.startsWith(`data:${format}`) && bytesOf(url) <= IMAGE_BYTES_MAX) return url;
  }
  throw new Error(slideText('image-detailed', { name, most: IMAGE_BYTES_MAX / MB }));
}

/** Throw a user-facing Error unless a talk has room for another picture, in place of that of the step at `replaced`. */
export function requireRoom(talk: Talk, url: string, replaced: number): void {
  const ids = new Set(
    talk.steps.flatMap(({ image }, index) => (image && index !== replaced ? image.id : [])),
  );
  const urls = [...ids].map((id) => talk.images![id]!);
  const total = [...urls, url].reduce((sum, one) => sum + bytesOf(one), 0);
  if (total > IMAGES_BYTES_MAX) throw new Error(slideText('images-full', { most: IMAGES_BYTES_MAX / MB }));
}
