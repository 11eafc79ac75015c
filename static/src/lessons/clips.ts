/** Plans a video of a whole demo. */
import type { Talk } from '../contract/rest.gen';
import type { Clip } from '../widgets/export/video';
import { leadInSpeed, readingTimeMs } from './pace';
import { startOf, textOf, wordsOf } from '../demos/talk';

/** Return a clip for each step, which plays its lead-in and then rests for as long as its caption takes to read. */
export function clipsOf(talk: Talk): Clip[] {
  return talk.steps.map((step, index) => ({
    fromUs: startOf(talk, index),
    untilUs: step.at_us,
    speed: leadInSpeed(talk, index),
    restMs: readingTimeMs(wordsOf(step) + textOf(step.comparison?.sentence ?? ''), 'normal'),
    caption: wordsOf(step),
  }));
}
