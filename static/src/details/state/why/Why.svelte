<!--
@component
Explains a pod's problems and its placement: each scheduling attempt, its filter results and scores per node, the pods that it preempted and, if it is
pending, what would have to change.
-->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { useApp } from '../../../page/app.svelte';
  import Icon from '../../../widgets/Icon.svelte';
  import { countText, instantText, plural, formatValue, spanText, ui } from '../../../i18n';
  import { podOf } from '../../../model/objects';
  import { isKubernetesStopped } from '../../../model/state';
  import { Advice } from './advice.svelte';
  import { bindingText } from './binding';
  import Diagnoses from '../../../stage/compute/Diagnoses.svelte';
  import { firstSuccessAfter, remedyCommands, type Suggestion } from './remedy';
  import { attemptsOf } from '../../../model/attempts';
  import { placementReason } from '../../../model/placement_reason';
  import VerdictTable from './VerdictTable.svelte';

  let { id }: { id: string } = $props();
  const app = useApp();
  const advice = new Advice();
  /** The selected attempt, or 0 for the newest. */
  let selectedAttempt = $state(0);

  const object = $derived(app.entity('Pod', id));
  const pod = $derived(object === undefined ? undefined : podOf(id, object));
  const entity = $derived(app.entity('placement', id));
  const attempts = $derived(entity === undefined ? [] : attemptsOf(entity));
  const attempt = $derived(attempts.find((one) => one.attempt === selectedAttempt) ?? attempts.at(-1));
  const isPending = $derived(pod !== undefined && pod.node === '' && pod.phase === 'Pending' && !pod.deleting);
  const isStopped = $derived.by(() => {
    app.kind('tally');
    return isKubernetesStopped(app.timeline.state);
  });
  /** The suggestion that the user applied, and the last attempt before it. */
  let applied = $state.raw<{ pod: string; sentence: string; after: number } | null>(null);
  const proof = $derived(applied === null || applied.pod !== id ? undefined : { ...applied, confirmation: firstSuccessAfter(attempts, applied.after) });

  $effect(() => {
    const run = app.meta?.run;
    const tries = attempts.at(-1)?.attempt ?? 0;
    if (!isPending || run === undefined) return untrack(() => advice.reset());
    untrack(() => advice.request(run, id, app.live ? undefined : app.timeline.cursorSeq, tries));
  });

  onDestroy(() => advice.reset());

  async function applySuggestion(one: Suggestion): Promise<void> {
    const [pod, after] = [id, attempts.at(-1)?.attempt ?? 0];
    for (const command of remedyCommands(app.timeline.state, one)) if (!(await app.send(command)).ok) return;
    applied = { pod, sentence: one.sentence, after };
  }
</script>

<div class="why" role="group" aria-label={ui('why-of', { pod: id })}>
  {#if isStopped && pod !== undefined}<p class="says">{ui('why-stopped')}</p>{/if}
  {#if pod !== undefined}<Diagnoses {pod} />{/if}
  {#if proof !== undefined}<p class="proof" role="status"><Icon name={proof.confirmation ? 'check' : 'power'} size={12} /> {ui('why-followed', { sentence: proof.sentence })} {proof.confirmation ? ui('why-confirmed', { attempt: proof.confirmation.attempt, node: proof.confirmation.node }) : isPending && !isStopped ? ui('why-will-retry') : ''}</p>{/if}
  {#if attempt === undefined}
    <p>{pod?.message || ui(pod === undefined ? 'why-unknown' : pod.phase === 'Pending' ? 'not-tried' : 'no-placement')}</p>
  {:else}
    {#if attempts.length > 1}
      <div class="tries" role="group" aria-label={ui('why-attempts')}>
        {#each attempts as one (one.attempt)}
          <button class="button small" aria-pressed={one.attempt === attempt.attempt} title={one.message} onclick={() => (selectedAttempt = one.attempt === attempts.at(-1)?.attempt ? 0 : one.attempt)}>
            <Icon name={one.node === '' ? 'cross' : 'check'} size={11} /> {ui('why-attempt', { attempt: one.attempt })} <small>{instantText(one.atUs)}</small></button>
        {/each}
      </div>
    {/if}
    <p class="says">{#if attempt.node === ''}{attempt.message || ui('why-no-node')}{:else}{placementReason(app.timeline.state, id, attempt)}{/if}</p>
    {#if attempt.nominated !== ''}<p><Icon name="power" size={12} /> {ui('why-nominated', { node: attempt.nominated })}</p>{/if}
    {#if attempt.victims.length > 0}
      <h3>{ui('why-victims', { pods: plural(attempt.victims.length, 'pod') })}</h3>
      <ul class="victims">{#each attempt.victims as victim (victim.pod)}<li><button class="link" onclick={() => app.select('Pod', victim.pod)}>{formatValue(victim.pod)}</button> {ui('why-victim', { node: victim.node, priority: victim.priority })}{#if victim.why !== ''}: {victim.why}{/if}</li>{/each}</ul>
    {/if}
    {#if isPending && attempt === attempts.at(-1)}
      <section class="advice" aria-label={ui('why-change')} aria-live="polite">
        <h3>{ui('why-change')}{#if advice.state === 'ready'}<small>{ui('why-as-of', { at: instantText(advice.atUs) })}</small>{/if}</h3>
        {#if advice.state === 'loading'}<p class="quiet">{ui('why-analysing')}</p>
        {:else if advice.state === 'failed'}<p class="quiet">{advice.problem}</p>
        {:else if advice.suggestions.length === 0}<p class="quiet">{ui('why-no-advice')}</p>
        {:else}<ol>{#each advice.suggestions as one (one.sentence)}{const can = $derived(app.live && !app.stored && !isStopped && remedyCommands(app.timeline.state, one).length > 0)}<li>{one.sentence}{#if can} <button class="button small" disabled={!app.canAct} aria-label={ui('why-follow-this', { sentence: one.sentence })} onclick={() => applySuggestion(one)}>{ui('why-follow')}</button>{/if}</li>{/each}</ol>{/if}
      </section>
    {/if}
    <VerdictTable {attempt} />
    <p class="quiet">{#if attempt.node !== ''}{bindingText(app.timeline.landmarks, id, attempt)}{/if}
      {#if attempt.evaluated !== undefined && !attempt.nominatedOnly}{ui('why-looked', { looked: attempt.evaluated, nodes: attempt.nodes })} {/if}{ui('why-summary', { feasible: attempt.feasible, nodes: attempt.nodes, profile: attempt.profile, waited: attempt.waitedUs > 0 ? spanText(attempt.waitedUs) : '' })}
      {#if attempt.tied > 1}{ui('why-ties', { count: attempt.tied, nodes: attempt.ties.join(', '), more: attempt.tied > attempt.ties.length ? countText(attempt.tied - attempt.ties.length) : '' })}{/if}
      {#if attempt.retryTriggers.length > 0}{ui('why-retried', { woke: attempt.retryTriggers.join(', ') })}{/if}
      {#if attempt.sameAs > 0}{ui('why-same', { attempt: attempt.sameAs })}{/if}</p>
  {/if}
</div>

<style>
  .why { margin-bottom: var(--s-2); }
  h3 { font-size: var(--t-12); line-height: 18px; margin-top: 8px; }
  p { color: var(--ink-2); overflow-wrap: anywhere; }
  .says { color: var(--ink); }
  .quiet { color: var(--ink-3); font-size: var(--t-12); }
  .tries { display: flex; flex-wrap: wrap; gap: 4px; margin-bottom: 6px; }
  .tries small { font-weight: 400; color: var(--ink-2); font-family: var(--font-data); font-size: 11px; }
  .advice { border-left: 3px solid var(--ink-2); background: var(--surface-2); padding: 2px 12px 8px; margin: 8px 0 10px; }
  .advice .quiet { margin: 0; }
  .advice small { color: var(--ink-3); font-weight: 400; margin-left: 8px; }
  .advice li .button { min-height: 20px; margin-left: 4px; }
  .proof { border-left: 3px solid var(--ink-2); padding: 2px 12px; background: var(--surface-2); color: var(--ink); margin: 4px 0 8px; }
  .advice ol { padding-left: 18px; list-style: decimal; }
  .victims { font-size: var(--t-12); color: var(--ink-2); margin-bottom: 8px; }
  .link { font-weight: 600; color: var(--ink); }
  p :global(svg) { display: inline-block; vertical-align: -1px; }
</style>
