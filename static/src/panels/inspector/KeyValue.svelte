<!--
@component
Reads and writes keys through a client machine, and shows each response when it arrives.
-->
<script lang="ts">
  import { useApp } from '../../page/app.svelte';
  import { refusalText, formatValue, spanText, ui } from '../../i18n';
  import Term from '../../i18n/Term.svelte';
  import { resultText } from '../../model/responses';
  import { nodesOf, text } from '../../model/state';
  import { commandOf, FIELDS, LENGTHS, type Kind, type FormValues } from './keys';
  import { OperationWatch, type Outcome } from './operation';

  const MAX_REQUESTS = 4;

  interface SentRequest {
    id: number;
    description: string;
    outcome: Outcome;
  }

  const app = useApp();
  let kind = $state<Kind>('get-key');
  let client = $state('');
  let inputs = $state<Record<keyof FormValues, string>>({ key: 'k0', expected: '', value: '', start: '', end: '', expect: '', put: '', delete: '', replica: '' });
  let requests = $state.raw<SentRequest[]>([]);
  let watches = new Map<number, OperationWatch>();
  let next = 0;

  const clients = $derived((void app.kind('node'), nodesOf(app.timeline.state, 'client')));
  const replicas = $derived((void app.kind('node'), nodesOf(app.timeline.state, 'storage')));
  const keyNames = $derived([...app.kind('key')].map(([name]) => name));
  const stored = $derived(FIELDS[kind][0] === 'key' ? app.entity('key', inputs.key) : undefined);

  $effect(() => {
    const subject = app.selection;
    if (subject?.kind === 'node' && clients.includes(subject.id)) client = subject.id;
    else if (!clients.includes(client)) client = clients[0] ?? '';
  });

  $effect(() => {
    void app.beat;
    for (const [id, watch] of watches) {
      if (!watch.read(app.timeline.headSeq, (seq) => app.timeline.entry(seq))) continue;
      requests = requests.map((one) => (one.id === id ? { ...one, outcome: watch.outcome } : one));
      if (watch.outcome.state === 'ended') watches.delete(id);
    }
  });

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const command = commandOf(kind, client, inputs);
    const response = await app.send(command, { quiet: true });
    if (!response.ok) return;
    const id = (next += 1);
    watches.set(id, new OperationWatch(response.seq));
    requests = [{ id, description: ui(`request-${kind}`, { ...inputs, client }), outcome: { state: 'waiting' } as Outcome }, ...requests].slice(0, MAX_REQUESTS);
  }

  function outcomeText(outcome: Outcome): string {
    if (outcome.state !== 'ended') return ui(`operation-${outcome.state}`);
    const took = spanText(outcome.latencyUs);
    if (outcome.status === 'unknown') return ui('operation-unknown', { took });
    if (outcome.status === 'failed') return ui('operation-failed', { found: resultText(outcome.result) || ui('absent'), took });
    if (outcome.status === 'refused') return refusalText(outcome.result as object);
    if (outcome.status !== 'ok') return ui('operation-other', { status: outcome.status, took });
    return outcome.result === null || outcome.result === undefined ? ui('operation-ok', { took }) : ui('operation-value', { value: resultText(outcome.result), took });
  }
</script>

{#if clients.length > 0}
<details class="kv" ontoggle={(event) => event.currentTarget.open && event.currentTarget.scrollIntoView({ block: 'nearest' })}>
  <summary>{ui('key-value')}</summary>
  <form onsubmit={submit}>
    <select bind:value={kind} aria-label={ui('operation')}>
      <option value="get-key">{ui('operation-type-get-key')}</option>
      <option value="put-key">{ui('operation-type-put-key')}</option>
      <option value="compare-and-set">{ui('operation-type-compare-and-set')}</option>
      <option value="append-key">{ui('operation-type-append-key')}</option>
      <option value="delete-key">{ui('operation-type-delete-key')}</option>
      <option value="read-range">{ui('operation-type-read-range')}</option>
      <option value="transact">{ui('operation-type-transact')}</option>
    </select>
    <select bind:value={client} aria-label={ui('as-client')}>{#each clients as one (one)}<option>{one}</option>{/each}</select>
    {#each FIELDS[kind] as field (field)}
      {#if field === 'replica'}
        <select bind:value={inputs.replica} title={ui('keys-replica')} aria-label={ui('keys-replica')}><option value="">{ui('keys-leader')}</option>{#each replicas as one (one)}<option>{one}</option>{/each}</select>
      {:else}
      <input class={field} bind:value={inputs[field]} list={LENGTHS[field] === 64 ? 'known-keys' : undefined} required={field === 'key'}
        maxlength={LENGTHS[field] ?? 2_000} placeholder={ui(`keys-${field}`)} title={ui(`keys-${field}`)} aria-label={ui(`keys-${field}`)} />
      {/if}
    {/each}
    <datalist id="known-keys">{#each keyNames as one (one)}<option value={one}></option>{/each}</datalist>
    <button class="button small" disabled={!app.canAct || client === ''}>{ui(`do-${kind}`)}</button>
  </form>
  {#if stored !== undefined}<p class="held">{ui('key-holds', { key: inputs.key, value: text(stored.value) || formatValue(stored.value), version: stored.version, slot: stored.slot })}</p>{/if}
  {#if kind === 'compare-and-set'}<p class="held"><Term code="compare-and-set" /></p>{/if}
  {#if kind === 'transact'}<p class="held">{ui('keys-transact')}</p>{/if}
  <ul aria-live="polite">
    {#each requests as one (one.id)}
      <li class:bad={one.outcome.state === 'ended' && one.outcome.status === 'unknown'}><span>{one.description}</span> <b>{outcomeText(one.outcome)}</b></li>
    {/each}
  </ul>
</details>
{/if}

<style>
  .kv { scroll-margin-bottom: 52px; border-top: 1px solid var(--line); margin-top: 8px; padding: 6px 0 2px; font-size: var(--t-12); }
  summary { color: var(--ink-3); line-height: 20px; font-weight: 500; }
  summary:hover { color: var(--ink); }
  form { display: flex; flex-wrap: wrap; gap: 4px; padding: 4px 0; }
  select, input { height: 26px; max-width: 118px; }
  input { max-width: none; flex: 1 1 70px; width: 70px; font-family: var(--font-data); }
  .key { flex: 0 1 54px; }
  .held { color: var(--ink-3); line-height: 17px; }
  li { line-height: 17px; color: var(--ink-2); padding: 2px 0; overflow-wrap: anywhere; }
  li b { color: var(--ink); font-weight: 600; }
  .bad b { color: var(--bad); }
</style>
