<!--
@component
Whatever dialog is open, and the keys that open one.
-->
<script lang="ts" module>
  import { Late } from '../page/late.svelte';

  const compare = new Late(() => import('../panels/compare/Compare.svelte'));
  const runs = new Late(() => import('../panels/runs/Runs.svelte'));
  const addNodeForm = new Late(() => import('./AddNodeForm.svelte'));
  const autoscalerForm = new Late(() => import('./AutoscalerForm.svelte'));
  const deschedulerForm = new Late(() => import('./DeschedulerForm.svelte'));
  const invite = new Late(() => import('../audience/Invite.svelte'));
  const challenges = new Late(() => import('../challenges/ChallengeList.svelte'));
  const keysHelp = new Late(() => import('./KeysHelp.svelte'));
  const lessons = new Late(() => import('../lessons/LessonList.svelte'));
  const objectYaml = new Late(() => import('./ObjectYaml.svelte'));
  const poolForm = new Late(() => import('./PoolForm.svelte'));
  const replayReport = new Late(() => import('./ReplayReport.svelte'));
  const share = new Late(() => import('./Share.svelte'));
  const submit = new Late(() => import('./Submit.svelte'));
  const until = new Late(() => import('./Until.svelte'));
  const taintForm = new Late(() => import('./TaintForm.svelte'));
</script>

<script lang="ts">
  import { onMount } from 'svelte';
  import { useApp } from '../page/app.svelte';
  import { keys } from '../page/keys.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import Part from '../widgets/Part.svelte';

  const app = useApp();
  const close = () => dialogs.close();

  onMount(() => {
    if (location.pathname === '/runs') dialogs.open('runs');
    return keys.add([
      { key: 'n', label: 'submit-work', group: 'work', run: () => dialogs.open('submit'), when: () => app.canAct },
      { key: 'j', label: 'key-manifest', group: 'work', run: () => dialogs.open('submit', 'manifest'), when: () => app.canAct },
      { key: '?', label: 'key-help', group: 'view', run: () => dialogs.open('keys') },
      { key: 'u', label: 'until-title', group: 'time', run: () => dialogs.open('until'), when: () => app.canAct },
      { key: 'c', label: 'key-compare', group: 'work', run: () => dialogs.open('compare') },
      { key: 'q', label: 'key-invite', group: 'view', run: () => dialogs.open('invite'), when: () => app.driver && !app.stored },
      { key: 'g', label: 'key-runs', group: 'view', run: () => dialogs.open('runs') },
    ]);
  });

  function closeRuns(): void {
    close();
    if (location.pathname === '/runs') history.replaceState(null, '', app.meta === null ? '/' : `/r/${encodeURIComponent(app.meta.run)}`);
  }
</script>

{#if dialogs.opened?.name === 'submit'}
  <!-- A file that is dropped on it takes the place of what stood there. -->
  {#key dialogs.opened}<Part of={submit} onclose={close} first={dialogs.opened.subject} />{/key}
{:else if dialogs.opened?.name === 'share'}
  <Part of={share} onclose={close} />
{:else if dialogs.opened?.name === 'invite'}
  <Part of={invite} onclose={close} />
{:else if dialogs.opened?.name === 'until'}
  <Part of={until} onclose={close} />
{:else if dialogs.opened?.name === 'keys'}
  <Part of={keysHelp} onclose={close} />
{:else if dialogs.opened?.name === 'taint' && dialogs.opened.subject !== undefined}
  <Part of={taintForm} node={dialogs.opened.subject} onclose={close} />
{:else if dialogs.opened?.name === 'yaml' && dialogs.opened.subject !== undefined}
  <Part of={objectYaml} subject={dialogs.opened.subject} onclose={close} />
{:else if dialogs.opened?.name === 'add-node'}
  <Part of={addNodeForm} onclose={close} />
{:else if dialogs.opened?.name === 'node-pool'}
  <Part of={poolForm} name={dialogs.opened.subject} onclose={close} />
{:else if dialogs.opened?.name === 'autoscaler'}
  <Part of={autoscalerForm} onclose={close} />
{:else if dialogs.opened?.name === 'descheduler'}
  <Part of={deschedulerForm} onclose={close} />
{:else if dialogs.opened?.name === 'compare'}
  <Part of={compare} onclose={close} />
{:else if dialogs.opened?.name === 'challenges'}
  <Part of={challenges} onclose={close} />
{:else if dialogs.opened?.name === 'lessons'}
  <Part of={lessons} onclose={close} />
{:else if dialogs.opened?.name === 'runs'}
  <Part of={runs} onclose={closeRuns} />
{/if}
{#if dialogs.replayed.length > 0}<Part of={replayReport} runs={dialogs.replayed} onclose={() => (dialogs.replayed = [])} />{/if}
