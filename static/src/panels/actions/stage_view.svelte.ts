import type { Family } from '../../model/message_styles';

/** How this viewer has chosen to see the stage. */
class StageView {
  /** The usual drawing, the canvas with every machine of a large cluster, or the tables. */
  mode = $state<'drawing' | 'machines' | 'list'>('drawing');
  /** The message families that are not drawn. */
  hidden = $state.raw<ReadonlySet<Family>>(new Set());

  toggleMode(mode: 'machines' | 'list'): void {
    this.mode = this.mode === mode ? 'drawing' : mode;
  }

  toggleFamily(family: Family): void {
    const wasHidden = this.hidden.has(family);
    this.hidden = new Set([...this.hidden, family].filter((one) => one !== family || !wasHidden));
  }
}

export const stageView = new StageView();
