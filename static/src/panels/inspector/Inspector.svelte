<!--
@component
Shows the selected entity's state at the cursor. Changed fields are highlighted, with their previous values.
-->
<script lang="ts" module>
  import { Lazy } from '../../page/lazy.svelte';

  const heat = new Lazy(() => import('../nodes/Heat.svelte'));
  const kubernetes = new Lazy(() => import('./Kubernetes.svelte'));
</script>

<script lang="ts">
  import { onMount } from 'svelte';
  import { leaderOf } from '../../model/health/leaders';
  import { WATCHED } from '../../model/workloads';
  import { storeUrlOption, urlOptions } from '../../page/address';
  import LazyView from '../../widgets/LazyView.svelte';
  import { electionsOf, electionText } from '../log/election';
  import { leaseWaitOf, waitText } from '../log/lease_wait';
  import { useApp } from '../../page/app.svelte';
  import { dialogs } from '../../page/dialogs.svelte';
  import { spanText, ui } from '../../i18n';
  import MessageActions from '../faults/MessageActions.svelte';
  import InputDetails from '../program/InputDetails.svelte';
  import Cross from '../../widgets/Cross.svelte';
  import { Throttle } from '../../model/throttle.svelte';
  import { at, hasLeaders, list, nodesOf, text } from '../../model/state';
  import { podsOf } from '../../model/objects';
  import { ChangeMarks } from './changes';
  import RoleCommands from './RoleCommands.svelte';
  import KeyValue from './KeyValue.svelte';
  import Rate from './Rate.svelte';
  import NodeThumbnail from './NodeThumbnail.svelte';
  import { lastContactTimes, peersOf, subjectOf } from './scene';

  const HEAT_NODES_MIN = 13;

  const app = useApp();
  const throttle = new Throttle(app, 120);
  const marks = new ChangeMarks();
  let lastCursor = -1;

  const selection = $derived(app.selection);
  const subject = $derived((void throttle.stamp, selection === null ? undefined : subjectOf(app.timeline.state, selection, app.timeline.nowUs)));
  const machine = $derived(selection?.kind === 'node' ? app.entity('node', selection.id) : undefined);
  const role = $derived(text(machine?.role));
  const leading = $derived((void throttle.stamp, leaderOf(app.timeline.state) === selection?.id));

  const changed = $derived.by(() => {
    if (subject === undefined || selection === null) return new Map<string, string>();
    const { cursorSeq, live, playing } = app.timeline;
    const moved = cursorSeq !== lastCursor;
    lastCursor = cursorSeq;
    return marks.update(`${selection.kind}/${selection.id}`, subject.rows, performance.now(), live && playing, moved);
  });

  /** The reference of a Kubernetes object, such as "Pod/default/web", or "" for other entities. */
  const objectRef = $derived.by(() => {
    if (selection === null || WATCHED.includes(selection.kind)) return '';
    const kind = selection.kind === 'node' ? 'Node' : selection.kind;
    return at(app.entity(kind, selection.id), 'metadata', 'name') === undefined ? '' : `${kind}/${selection.id}`;
  });

  const peers = $derived.by(() => {
    void throttle.stamp;
    if (selection?.kind !== 'node' || role !== 'storage') return [];
    const { state: cluster, nowUs, cursorSeq } = app.timeline;
    const lastContact = lastContactTimes(selection.id, cursorSeq, (seq) => app.timeline.entry(seq));
    return peersOf(cluster, selection.id, lastContact, nowUs);
  });
  const pods = $derived.by(() => {
    if (selection?.kind !== 'node' || role !== 'compute') return [];
    void app.kind('Pod');
    return podsOf(app.timeline.state).filter((pod) => pod.node === selection.id && pod.phase !== 'Succeeded' && pod.phase !== 'Failed');
  });
  const runningPods = $derived(selection === null ? [] : list(app.entity('memory', selection.id)?.running).map((row) => String(list(row)[0])));
  const hasKubernetes = $derived((app.kind('run'), !app.isNeutral && hasLeaders(app.timeline.state)));
  const isLarge = $derived((app.kind('node'), nodesOf(app.timeline.state, 'compute').length >= HEAT_NODES_MIN));
  /** What the log is waiting for. */
  const waits = $derived.by(() => {
    const { state, landmarks, nowUs } = (void throttle.stamp, app.timeline);
    const wait = leaseWaitOf(state, landmarks, nowUs);
    return [...electionsOf(state).map(electionText), ...(wait ? [waitText(wait, nowUs)] : [])];
  });

  // While the inspector is open, the URL names its pod: `?pod=namespace/name`.
  onMount(() => {
    const [pod] = urlOptions('pod', 1);
    if (pod && app.selection === null) app.select('Pod', pod);
    return () => void (urlOptions('pod', 1).length > 0 && storeUrlOption('pod', '', ''));
  });
  $effect(() => {
    const pod = selection?.kind === 'Pod' ? selection.id : '';
    if (app.look === null && pod !== (urlOptions('pod', 1)[0] ?? '')) storeUrlOption('pod', pod, '');
  });
</script>

<h2 class="sr">{ui('view-inspector')}</h2>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="insp" tabindex="0" role="group" aria-label={subject ? ui('inspector-of', { id: subject.title }) : ui('inspector-cluster')}>
  {#if isLarge && (selection === null || role === 'compute')}<LazyView of={heat} />{/if}
  {#if selection !== null && hasKubernetes}<button class="link back" onclick={() => app.select(null)}>{ui('inspector-cluster')}</button>{/if}
  {#if selection === null || subject === undefined}
    <p class="none">{selection === null ? ui('nothing-selected') : ui('selected-gone', { id: selection.id })}</p>
    {#if app.isTest}<InputDetails />{/if}
    {#if hasKubernetes}
      {#each waits as wait, index (index)}<p>{wait}</p>{/each}
      <LazyView of={kubernetes} />
    {/if}
  {:else}
    <div class="ih">
      {#if machine !== undefined}<NodeThumbnail node={selection.id} {role} state={subject.state} {leading} />{/if}
      <div><h3>{subject.title} <small>{subject.kind}</small></h3><p>{subject.summary}</p></div>
    </div>
    {#if app.isTest}<InputDetails />{/if}
    <dl>
      {#each subject.rows as row, at (at)}
        <div class:chg={changed.has(row.name)}><dt>{row.name}</dt><dd>{#if changed.has(row.name)}<s>{changed.get(row.name)}</s> {/if}{#each row.value.split(/(?<=[/:])/) as part, index (index)}{part}<wbr />{/each}</dd></div>
      {/each}
    </dl>
    {#if hasKubernetes && (objectRef !== '' || WATCHED.includes(selection.kind))}<LazyView of={kubernetes} />{/if}
    {#if objectRef !== ''}<div class="more"><button class="link" disabled={app.connection === 'none'} onclick={() => dialogs.open('yaml', objectRef)}>YAML</button></div>{/if}
    {#if selection.kind === 'message'}<MessageActions id={selection.id} />{/if}
    {#if selection.kind === 'node'}<RoleCommands node={selection.id} />{/if}
    {#if peers.length > 0}
      <table class="peers">
        <thead><tr><th scope="col">{ui('peer')}</th><th scope="col" class="r">{ui('heard')}</th><th scope="col">{ui('state')}</th></tr></thead>
        <tbody>
          {#each peers as peer (peer.node)}
            <tr><th scope="row"><button onclick={() => app.select('node', peer.node)}>{peer.node}</button></th><td class="r">{peer.sinceContactUs === undefined ? '–' : spanText(peer.sinceContactUs)}</td><td class:bad={peer.bad}>{#if peer.bad}<Cross size={10} /> {/if}{peer.state}</td></tr>
          {/each}
        </tbody>
      </table>
    {/if}
    {#if role === 'compute'}
      <table class="peers">
        <thead><tr><th scope="col">Pod</th><th scope="col">{ui('field-phase')}</th></tr></thead>
        <tbody>
          {#each pods as pod (pod.id)}
            <tr><th scope="row"><button onclick={() => app.select('Pod', pod.id)}>{pod.name}</button></th><td>{pod.status}{runningPods.includes(pod.id) ? '' : `, ${ui('not-run-here')}`}</td></tr>
          {:else}<tr><td colspan="2">{ui('no-pods-here')}</td></tr>{/each}
        </tbody>
      </table>
    {/if}
    {#if role === 'client' && !app.isTest}<Rate client={selection.id} />{/if}
  {/if}
  {#if !app.isNeutral}<KeyValue />{/if}
</div>

<style>
  .insp { padding: 0 var(--s-4); display: flex; flex-direction: column; flex: 1; min-height: 0; overflow: auto; scrollbar-width: thin; scrollbar-color: var(--line-strong) transparent; }
  .insp:focus-visible { outline-offset: -2px; }
  .back { flex: none; align-self: start; min-height: 24px; }
  .none { color: var(--ink-3); line-height: 20px; }
  .ih { display: flex; gap: 10px; align-items: center; margin-bottom: 6px; }
  h3 { font-size: var(--t-16); line-height: 20px; overflow-wrap: anywhere; }
  h3 small { font-weight: 400; color: var(--ink-3); }
  .ih p { color: var(--ink-2); font-size: var(--t-12); line-height: 17px; overflow-wrap: anywhere; }
  dl div { display: flex; justify-content: space-between; gap: 10px; line-height: calc(21px * var(--zoom)); padding: 0 8px; margin: 0 -8px; }
  dt { color: var(--ink-3); white-space: nowrap; }
  dd { font: 500 var(--t-12)/calc(21px * var(--zoom)) var(--font-data); text-align: right; overflow-wrap: anywhere; min-width: 0; }
  dd s { color: var(--ink-3); margin-right: 6px; font-weight: 400; }
  .chg { background: var(--surface-2); box-shadow: inset 3px 0 0 var(--ink); }
  .chg dt { color: var(--ink-2); padding-left: 4px; }
  .chg dd { font-weight: 700; }
  .peers { width: 100%; border-collapse: collapse; margin-top: 8px; font-size: var(--t-12); }
  .peers th { text-align: left; }
  .peers thead th { color: var(--ink-3); font-weight: 500; border-bottom: 1px solid var(--line); height: 20px; }
  .peers td { height: 20px; color: var(--ink-2); }
  .peers tbody th { font-weight: 600; padding-right: 8px; overflow-wrap: anywhere; }
  .peers button { font-weight: 600; text-align: left; }
  .peers button:hover { text-decoration: underline; }
  .peers .r { text-align: right; padding-right: 14px; width: 74px; font-family: var(--font-data); }
  .peers thead .r { font-family: var(--font-ui); }
  .peers .bad :global(.gl) { margin-right: 4px; }
  .peers .bad { color: var(--bad); font-weight: 600; }
  .more { display: flex; flex-wrap: wrap; gap: 4px 14px; margin-top: 6px; font-size: var(--t-12); }
  .link { color: var(--ink-2); }
  .insp { padding-block: var(--s-2); }
</style>
