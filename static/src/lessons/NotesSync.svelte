<!--
@component
Keeps the speaker's notes window current, and takes its clicks. Notes are loaded only once that window has been opened.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Talk } from '../contract/rest.gen';
  import { openChannel, type NotesRequest, type NotesView } from '../demos/notes';
  import { playlist } from '../demos/playlist.svelte';
  import { fetchTalk, textOf } from '../demos/talk';
  import { formatMessage, ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { can } from '../wire/backend';
  import { errorText } from '../wire/request_error';
  import { retryWithBackoff } from '../wire/retry';
  import { course } from './course.svelte';
  import { speaker } from './speaker.svelte';

  const app = useApp();
  const channel = openChannel(speaker.channel!);
  let withNotes = $state.raw<Talk | null>(null);
  let problem = $state('');

  const moments = (talk: Talk | null | undefined) => talk?.steps.map(({ at_us }) => at_us).join();

  $effect(() => {
    const { lesson } = course;
    [withNotes, problem] = [null, ''];
    if (!lesson?.talk || !can('simulation')) return;
    const isWanted = () => course.lesson === lesson;
    retryWithBackoff(() => fetchTalk(lesson.run, true), isWanted).then(
      (stored) => {
        if (!stored || !isWanted()) return;
        if (moments(stored.talk) === moments(lesson.talk)) withNotes = stored.talk;
        else problem = formatMessage('refused', 'talk-changed');
      },
      (error: unknown) => isWanted() && (problem = errorText(error)),
    );
  });

  const headed = ({ heading = '', caption }: Talk['steps'][number]): string =>
    [textOf(heading), textOf(caption)].filter(Boolean).join(' · ');
  const isAway = $derived(course.isAway(app));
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
      notice: speaker.isBlank ? ui('talk-blank') : problem || (isAway ? ui('demo-notes-away') : ''),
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
