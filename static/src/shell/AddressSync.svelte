<!--
@component
Keeps the browser's address and title in step with what the page shows, so that a reload or a copied link shows the same.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { attempt } from '../challenges/attempt.svelte';
  import { runTitle } from '../design/design';
  import { formatMessage, ui } from '../i18n';
  import { course, localize } from '../lessons/course.svelte';
  import { Throttle } from '../model/throttle.svelte';
  import { parseRoute, showsRun, storeMoment, storeView } from '../page/address';
  import { useApp } from '../page/app.svelte';
  import { ownCluster } from '../page/own_cluster.svelte';
  import { openView } from '../page/views.svelte';
  import { can } from '../wire/backend';

  /** Safari accepts 100 changes of the address in 30 s. */
  const INTERVAL_MS = 400;
  const PAGE_TITLES: Readonly<Record<string, string>> = {
    runs: ui('runs'),
    demos: ui('present'),
    learn: ui('nav-learn'),
    practice: formatMessage('learn', 'practice'),
    measure: ui('nav-measure'),
  };

  const app = useApp();
  const throttle = new Throttle(app, INTERVAL_MS);
  const isSettled = $derived(app.loaded && !app.navigating && showsRun(app.view));

  const title = $derived.by(() => {
    if (!showsRun(app.view)) return [PAGE_TITLES[app.view]];
    const guide = course.lesson ? localize(course.lesson.title) : attempt.challenge?.title;
    const view = openView(app);
    const run = (void throttle.stamp, app.loaded ? runTitle(app.meta, app.timeline.state) : '');
    return [view && ui(`view-${view.id}`), guide ?? run];
  });

  $effect(() => {
    document.title = [...title, 'Synod'].filter(Boolean).join(' - ');
  });

  $effect(() => {
    void app.meta?.run;
    if (isSettled && app.view === 'dash' && can('simulation')) untrack(() => ownCluster.notice(app));
  });

  $effect(() => {
    void [throttle.stamp, app.view, app.layout];
    if (isSettled && !app.lesson && !course.talk && can('simulation')) untrack(storePlace);
  });

  function storePlace(): void {
    const { live, cursorSeq: seq, nowUs: us } = app.timeline;
    // Details stays open when another run opens.
    if (app.view === 'dash' && app.layout !== parseRoute(location).layout)
      storeView(openView(app)?.id, 'replaceState');
    if (app.preview !== null) return;
    // Entries of one instant share their time, and most of the time has no entry.
    const moment = app.timeline.entry(seq)?.[1] === us ? { seq } : { us: Math.floor(us) };
    storeMoment(live ? undefined : moment);
  }
</script>
