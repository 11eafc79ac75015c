/** Replaces the video encoder in the one-script build. The static site loads the real one on first use. */
import type * as Encoder from '../widgets/export/video_encoder';
import { siteCatalog } from './catalog';

export const encodeVideo: typeof Encoder.encodeVideo = async (...parameters) => {
  const { body } = await fetch(siteCatalog()!.video_encoder!);
  const code = await new Response(body!.pipeThrough(new DecompressionStream('gzip'))).text();
  const url = URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
  const encoder = (await import(/* @vite-ignore */ url)) as typeof Encoder;
  URL.revokeObjectURL(url);
  return encoder.encodeVideo(...parameters);
};
