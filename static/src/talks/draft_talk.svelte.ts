import { begin } from '../activity';
import type { RunTalk, Talk, TalkStep } from '../contract/rest.gen';
import { errorText } from '../wire/request_error';
import { putJson, RequestError, runPath } from '../wire/rest';
import { isTransient } from '../wire/transient';
import { needsRenderer } from './caption.svelte';
import { LIMITS } from './draft';
import { hasMoment } from './slide';
import { fetchTalk, textOf } from './talk';

export type TextField = 'heading' | 'caption' | 'notes' | 'chapter';

/** A step, and what the editor knows about it besides. */
export interface DraftSlide {
  id: number;
  step: TalkStep;
  /** The fields that the speaker has typed since the editor opened. */
  typed: readonly TextField[];
  /** The moment that its caption was written for, once the timeline has moved the slide. */
  writtenUs?: number | undefined;
}

/** The talk, its slides, and the selected one, before or after an edit. */
interface Version {
  talk: Talk;
  slides: readonly DraftSlide[];
  at: number;
}

/** Edits with the same `burst` are undone together, unless a pause separates them. */
interface Edit {
  before: Version;
  after: Version;
  burst: string;
  atMs: number;
}

export const [SAVE_DELAY_MS, BURST_PAUSE_MS, RETRY_MS] = [800, 2_000, 3_000];
const UNDO_MAX = 500;
let lastId = 0;

const slideOf = (step: TalkStep): DraftSlide => ({ id: ++lastId, step, typed: [] });

const MARKDOWN = { format: 'markdown' } as const;

/** Return whether a plain caption can become Markdown without looking different, in any language. */
const takesMarkdown = (step: TalkStep): boolean => !needsRenderer({ ...step, ...MARKDOWN });

/** Leave out the pictures that no step shows, and those that the server already has. */
function withNewImages({ images, ...talk }: Talk, stored: Talk | null): Talk {
  const shows = (one: Talk | null, id: string) => one?.steps.some(({ image }) => image?.id === id);
  const added = Object.entries(images ?? {}).filter(([id]) => shows(talk, id) && !shows(stored, id));
  return added.length > 0 ? { ...talk, images: Object.fromEntries(added) } : talk;
}

function withoutEntry(step: TalkStep): TalkStep {
  const moved = { ...step };
  delete moved.seq;
  return moved;
}

/** A talk that is being edited. Changes are saved one request at a time, each on the revision that it was made to. */
export class DraftTalk {
  talk: Talk;
  slides: readonly DraftSlide[];
  /** The zero-based selected slide. */
  at = $state(0);
  /** Further selected slides, which are moved, duplicated and deleted with it. */
  marked = $state.raw<readonly number[]>([]);
  state = $state<'saved' | 'saving' | 'failed' | 'conflict'>('saved');
  problem = $state('');
  /** The talk's recording. */
  readonly run: string;
  /** The run on screen: the recording, or one that continues it, from which later slides take their events. */
  shownRun: string;
  /** The earliest time for a slide. */
  readonly startUs: number;
  #done = $state.raw<readonly Edit[]>([]);
  #undone = $state.raw<readonly Edit[]>([]);
  #revision: number;
  #stored: Talk | null;
  /** A version whose request got no response. It is sent again first, and if it had arrived, the server returns its revision. */
  #unconfirmed: Talk | undefined;
  #retry: ReturnType<typeof setTimeout> | undefined;
  #isDiscarded = false;
  #reportRejection: ((reason: string) => void) | undefined;
  #saving: Promise<boolean> | undefined;
  #cancelSave: (() => void) | undefined;

  constructor(run: string, stored: RunTalk, talk: Talk) {
    [this.run, this.#revision, this.#stored] = [run, stored.revision, stored.talk];
    this.talk = $state.raw(talk);
    this.slides = $state.raw(talk.steps.map(slideOf));
    this.shownRun = $state(run);
    this.startUs = stored.start_us ?? 0;
  }

  get slide(): DraftSlide {
    return this.slides[this.at]!;
  }

  get step(): TalkStep {
    return this.slide.step;
  }

  get selected(): DraftSlide[] {
    return this.slides.filter((_, index) => index === this.at || this.marked.includes(index));
  }

  select(index: number): void {
    [this.at, this.marked] = [Math.max(0, Math.min(index, this.slides.length - 1)), []];
  }

  /** Add a slide to the selection or take it out. With `range`, select all from the current slide to it. */
  mark(index: number, range: boolean): void {
    const [from, to] = [Math.min(index, this.at), Math.max(index, this.at)];
    if (range) this.marked = [...this.slides.keys()].slice(from, to + 1);
    else if (this.marked.includes(index)) this.marked = this.marked.filter((other) => other !== index);
    else this.marked = [...this.marked, index];
  }

  change(fields: Partial<Omit<Talk, 'steps'>>): void {
    this.#edit(this.slides, this.at, '', fields);
  }

  changeStep(fields: Partial<TalkStep>): void {
    this.#changeSlide({ step: { ...this.step, ...fields } });
  }

  /** Set the talk's title, and the heading of a title slide that repeats it. */
  typeTitle(title: string): void {
    const [first] = this.slides as [DraftSlide];
    const slides = this.#hasTitleSlide
      ? this.slides.with(0, { ...first, step: { ...first.step, heading: title } })
      : this.slides;
    this.#edit(slides, this.at, 'title', { title });
  }

  type(field: TextField, text: string): void {
    if (field === 'heading' && this.at === 0 && this.#hasTitleSlide) return this.typeTitle(text);
    const { id, step, typed } = this.slide;
    const fields = {
      step: { ...step, [field]: text, ...(field === 'caption' && takesMarkdown(step) && MARKDOWN) },
      typed: typed.includes(field) ? typed : [...typed, field],
      ...(field === 'caption' && { writtenUs: undefined }),
    };
    this.#changeSlide(fields, `${field} ${id}`);
  }

  /** Put a picture, which is a data URL, on the selected slide. */
  setImage(url: string): void {
    const id = crypto.getRandomValues(new BigUint64Array(1))[0]!.toString(36);
    const step = { ...this.step, image: { id, description: this.step.image?.description ?? '' } };
    const images = { ...this.talk.images, [id]: url };
    this.#edit(this.slides.with(this.at, { ...this.slide, step }), this.at, '', { images });
  }

  /** Call `report` with the reason whenever the server has no room for new pictures. */
  onRejectedImages(report: (reason: string) => void): void {
    this.#reportRejection = report;
  }

  describeImage(description: string): void {
    const { id, step } = this.slide;
    this.#changeSlide({ step: { ...step, image: { ...step.image!, description } } }, `image ${id}`);
  }

  get #hasTitleSlide(): boolean {
    const { text_only, heading = '' } = this.talk.steps[0]!;
    return !!text_only && textOf(heading) === textOf(this.talk.title);
  }

  /** Show another moment on the selected slide, which keeps its place. With `isNudge`, a series of calls is one edit. */
  setMoment(at_us: number, isNudge = false): void {
    const { id, step, typed, writtenUs = step.at_us } = this.slide;
    if (at_us === step.at_us || !hasMoment(step)) return;
    const isLeftBehind = !typed.includes('caption') && writtenUs !== at_us;
    const fields = {
      step: { ...withoutEntry(step), at_us },
      writtenUs: isLeftBehind ? writtenUs : undefined,
    };
    this.#changeSlide(fields, isNudge ? `moment ${id}` : '');
  }

  /** Take a drafted step's words, with the moment and the picture that they describe. */
  adopt({ at_us, heading = '', caption, notes, highlight, emphasis, subject, phase = '' }: TalkStep): void {
    const { step, typed } = this.slide;
    const words = { caption, notes, phase, ...(!typed.includes('heading') && { heading }) };
    const picture = { at_us, highlight, emphasis, subject: subject ?? {} };
    this.#changeSlide({
      step: { ...(at_us === step.at_us ? step : withoutEntry(step)), ...words, ...picture },
      writtenUs: undefined,
    });
  }

  /** Accept the caption for the slide's new moment. The talk stays as it is. */
  keepCaption(): void {
    this.slides = this.slides.with(this.at, { ...this.slide, writtenUs: undefined });
  }

  toggleHighlight(node: string): void {
    const { highlight } = this.step;
    const toggled = highlight.includes(node)
      ? highlight.filter((other) => other !== node)
      : [...highlight, node];
    this.changeStep({ highlight: toggled.slice(-LIMITS.highlights) });
  }

  hasRoomFor(count: number): boolean {
    return this.slides.length + count <= LIMITS.steps;
  }

  add(step: TalkStep): void {
    this.#insert([slideOf(step)]);
  }

  /** Copy the selected slides. A copy does not begin its chapter again. */
  duplicate(): void {
    const copies = this.selected.map(({ step, ...slide }) => ({
      ...slide,
      id: ++lastId,
      step: { ...step, ...(step.chapter && { chapter: '' }) },
    }));
    this.#insert(copies);
  }

  /** Delete the selected slides, unless no other would remain. */
  remove(): void {
    const { selected } = this;
    const slides = this.slides.filter((slide) => !selected.includes(slide));
    if (slides.length > 0) this.#edit(slides, Math.min(this.slides.indexOf(selected[0]!), slides.length - 1));
  }

  /** Move the selected slides into the gap before the slide at `gap`. Return whether that changed the order. */
  move(gap: number): boolean {
    const { selected, slide } = this;
    const others = (slides: readonly DraftSlide[]) => slides.filter((one) => !selected.includes(one));
    const cut = Math.max(0, gap);
    const slides = [...others(this.slides.slice(0, cut)), ...selected, ...others(this.slides.slice(cut))];
    if (slides.every((one, index) => one === this.slides[index])) return false;
    this.#edit(slides, slides.indexOf(slide));
    this.marked = selected.map((one) => slides.indexOf(one)).filter((index) => index !== this.at);
    return true;
  }

  /** Return the gap that is one slide above or below the selection. */
  gapBeside(by: 1 | -1): number {
    return by < 0 ? Math.min(this.at, ...this.marked) - 1 : Math.max(this.at, ...this.marked) + 2;
  }

  get canUndo(): boolean {
    return this.#done.length > 0;
  }

  get canRedo(): boolean {
    return this.#undone.length > 0;
  }

  undo(): void {
    const edit = this.#done.at(-1);
    if (edit === undefined) return;
    [this.#done, this.#undone] = [this.#done.slice(0, -1), [...this.#undone, edit]];
    this.#show(edit.before);
  }

  redo(): void {
    const edit = this.#undone.at(-1);
    if (edit === undefined) return;
    [this.#done, this.#undone] = [[...this.#done, { ...edit, burst: '' }], this.#undone.slice(0, -1)];
    this.#show(edit.after);
  }

  #insert(slides: readonly DraftSlide[]): void {
    const at = Math.max(this.at, ...this.marked) + 1;
    if (this.hasRoomFor(slides.length)) this.#edit(this.slides.toSpliced(at, 0, ...slides), at);
  }

  #changeSlide(fields: Partial<DraftSlide>, burst = ''): void {
    this.#edit(this.slides.with(this.at, { ...this.slide, ...fields }), this.at, burst);
  }

  #edit(slides: readonly DraftSlide[], at: number, burst = '', fields: Partial<Talk> = {}): void {
    const after = { talk: { ...this.talk, ...fields, steps: slides.map(({ step }) => step) }, slides, at };
    const [last, atMs] = [this.#done.at(-1), performance.now()];
    const continues = !!burst && last?.burst === burst && !this.canRedo && atMs - last.atMs < BURST_PAUSE_MS;
    const before = continues ? last.before : { talk: this.talk, slides: this.slides, at: this.at };
    this.#done = [...this.#done.slice(-UNDO_MAX, continues ? -1 : undefined), { before, after, burst, atMs }];
    this.#undone = [];
    this.#show(after);
  }

  #show({ talk, slides, at }: Version): void {
    [this.talk, this.slides, this.at] = [talk, slides, at];
    if (this.marked.length > 0) this.marked = [];
    if (this.state === 'conflict') return;
    this.state = 'saving';
    if (this.#cancelSave) return;
    const [timer, end] = [setTimeout(() => void this.save(), SAVE_DELAY_MS), begin('request')];
    this.#cancelSave = () => (clearTimeout(timer), end(), (this.#cancelSave = undefined));
  }

  /** Store all changes so far. Return whether that succeeded. If the server is unavailable, try again later. */
  save(): Promise<boolean> {
    const putChanges = async () => {
      if (this.#unconfirmed) await this.#put(this.#unconfirmed);
      // What is typed during a request waits for its own turn.
      while (this.talk !== this.#stored && !this.#cancelSave)
        await this.#put(this.talk).catch((error: unknown) => this.#dropRejectedImages(error));
    };
    this.discard();
    this.#isDiscarded = false;
    if (this.state === 'conflict') return Promise.resolve(false);
    return (this.#saving ??= this.#attempt(putChanges).finally(() => {
      this.#saving = undefined;
      if (this.#unconfirmed && !this.#isDiscarded) this.#retry = setTimeout(() => void this.save(), RETRY_MS);
    }));
  }

  /** Take off the pictures that exceed the owner's quota, so that the other changes can be saved. Rethrow any other error. */
  #dropRejectedImages(error: unknown): void {
    const added = withNewImages(this.talk, this.#stored).images;
    if (!added || !(error instanceof RequestError) || error.code !== 'talks-full') throw error;
    const slides = this.slides.map((slide) => {
      const { image, ...step } = slide.step;
      return image && image.id in added ? { ...slide, step } : slide;
    });
    this.#edit(slides, this.at);
    this.#reportRejection?.(errorText(error));
  }

  /** Stop saving the changes that are still waiting. */
  discard(): void {
    this.#cancelSave?.();
    clearTimeout(this.#retry);
    this.#isDiscarded = true;
  }

  /** Delete the stored talk. A later `save` restores it. */
  async delete(): Promise<boolean> {
    this.discard();
    await this.#saving;
    return this.#attempt(async () => {
      if (this.#unconfirmed) await this.#put(this.#unconfirmed);
      await this.#put(null);
    });
  }

  /** End a conflict by keeping this version or the stored one. Undo must not then overwrite the stored one. */
  async resolve(keep: 'mine' | 'theirs'): Promise<void> {
    const loaded = await this.#attempt(async () => {
      ({ revision: this.#revision, talk: this.#stored } = await fetchTalk(this.run, true));
      if (keep === 'mine' || this.#stored === null) return;
      [this.talk, this.slides] = [this.#stored, this.#stored.steps.map(slideOf)];
      this.#done = this.#undone = [];
      this.select(this.at);
    });
    if (loaded && keep === 'mine') await this.save();
  }

  get isDeleted(): boolean {
    return this.#stored === null && this.state === 'saved';
  }

  async #put(talk: Talk | null): Promise<void> {
    this.#unconfirmed = undefined;
    const { revision } = await putJson<RunTalk>(`${runPath(this.run)}/talk`, {
      revision: this.#revision,
      talk: talk && withNewImages(talk, this.#stored),
      ...(this.shownRun !== this.run && { continued_in: this.shownRun }),
    }).catch((error: unknown) => {
      if (talk && error instanceof RequestError && isTransient(error)) this.#unconfirmed = talk;
      throw error;
    });
    [this.#revision, this.#stored] = [revision, talk];
  }

  async #attempt(request: () => Promise<void>): Promise<boolean> {
    this.state = 'saving';
    try {
      await request();
      [this.state, this.problem] = [this.#cancelSave ? 'saving' : 'saved', ''];
    } catch (error) {
      this.state = error instanceof RequestError && error.code === 'talk-changed' ? 'conflict' : 'failed';
      this.problem = errorText(error);
    }
    return this.state === 'saved';
  }
}
