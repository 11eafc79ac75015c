/** The keys of every player of a talk. A clicker sends PageDown and PageUp or arrows, and "." or B to blank the screen. */
import type { KeyBinding } from './keys.svelte';

const KEYS = {
  next: ['ArrowRight', 'ArrowDown', 'PageDown', ' '],
  back: ['ArrowLeft', 'ArrowUp', 'PageUp'],
  first: ['Home'],
  last: ['End'],
  blank: ['.', 'b'],
};

export type SlideAction = keyof typeof KEYS;

/** Return the bindings, which override the other uses of their keys while `applies`. Shift+Space goes back. */
export function slideKeys(
  act: (action: SlideAction) => void,
  applies: (key: string, action: SlideAction) => boolean = () => true,
): KeyBinding[] {
  return (Object.keys(KEYS) as SlideAction[]).flatMap((action) =>
    KEYS[action].map((key) => ({
      key,
      label: `key-lesson-${action}`,
      group: 'time',
      first: true,
      when: () => applies(key, action),
      run: ({ shiftKey }) => act(shiftKey && key === ' ' ? 'back' : action),
    })),
  );
}
