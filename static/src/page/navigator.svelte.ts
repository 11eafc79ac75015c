/** Performs the effects of the state machine in `navigation.ts`. */
import { untrack } from 'svelte';
import { formatMessage, ui } from '../i18n';
import { backend, can } from '../wire/backend';
import { errorText } from '../wire/request_error';
import { defaultRun, RequestError } from '../wire/rest';
import { retryWithBackoff } from '../wire/retry';
import { navigate, pageUrl } from '../wire/root';
import { recordingOf } from '../wire/worker.svelte';
import { storeDestination } from './address';
import type { AppState } from './app.svelte';
import { stageFocus } from './focus.svelte';
import {
  transition,
  type Destination,
  type Effect,
  type LessonPlace,
  type Navigation,
  type NavigationEvent,
  type NavigationState,
  type Outcome,
  type Resolved,
  type Response,
} from './navigation';
import { dropRun, homeRun, previewOf } from './preview';
import { loadMeta, RunSession, type RunSource } from './run_session.svelte';
import { viewOptions } from './view_options.svelte';

/** Creates a destination, such as a new run. It returns undefined to stay, and may give up once `isWanted` is false. */
export type Locate = (isWanted: () => boolean) => Promise<Destination | undefined>;

export class Navigator {
  state = $state.raw<NavigationState>({});
  session: RunSession;
  /** Called when the lesson on screen, or the place in it, has changed. */
  onLesson: ((place: LessonPlace | undefined) => void) | undefined;
  readonly #app: AppState;
  readonly #waiting = new Map<number | undefined, (outcome: Outcome) => void>();
  #lastId = 0;

  constructor(app: AppState) {
    this.#app = app;
    this.session = $state.raw(new RunSession(app));
  }

  /** The run that is shown or, if another is being opened, that one. */
  get requestedRun(): string | undefined {
    const { current } = this.state;
    return current?.phase === 'resolving' ? current.destination.run : this.session.meta?.run;
  }

  navigate(target: Destination | Locate): Promise<Outcome> {
    const id = ++this.#lastId;
    const isWanted = () => this.state.pending === id;
    const located = (destination?: Destination) => this.dispatch({ type: 'located', id, destination });
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, resolve);
      this.dispatch({ type: 'requested', id });
      if (typeof target !== 'function') return located(target);
      target(isWanted).then(located, (error: unknown) => {
        if (isWanted()) reject(error);
        else this.#app.toasts.failed(error);
        located();
      });
    });
  }

  /** Give up a destination that is still being created, unless the page would be left without a run. */
  cancel(): void {
    const { pending, current } = this.state;
    if (pending !== undefined && current !== undefined)
      this.dispatch({ type: 'located', id: pending, destination: undefined });
  }

  dispatch(event: NavigationEvent<RunSource>): void {
    untrack(() => {
      const [from, { lesson }] = [this.requestedRun, this.state];
      const [state, ...effects] = transition(this.state, event);
      this.state = state;
      for (const effect of effects) this.#perform(effect, from);
      if (state.lesson !== lesson) this.onLesson?.(state.lesson);
      if (effects.length > 0 && event.type !== 'closed') this.#app.refresh();
    });
  }

  /** Replace the run on screen. */
  show(source?: RunSource): void {
    const previous = this.session;
    previous.close();
    this.session = new RunSession(this.#app, previous);
    this.session.open(source);
    this.#app.select(null);
    this.#app.toasts.clearActions();
  }

  #perform(effect: Effect<RunSource>, from: string | undefined): void {
    const { session } = this;
    switch (effect.type) {
      case 'address':
        return this.#setAddress(effect.destination, from);
      case 'resolve': {
        const { navigation } = effect;
        const { run = homeRun(), reload } = navigation.destination;
        if (!reload && session.shows(run)) return this.#respond(navigation, { type: 'resolved', run });
        return void this.#resolve(navigation, run).then(
          (resolved) => this.#respond(navigation, { type: 'resolved', ...resolved }),
          (error: unknown) => this.#fail(navigation, error, run),
        );
      }
      case 'show':
        return this.show(effect.source);
      case 'join': {
        const joined = () => this.#respond(effect.navigation, { type: 'joined' });
        return session.joined ? joined() : void session.until(() => session.joined).then(joined);
      }
      case 'seek':
        // If the moment cannot be loaded, the run is shown where it is, with the error.
        return void session
          .seek(effect.navigation.destination.at)
          .catch((error: unknown) => this.#app.toasts.failed(error))
          .then(() => this.#respond(effect.navigation, { type: 'arrived' }));
      case 'replay':
        return session.timeline.replay(true, effect.speed);
      case 'offer':
        return this.#offer(effect.destination);
      case 'finish':
        this.#waiting.get(effect.id)?.(effect.outcome);
        this.#waiting.delete(effect.id);
    }
  }

  #setAddress(destination: Destination, from: string | undefined): void {
    if (destination.run !== from) {
      // An emphasis was chosen for one run's workload. A branch keeps it, but a run with a new address does not.
      if (destination.search === '') stageFocus.choose('both');
      // Waiting settings are for the run of their link. If the address is kept, it has just requested them.
      if (from !== undefined && destination.history !== 'keep') viewOptions.requested = {};
    }
    storeDestination(destination, from);
  }

  #respond(to: Navigation, response: Response<RunSource>): void {
    this.dispatch({ type: 'response', to, response });
  }

  /** Find a run among the site's recordings and previews, or else on the server, which is retried while it is unavailable. */
  async #resolve(navigation: Navigation, named: string | undefined): Promise<Resolved<RunSource>> {
    const { at, lesson = this.state.lesson } = navigation.destination;
    const recording = backend().recording?.(named);
    if (recording) return { run: named, source: { recording: await recording } };
    if (!can('simulation')) return {};
    const wanted = at === undefined || named === undefined ? previewOf(named) : undefined;
    // The simulator does not need the preview.
    const preview = wanted && (await Promise.resolve(wanted).catch(() => undefined));
    if (preview) return { run: named, source: { preview } };
    const isWanted = () => this.state.current === navigation;
    const run =
      named ?? (await retryWithBackoff(defaultRun, isWanted, (error) => this.session.noteRetry(error)));
    if (run === undefined || (named === undefined && this.session.shows(run))) return { run };
    // All readers of a lesson share its recording, so it is only read.
    const meta = await loadMeta(this.#app, run, run !== lesson?.model.run, isWanted);
    return { run, parent: meta?.parent && recordingOf(meta.parent), source: meta && { meta } };
  }

  #fail(navigation: Navigation, error: unknown, run: string | undefined): void {
    if (this.state.current === navigation && this.leaveMissingRun(error, run)) return;
    this.#respond(navigation, { type: 'failed', problem: errorText(error) });
  }

  /** On the site, an address may name a run of another browser. Show its lesson or the first page then, and return true. */
  leaveMissingRun(error: unknown, run: string | undefined): boolean {
    const isUnknown = error instanceof RequestError && error.code === 'run-unknown';
    if (!isUnknown || run === undefined || can('network') || this.#app.embedded) return false;
    dropRun(run);
    const query = new URLSearchParams(location.search);
    const history = query.has('run') ? 'replace' : 'keep';
    query.delete('try');
    if (query.has('lesson') || query.has('demo')) navigate(pageUrl('/', `?${query}`), 'replaceState');
    else void this.navigate({ history, reload: true });
    this.#app.toasts.error(formatMessage('site', 'run-elsewhere'));
    return true;
  }

  /** Link to a run that was created after the viewer had gone elsewhere. */
  #offer(destination: Destination): void {
    if (destination.lesson || destination.run === this.requestedRun) return;
    const undo = () => this.navigate(destination);
    this.#app.toasts.add({
      text: ui('requested-run-ready'),
      tone: 'done',
      autoDismiss: false,
      undo,
      undoText: ui('moved-there'),
    });
  }
}
