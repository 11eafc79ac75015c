<!--
@component
Renders the open dialog and binds the shortcuts that open dialogs.
-->
<script lang="ts" module>
  import { Lazy } from '../page/lazy.svelte';

  const classDialog = new Lazy(() => import('./ClassDialog.svelte'));
  const addNodeForm = new Lazy(() => import('./AddNodeForm.svelte'));
  const autoscalerForm = new Lazy(() => import('./AutoscalerForm.svelte'));
  const clusterReport = new Lazy(() => import('./ClusterReport.svelte'));
  const deschedulerForm = new Lazy(() => import('./DeschedulerForm.svelte'));
  const faults = new Lazy(() => import('../stage/faults/Faults.svelte'));
  const invite = new Lazy(() => import('../class/audience/Invite.svelte'));
  const keysHelp = new Lazy(() => import('./KeysHelp.svelte'));
  const newRun = new Lazy(() => import('./NewRun.svelte'));
  const note = new Lazy(() => import('./StageNote.svelte'));
  const openFile = new Lazy(() => import('./OpenFile.svelte'));
  const objectYaml = new Lazy(() => import('./ObjectYaml.svelte'));
  const poolForm = new Lazy(() => import('./PoolForm.svelte'));
  const replayReport = new Lazy(() => import('./ReplayReport.svelte'));
  const share = new Lazy(() => import('./Share.svelte'));
  const stateEditor = new Lazy(() => import('./StateEditor.svelte'));
  const submit = new Lazy(() => import('./Submit.svelte'));
  const talkNotes = new Lazy(() => import('./TalkNotes.svelte'));
  const taskMenu = new Lazy(() => import('./TaskMenu.svelte'));
  const until = new Lazy(() => import('./Until.svelte'));
  const taintForm = new Lazy(() => import('./TaintForm.svelte'));
</script>

<script lang="ts">
  import { onMount } from 'svelte';
  import { useApp } from '../page/app.svelte';
  import { keys } from '../page/keys.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import { canWriteNotes, noteMoment } from '../page/notes.svelte';
  import LazyView from '../widgets/LazyView.svelte';
  import { can } from '../wire/backend';

  const app = useApp();
  const close = () => dialogs.close();

  onMount(() => {
    return keys.add([
      { key: 'n', label: 'submit-work', group: 'work', notInNeutral: true, run: () => dialogs.open('tasks'), when: () => app.canAct },
      { key: 'j', label: 'key-manifest', group: 'work', notInNeutral: true, run: () => dialogs.open('submit', 'manifest'), when: () => app.canAct },
      { key: '?', label: 'key-help', group: 'view', run: () => dialogs.open('keys'), when: () => can('explore') },
      { key: 'u', label: 'until-title', group: 'time', notInTests: true, run: () => dialogs.open('until'), when: () => app.canAct },
      { key: 'Shift+N', label: 'note-add', group: 'time', run: () => noteMoment(app), when: () => canWriteNotes(app) },
      { key: 'q', label: 'key-invite', group: 'view', notInNeutral: true, run: () => dialogs.open('invite'), when: () => app.canInvite },
    ]);
  });
</script>

{#if dialogs.opened?.name === 'submit'}
  <!-- Remount, so that a dropped file replaces the dialog's contents. -->
  {#key dialogs.opened}<LazyView of={submit} onclose={close} initialTab={dialogs.opened.subject} />{/key}
{:else if dialogs.opened?.name === 'tasks'}
  <LazyView of={taskMenu} onclose={close} />
{:else if dialogs.opened?.name === 'share'}
  {#key app.meta?.run}<LazyView of={share} onclose={close} />{/key}
{:else if dialogs.opened?.name === 'note'}
  <LazyView of={note} subject={dialogs.opened.subject} onclose={close} />
{:else if dialogs.opened?.name === 'talk-notes'}
  <LazyView of={talkNotes} onclose={close} />
{:else if dialogs.opened?.name === 'state'}
  {#key dialogs.opened}<LazyView of={stateEditor} onclose={close} />{/key}
{:else if dialogs.opened?.name === 'invite'}
  <LazyView of={invite} onclose={close} />
{:else if dialogs.opened?.name === 'class'}
  <LazyView of={classDialog} onclose={close} />
{:else if dialogs.opened?.name === 'until'}
  <LazyView of={until} onclose={close} />
{:else if dialogs.opened?.name === 'faults'}
  <LazyView of={faults} onclose={close} />
{:else if dialogs.opened?.name === 'new-run'}
  <LazyView of={newRun} onclose={close} />
{:else if dialogs.opened?.name === 'open-file'}
  <LazyView of={openFile} onclose={close} />
{:else if dialogs.opened?.name === 'keys'}
  <LazyView of={keysHelp} onclose={close} />
{:else if dialogs.opened?.name === 'taint' && dialogs.opened.subject !== undefined}
  <LazyView of={taintForm} node={dialogs.opened.subject} onclose={close} />
{:else if (dialogs.opened?.name === 'yaml' || dialogs.opened?.name === 'edit') && dialogs.opened.subject !== undefined}
  <LazyView of={objectYaml} subject={dialogs.opened.subject} onclose={close} />
{:else if dialogs.opened?.name === 'add-node'}
  <LazyView of={addNodeForm} onclose={close} />
{:else if dialogs.opened?.name === 'node-pool'}
  <LazyView of={poolForm} name={dialogs.opened.subject} onclose={close} />
{:else if dialogs.opened?.name === 'autoscaler'}
  <LazyView of={autoscalerForm} onclose={close} />
{:else if dialogs.opened?.name === 'descheduler'}
  <LazyView of={deschedulerForm} onclose={close} />
{/if}
{#if dialogs.imported !== null}<LazyView of={clusterReport} notes={dialogs.imported} onclose={() => (dialogs.imported = null)} />{/if}
{#if dialogs.replayed.length > 0}<LazyView of={replayReport} runs={dialogs.replayed} onclose={() => (dialogs.replayed = [])} />{/if}
