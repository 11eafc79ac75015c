/** Plans a video of a whole demo. */
import type { Talk } from '../contract/rest.gen';
import type { Clip } from '../widgets/export/video';
import { leadInSpeed, readingTimeMs } from './pace';
import { startOf, textOf } from '../demos/talk';

/** Return a clip for each step, which plays its lead-in and then rests for as long as its caption takes to read. */
export function clipsOf(talk: Talk): Clip[] {
  return talk.steps.map(({ at_us, caption, comparison }, index) => ({
    fromUs: startOf(talk, index),
    untilUs: at_us,
    speed: leadInSpeed(talk, index),
    restMs: readingTimeMs(textOf(caption) + textOf(comparison?.sentence ?? ''), 'normal'),
    caption: textOf(caption),
  }));
}
