<!--
@component
Ways to share a run: links, an image or video, an offline page, embed code and data files. While a demo is shown or edited,
they share that.
-->
<script lang="ts">
  import { useApp } from '../page/app.svelte';
  import { fetchTalk, demoIdOf } from '../talks/talk';
  import { editor } from '../talks/editor.svelte';
  import { course } from '../talks/player/course.svelte';
  import { withLesson } from '../page/address';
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
  const hasNotes =
    app.driver &&
    fetchTalk(run, true).then(
      (stored) => stored.talk?.steps.some(({ notes }) => notes !== ''),
      () => false,
    );
  let includeNotes = $state(false);
  const pageQuery = $derived(includeNotes ? 'include_notes=true' : '');

  const embedQuery = (base: string): string =>
    talk ? `${base}${base && '&'}step=1` : embedSearch(view, base);
</script>

<Dialog title={ui(talk ? 'share-demo' : 'share')} wide focusField={false} {onclose}>
  <ShareSection title={ui('share-section-link')}>
    {#if can('network')}<ServerLink
        runs={[run]}
        description={ui(isSandbox ? 'share-here-sandbox' : talk ? 'share-here-demo' : 'share-here')}
        value={link}
      />{/if}
    <RunLink
      {file}
      search={viewSearch(view)}
      isTalk={Boolean(talk)}
      description={can('network') ? ui('share-whole') : formatMessage('site', 'share-link')}
    />
  </ShareSection>
  <SaveImage {talk} />
  {#await hasNotes then shown}
    {#if shown || (app.driver && app.notes.all.length > 0)}
      <ShareSection title={ui(app.notes.all.length > 0 ? 'notes' : 'demo-notes')}>
        <label class="row"><input type="checkbox" bind:checked={includeNotes} />{ui('share-notes')}</label>
        {#if shown && can('network')}<p>{ui('share-notes-server')}</p>{/if}
      </ShareSection>
    {/if}
  {/await}
  <ShareFiles
    runs={[run]}
    label={(name) => ui('share-download', { file: name })}
    {embedQuery}
    {cursorUs}
    {pageQuery}
  >
    <SaveRun {run} driver={app.driver} {cursorUs} {includeNotes} />
  </ShareFiles>
</Dialog>
