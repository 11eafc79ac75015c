/** What the speaker can do during a talk. */
import { deck } from '../deck.svelte';
import { openNotesWindow, speakerChannel } from '../notes';
import { playlist } from '../playlist.svelte';
import { previousRun, rememberRun } from '../previous_run';
import { ui } from '../../i18n';
import type { AppState } from '../../page/app.svelte';
import { enterFullScreen } from '../../page/full_screen';
import { leaveIfNavigated, showPage } from '../../page/pages';
import { presentStage } from '../../page/present';
import type { SlideAction } from '../../page/slide_keys';
import { can } from '../../wire/backend';
import { course } from './course.svelte';

class Speaker {
  /** The channel to this tab's notes window, once one has been opened. */
  channel = $state(speakerChannel());
  isBlank = $state(false);

  /** Open a demo at the user's request to present it. */
  async present(app: AppState, id: string): Promise<void> {
    await this.open(app, id);
    // Until then, the page is at another run, which a class must not be shown.
    if (course.lesson?.id === id && app.view === 'present') app.presentations++;
  }

  /** Start a demo in presenter mode. It waits for the clicker. */
  async open(app: AppState, id: string): Promise<void> {
    rememberRun(app);
    course.pace = 'off';
    if (can('explore')) presentStage(app);
    enterFullScreen();
    playlist.setQueued(id, false);
    await course.start(app, id);
    leaveIfNavigated(app);
  }

  /** Handle a slide key. While the screen is blank, any slide key only restores it. */
  act(app: AppState, action: SlideAction): void {
    if (this.isBlank || action === 'blank') return deck.setBlank((this.isBlank = !this.isBlank));
    if (action === 'first' || action === 'last')
      return void course.goToStep(app, action === 'first' ? 0 : Infinity);
    const by = action === 'next' ? 1 : -1;
    if (deck.isShown && !course.canMove(app, by)) deck.move(by);
    else if (course.talk || by < 0) course.move(app, by);
    else course.advance(app);
  }

  openNotes(app: AppState): void {
    const channel = openNotesWindow();
    if (channel === null) app.toasts.error(ui('demo-notes-blocked'));
    else this.channel = channel;
  }

  /** Close the talk, and return to a run that can be played, or else to the list of talks. */
  async exit(app: AppState): Promise<void> {
    if (!can('explore')) return showPage(app, 'demos');
    course.pauseBranch(app);
    const outcome =
      previousRun &&
      (await app.navigate({
        run: previousRun,
        at: 'live',
        lesson: null,
        history: 'push',
        reload: app.stored,
      }));
    if (!outcome || outcome === 'failed') await course.exit(app);
  }
}

export const speaker = new Speaker();
