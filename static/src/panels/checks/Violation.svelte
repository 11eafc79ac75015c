<!--
@component
The banner for a violation at or before the cursor, with buttons to see the evidence and to resume.
-->
<script lang="ts">
  import { checkName } from '../../model/check_name';
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { showView } from '../../page/views.svelte';
  import { ui } from '../../i18n';
  import { story } from '../bugs/story.svelte';
  import { polledDataOf } from '../properties/polled_data.svelte';
  import { dismissedViolations, goTo } from './state.svelte';
  import { bannerVerdict, assumptionText } from './scene';

  const app = useApp();
  const polled = polledDataOf(app);
  const run = $derived(app.meta?.run ?? '');
  const cursor = $derived((void app.tick, app.timeline.cursorSeq));
  const violation = $derived(bannerVerdict(polled.verdicts.filter((row) => !dismissedViolations.has(run, row.seq)), cursor));

  async function showEvidence(): Promise<void> {
    if (violation === undefined) return;
    showView(app, 'side', 'checks');
    await goTo(app, violation.seq);
  }

  /** Dismiss the banner for all known verdicts, go live and resume playback. */
  function resume(): void {
    for (const row of polled.verdicts) dismissedViolations.add(run, row.seq);
    app.timeline.goLive();
    if (app.driver && !app.timeline.playing) void app.pace({ playing: true });
  }
</script>

<!-- A story's last step already shows this message. -->
{#if violation !== undefined && !(story.open && story.run === run)}
  <div class="alarm" class:outside={!!violation.assumption} role="alert">
    <Icon name="warning" size={16} />
    <p><b>{violation.assumption ? assumptionText(violation.assumption) : ui('violation-of', { check: checkName(violation.check) })}</b> {violation.sentence}.
      {#if !app.playing}<span>{ui('violation-paused')}</span>{/if}</p>
    <button onclick={showEvidence}>{ui('violation-evidence')}</button>
    <button onclick={resume}>{ui('violation-resume')}</button>
  </div>
{/if}

<style>
  .alarm { flex: none; min-height: 44px; padding: 6px 12px 6px 16px; display: flex; gap: 10px; align-items: center; background: var(--bad); color: var(--on-bad); line-height: 18px; }
  .outside { background: var(--bad-soft); color: var(--ink); border-top: 2px solid var(--bad); }
  p { flex: 1; min-width: 0; overflow-wrap: anywhere; }
  button { flex: none; min-height: 28px; padding: 0 10px; border: 1.5px solid currentColor; border-radius: var(--r-1); font-weight: 600; }
  button:focus-visible { outline-color: currentColor; }
</style>
