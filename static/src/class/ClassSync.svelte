<!--
@component
Connects the dashboard to the class: it follows the projector, and shows the class's bar.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { host } from './audience/host.svelte';
  import { formatMessage } from '../i18n';
  import { course } from '../talks/player/course.svelte';
  import { useApp } from '../page/app.svelte';
  import { showsRun } from '../page/address';
  import { pageStudent } from '../wire/session';
  import Bar from './Bar.svelte';
  import { follower } from './follower.svelte';
  import { show } from './projector';
  import StudentBar from './StudentBar.svelte';

  const app = useApp();
  const isElsewhere = $derived(host.isElsewhere(app));
  // A sandbox has its own button, which puts it on the projector. Pages such as Runs hide the run that would be shown.
  const mayBring = $derived(
    app.loaded && showsRun(app.view) && app.access?.whose === 'lecturer' && (isElsewhere || !host.leads),
  );

  function follows(before: string, expelled = false): boolean {
    if (app.operator) return app.meta?.run === before || app.view === 'present';
    // A student who works alone stays, unless the run on their screen has become private.
    if (app.isStudent) return !follower.active && expelled;
    return course.lesson === null || expelled;
  }

  $effect(() => {
    const { projector } = app;
    if (projector !== null)
      untrack(() => follows(projector.before, projector.expelled) && void show(app, projector.after));
  });

  // A read-only viewer who was disconnected has missed any change of the projector.
  let last: { run: string | undefined; projected: string } | undefined;
  $effect(() => {
    const [run, projected] = [app.meta?.run, app.access?.projected];
    if (projected === undefined) return;
    const missed =
      last !== undefined &&
      last.run === run &&
      last.projected !== projected &&
      projected !== '' &&
      untrack(() => app.projector?.projected !== projected);
    last = { run, projected };
    if (missed) untrack(() => !app.operator && follows('') && void show(app, projected));
  });
</script>

{#if pageStudent() !== ''}<StudentBar />
{:else if host.session !== null && (host.leads || mayBring)}
  <Bar>
    <p role="status" class={{ leads: host.leads }}>
      {formatMessage('audience', host.leads ? (isElsewhere ? 'leading-elsewhere' : 'leading') : 'elsewhere')}
    </p>
    {#if mayBring}<button class="button" onclick={() => host.openSession(app)}>
        {formatMessage('audience', 'bring-here')}
      </button>{/if}
    {#if host.leads}<button class="button" onclick={() => host.stopLeading(app)}>
        {formatMessage('audience', 'stop-leading')}
      </button>{/if}
  </Bar>
{/if}

<style>
  p.leads {
    color: var(--accent-ink);
    font-weight: 600;
  }
</style>
