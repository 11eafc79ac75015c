/** Encodes a canvas frame by frame, as MP4 if the browser has an H.264 encoder, and otherwise as WebM. */
import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  WebMOutputFormat,
} from 'mediabunny';

const BITS_PER_S = 6_000_000;
/** A still picture is repeated, because players seek badly within a long frame. */
const FRAME_MAX_MS = 250;

/** Encode what the canvas shows each time that `delays` yields a duration in milliseconds. */
export async function encodeVideo(
  canvas: HTMLCanvasElement,
  delays: AsyncIterable<number>,
  unsupportedText: string,
): Promise<Blob> {
  const codec = await getFirstEncodableVideoCodec(['avc', 'vp9', 'vp8'], {
    width: canvas.width,
    height: canvas.height,
    bitrate: BITS_PER_S,
  });
  if (codec === null) throw new Error(unsupportedText);
  const format = codec === 'avc' ? new Mp4OutputFormat() : new WebMOutputFormat();
  const output = new Output({ format, target: new BufferTarget() });
  const source = new CanvasSource(canvas, { codec, bitrate: BITS_PER_S });
  output.addVideoTrack(source);
  await output.start();
  try {
    let ms = 0;
    for await (const delay of delays) {
      const copies = Math.ceil(delay / FRAME_MAX_MS);
      for (let copy = 0; copy < copies; copy++, ms += delay / copies)
        await source.add(ms / 1000, delay / copies / 1000);
    }
  } catch (error) {
    await output.cancel();
    throw error;
  }
  await output.finalize();
  return new Blob([output.target.buffer!], { type: format.mimeType });
}
