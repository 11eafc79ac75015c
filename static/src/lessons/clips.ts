/** Plans a video of a whole demo. */
import type { Talk } from '../contract/rest.gen';
import type { Clip } from '../widgets/export/video';
import { readingTimeMs, speedFor } from './pace';
import { startOf, textOf } from '../demos/talk';

/** Return a clip for each step, which plays its lead-in and then rests for as long as its caption takes to read. */
export function clipsOf(talk: Talk): Clip[] {
  return talk.steps.map(({ at_us, caption }, index) => ({
    fromUs: startOf(talk, index),
    untilUs: at_us,
    speed: speedFor(startOf(talk, index), at_us, talk.speed),
    restMs: readingTimeMs(textOf(caption), 'normal'),
    caption: textOf(caption),
  }));
}
