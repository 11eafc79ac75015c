<!--
@component
Ways to share a run: links, an image or video, an offline page, embed code and data files. While a demo is shown or edited,
they share that.
-->
<script lang="ts">
  import { useApp } from '../page/app.svelte';
  import { demoIdOf } from '../talks/talk';
  import { editor } from '../talks/editor.svelte';
  import { course } from '../talks/player/course.svelte';
  import { withLesson } from '../page/address';
  import { PrivateChoice } from '../page/private_choice.svelte';
  import { embedSearch, viewSearch } from '../page/view';
  import { describeView } from '../page/views.svelte';
  import Dialog from '../widgets/Dialog.svelte';
  import SaveRun from './SaveRun.svelte';
  import { can } from '../wire/backend';
  import { fetchLinkFile } from '../wire/rest';
  import { formatMessage, ui } from '../i18n';
  import RunLink from './RunLink.svelte';
  import SaveImage from './SaveImage.svelte';
  import ServerLink from './ServerLink.svelte';
  import ShareFiles from './ShareFiles.svelte';
  import SharePrivate from './SharePrivate.svelte';
  import ShareSection from './ShareSection.svelte';
  import { publicUrl } from '../wire/root';

  interface Props {
    onclose: () => void;
  }

  let { onclose }: Props = $props();
  const app = useApp();
  const run = editor.draftOn(app)?.run ?? app.meta?.run ?? '';
  const isSandbox = app.access?.whose === 'own' || app.access?.whose === 'student';
  const talk = app.onLessonRecording ? course.talk : editor.draftOn(app)?.talk;
  /** A link to the run names its moment even at the live end. A copy of the run ends there, and an embed follows the run. */
  const view = talk ? {} : describeView(app);
  const link = talk
    ? publicUrl(
        '/',
        withLesson('view=present', { model: course.lesson ?? { id: demoIdOf(run) }, step: 0, mode: 'step' }),
      )
    : publicUrl(`/r/${encodeURIComponent(run)}`, viewSearch({ ...view, at: app.timeline.instant }));
  const cursorUs = app.live || talk ? undefined : app.nowUs;
  const file = fetchLinkFile(run, cursorUs);
  const choice = new PrivateChoice([run]);

  const embedQuery = (base: string): string =>
    talk ? `${base}${base && '&'}step=1` : embedSearch(view, base);
</script>

<Dialog title={ui(talk ? 'share-demo' : 'share')} wide focusField={false} {onclose}>
  <ShareSection title={ui('share-section-link')}>
    {#if can('network')}<ServerLink
        runs={[run]}
        description={ui(isSandbox ? 'share-here-sandbox' : talk ? 'share-here-demo' : 'share-here')}
        value={link}
      />
      {#if choice.contents[run]?.speaker_notes}<p>{ui('share-notes-server')}</p>{/if}{/if}
    <RunLink
      {file}
      search={viewSearch(view)}
      isTalk={Boolean(talk)}
      description={can('network') ? ui('share-whole') : formatMessage('site', 'share-link')}
    />
  </ShareSection>
  <SharePrivate {choice} />
  <SaveImage {talk} includesPrivate={choice.isIncluded} />
  <ShareFiles
    runs={[run]}
    label={(name) => ui('share-download', { file: name })}
    {embedQuery}
    {cursorUs}
    {choice}
  >
    <SaveRun {run} {cursorUs} {choice} />
  </ShareFiles>
</Dialog>
