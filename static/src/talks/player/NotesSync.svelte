<!--
@component
Keeps the speaker's notes window current, and takes its clicks. Notes are loaded only once that window has been opened.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { Instant } from '../../history/types';
  import type { Talk } from '../../contract/rest.gen';
  import { loadPosted } from '../moments';
  import { openChannel, type NotesRequest, type NotesView } from '../notes';
  import { playlist } from '../playlist.svelte';
  import { hasStage, imageOf } from '../slide';
  import { changeText, fetchTalk, instantKey, instantOf, plainCaption, textOf } from '../talk';
  import { formatMessage, ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { can } from '../../wire/backend';
  import { errorText } from '../../wire/request_error';
  import { retryWithBackoff } from '../../wire/retry';
  import { course } from './course.svelte';
  import { speaker } from './speaker.svelte';

  const app = useApp();
  const channel = openChannel(speaker.channel!);
  let withNotes = $state.raw<Talk | null>(null);
  let problem = $state('');

  const times = (talk: Talk | null | undefined) => talk?.steps.map(({ at_us }) => at_us).join();

  $effect(() => {
    const { lesson } = course;
    [withNotes, problem] = [null, ''];
    if (!lesson?.talk || !can('simulation')) return;
    const isWanted = () => course.lesson === lesson;
    retryWithBackoff(() => fetchTalk(lesson.run, true), isWanted).then(
      (stored) => {
        if (!stored || !isWanted()) return;
        if (times(stored.talk) === times(lesson.talk)) withNotes = stored.talk;
        else problem = formatMessage('refused', 'talk-changed');
      },
      (error: unknown) => isWanted() && (problem = errorText(error)),
    );
  });

  const slides = $derived(course.talk?.steps.slice(course.at, course.at + 2) ?? []);
  let loaded = $state.raw<{ run?: string; moments: NotesView['moments'] }>({ moments: {} });

  // A detour has other events, so it keeps the pictures that were loaded before it. Without a picture, the text remains.
  $effect(() => {
    const [run, wanted] = [course.lesson?.run, slides];
    if (!app.loaded || !app.onLessonRecording || !app.offers.slides) return;
    const load = async (instant: Instant) =>
      [instantKey(instant), await loadPosted(app.timeline, instant)] as const;
    untrack(() => Promise.all(wanted.filter(hasStage).map(instantOf).map(load))).then(
      (moments) => slides === wanted && (loaded = { run, moments: Object.fromEntries(moments) }),
      () => undefined,
    );
  });

  const headed = (step: Talk['steps'][number]): string =>
    [textOf(step.heading ?? ''), plainCaption(step)].filter(Boolean).join(' · ');
  const isAway = $derived(course.isAway(app));

  /** Return why the stage may not show what the caption says, or "". The audience is never told. */
  function noticeOf(talk: Talk, at: number): string {
    if (!isAway) return changeText(talk.steps[at]!) || (talk.outdated ? ui('demo-outdated') : '');
    const isReplayed = !app.onLessonRecording && Boolean(app.meta?.replay_warnings);
    return ui(isReplayed ? 'demo-notes-replayed' : 'demo-notes-away');
  }

  const view = $derived.by((): NotesView | null => {
    const { talk, at, lesson } = course;
    if (talk === undefined) return null;
    const next = at + 1 < talk.steps.length ? headed(talk.steps[at + 1]!) : playlist.after(lesson?.id)?.title;
    return {
      title: textOf(talk.title),
      step: at + 1,
      steps: talk.steps.length,
      caption: headed(talk.steps[at]!),
      notes: textOf((withNotes ?? talk).steps[at]?.notes ?? ''),
      next: textOf(next ?? formatMessage('site', 'demo-complete')),
      notice: speaker.isBlank ? ui('talk-blank') : problem || noticeOf(talk, at),
      slides,
      images: talk.images && slides.map((step) => imageOf(talk, step)),
      moments: loaded.run === lesson?.run ? loaded.moments : {},
    };
  });

  $effect(() => channel.postMessage(view));

  onMount(() => {
    channel.onmessage = ({ data }: MessageEvent<NotesRequest>) => {
      if (data === 'view') channel.postMessage(view);
      else if (typeof data === 'string' && view !== null) speaker.act(app, data);
    };
    return () => channel.close();
  });
</script>

<svelte:window onpagehide={() => channel.postMessage(null)} />
