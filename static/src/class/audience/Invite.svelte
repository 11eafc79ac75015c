<!--
@component
The presenter console: joining instructions, the participants and the session controls.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { hasMoment, hasRange } from '../../talks/slide';
  import { course } from '../../talks/player/course.svelte';
  import { useApp } from '../../page/app.svelte';
  import Dialog from '../../widgets/Dialog.svelte';
  import { formatMessage } from '../../i18n';
  import Answers from './Answers.svelte';
  import { encodeQrCode, joinLink } from './join_link';
  import { host } from './host.svelte';
  import { serverAddress } from '../../wire/root';

  interface Props {
    onclose: () => void;
  }

  let { onclose }: Props = $props();
  const app = useApp();
  const session = $derived(host.session);
  const inClass = $derived(app.access?.in_class === true);
  const link = $derived(session === null ? '' : joinLink(host.address || serverAddress(), session.code));
  const qrCode = $derived(encodeQrCode(link));
  const isOnSlide = $derived(app.onLessonRecording && course.talk !== undefined);
  const hidesStage = $derived(app.talkStep !== undefined && (!hasMoment(app.talkStep) || hasRange(app.talkStep)));
  onMount(() => void host.openSession(app, true, false));

  async function ask(question: string): Promise<void> {
    if (isOnSlide) {
      onclose();
      return host.askOnSlide(app, question);
    }
    await host.ask(app, question);
    // In presenter mode, the votes are shown beside the cluster.
    if (app.view === 'present') onclose();
  }

  async function end(): Promise<void> {
    await host.end(app);
    onclose();
  }
</script>

{#snippet invitation(code: string)}
  {#if host.address === ''}<p class="warn" role="alert">{formatMessage('audience', 'loopback')}</p><pre>{app.access?.in_class ? 'synod class' : 'synod'} --host 0.0.0.0</pre>{/if}
  <div class="way">
    <svg viewBox="0 0 {qrCode.size} {qrCode.size}" role="img" aria-label={link}><rect width={qrCode.size} height={qrCode.size} fill="#fff" /><path d={qrCode.path} fill="#000" shape-rendering="crispEdges" /></svg>
    <div>
      <p>{formatMessage('audience', 'scan', { address: `${(host.address || serverAddress()).replace(/^https?:\/\//, '')}/join` })}</p>
      <p class="code m">{code}</p>
      <p>{formatMessage('audience', 'people', { people: host.online })}</p>
      <label>{formatMessage('audience', 'address')}<input bind:value={host.address} placeholder={serverAddress()} spellcheck="false" /></label>
    </div>
  </div>
{/snippet}

<Dialog title={formatMessage('audience', inClass ? 'ask-class' : 'title')} {onclose}>
  {#if session === null}<p>{formatMessage('audience', 'joining')}</p>
  {:else}
    {#if inClass}<p>{formatMessage('audience', 'class-about')} <b>{formatMessage('audience', 'people', { people: host.online })}</b></p>
    {:else}{@render invitation(session.code)}{/if}
    {#if session.asked !== null && app.view !== 'present'}<div class="asked"><Answers {session} question={session.asked} /></div>{/if}
    <h3>{formatMessage('audience', inClass ? 'poll' : 'ask')}</h3>
    {#if app.onLessonRecording && !isOnSlide}<p>{formatMessage('audience', 'lesson-about')}</p>
    {:else if isOnSlide && hidesStage}<p>{formatMessage('audience', 'slide-about')}</p>
    {:else}<div class="asks">{#each host.isElsewhere(app) ? host.questionsHere : session.questions as question (question)}<button class="button small" onclick={() => ask(question)}>{formatMessage('question', question)}</button>{/each}</div>
      {#if inClass && host.isElsewhere(app)}<p class="hint">{formatMessage('audience', 'question-shows')}</p>{/if}
      {#if isOnSlide}<p class="hint">{formatMessage('audience', 'slide-detour')}</p>{/if}
    {/if}
    <label class="choice"><input type="checkbox" checked={session.parts} onchange={(event) => host.configure(app, { parts: event.currentTarget.checked })} /> {formatMessage('audience', 'give-machines')}</label>
    <label class="choice"><input type="checkbox" checked={session.paused} onchange={(event) => host.configure(app, { paused: event.currentTarget.checked })} /> {formatMessage('audience', 'pause-room')}</label>
    <label class="choice"><input type="checkbox" bind:checked={host.showNames} /> {formatMessage('audience', 'show-names')}</label>
    {#if session.people.length > 0}
      <ul>
        {#each session.people as person (person.id)}
          <li class={{ away: !person.here }}>
            <span>{person.name}{#if !person.here} <small>{formatMessage('audience', 'away')}</small>{/if}{#if person.part !== ''} <small class="m">{person.part}</small>{/if}</span>
            {#if person.asked > 0}<small>{person.right}/{person.asked}</small>{/if}
            <button class="button small" aria-label="{formatMessage('audience', person.muted ? 'unmute' : 'mute')}: {person.name}" onclick={() => host.mute(app, person.id, !person.muted)}>{formatMessage('audience', person.muted ? 'unmute' : 'mute')}</button>
            {#if !person.student}<button class="button small" aria-label="{formatMessage('audience', 'kick')}: {person.name}" onclick={() => host.kick(app, person.id)}>{formatMessage('audience', 'kick')}</button>{/if}
          </li>
        {/each}
      </ul>
    {/if}
    {#if inClass}
      <details>
        <summary>{formatMessage('audience', 'guests')}</summary>
        {@render invitation(session.code)}
        <div class="end"><button class="button small" onclick={end}>{formatMessage('audience', 'remove-guests')}</button></div>
      </details>
    {:else}<div class="end"><button class="button small" onclick={end}>{formatMessage('audience', 'end-room')}</button></div>{/if}
  {/if}
</Dialog>

<style>
  .way { display: flex; gap: 16px; flex-wrap: wrap; }
  .way > div { flex: 1 1 180px; display: grid; gap: 8px; align-content: start; }
  svg { flex: 1 1 260px; max-width: 320px; height: auto; border-radius: var(--r-2); }
  p { line-height: 1.45; font-size: var(--t-14); color: var(--ink-2); overflow-wrap: anywhere; }
  .code { font-size: var(--t-40); font-weight: 700; color: var(--ink); letter-spacing: .08em; line-height: 1.1; }
  .hint { margin-top: 8px; }
  .warn { color: var(--bad); }
  pre { font: 500 var(--t-14) var(--font-data); padding: 8px 12px; margin: 8px 0 16px; background: var(--surface); border-radius: var(--r-1); user-select: all; }
  .choice { display: flex; align-items: center; gap: 8px; margin-top: 12px; font-size: var(--t-13); color: var(--ink); }
  .choice input { height: auto; }
  ul { flex: none; margin-top: 16px; border-top: 1px solid var(--line); max-height: 40vh; overflow: auto; }
  li { display: flex; align-items: center; gap: 8px; min-height: 34px; border-bottom: 1px solid var(--line); }
  li small { margin-left: 6px; color: var(--ink-3); }
  li span { flex: 1; min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .away span { color: var(--ink-3); }
  .end { display: flex; justify-content: flex-end; margin-top: 16px; }
  label:not(.choice) { display: grid; gap: 4px; color: var(--ink-3); font-size: var(--t-12); }
  input { height: 32px; font: 500 var(--t-12) var(--font-data); }
  .asked { --w: 12px; margin-top: 16px; color: var(--ink-2); }
  h3 { font-size: var(--t-14); margin: 20px 0 8px; }
  .asks { display: flex; flex-wrap: wrap; gap: 8px; }
  .asks .button { flex: initial; white-space: normal; min-height: var(--hit); padding: 4px 10px; text-align: left; }
  summary { margin-top: 12px; padding-block: 8px; }
</style>
