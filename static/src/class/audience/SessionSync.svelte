<!--
@component
Keeps the audience session in step with the presenter's run, cursor and lesson. A lecturer always has the class's console, and leads the class on request.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { course } from '../../talks/player/course.svelte';
  import { useApp } from '../../page/app.svelte';
  import { keys } from '../../page/keys.svelte';
  import { slideKeys, type SlideAction } from '../../page/slide_keys';
  import type { PresenterView, Screen } from '../../wire/audience';
  import { host } from './host.svelte';
  import { latestLandmarks, lessonPoll, phoneView, questionKey, toWireLandmark } from './presenter_view';

  const app = useApp();
  const inClass = $derived(app.access?.in_class === true);
  // A run that is being rebuilt cannot be joined yet.
  const ready = $derived(app.loaded && app.canInvite && app.stallReason === '' && course.opening === null);
  const hosting = $derived(host.session !== null);
  const stepKey = $derived(course.view === null ? '' : questionKey(course.view));
  const place = $derived(`${app.meta?.run} ${stepKey}`);
  const solved = $derived(course.goalsMet(app) === course.step?.check?.goals.length);

  $effect(() => host.notice(app.meta?.run));

  let lastPlace: string | undefined;
  $effect(() => {
    if (!ready || (place === lastPlace && hosting)) return;
    if (inClass && lastPlace === undefined) untrack(() => host.restoreLead(app));
    // A reloaded tab does not take the class away from another.
    const move = !inClass || (lastPlace !== undefined && place !== lastPlace);
    lastPlace = place;
    untrack(() => (inClass || host.wasOpen) && void host.openSession(app, move, false));
  });

  $effect(() => {
    app.leadsClass = inClass && host.leads;
  });

  let presentations = untrack(() => app.presentations);
  $effect(() => {
    if (!ready || app.presentations === presentations) return;
    presentations = app.presentations;
    if (inClass) untrack(() => void host.openSession(app));
  });

  // An invited audience gets every question, unless it is about to see the outcome of the previous one.
  $effect(() => {
    const key = stepKey;
    const revealing = untrack(() => course.answered !== null && host.poll !== null);
    host.requested = hosting && !inClass && !revealing ? key : '';
  });

  // The presenter's own answer from a rehearsal would be a hint.
  const isPolled = $derived(host.poll?.key === stepKey && host.poll.state === 'open');
  $effect(() => {
    if (isPolled) untrack(() => course.hideAnswer());
  });

  // Nothing plays while the audience votes on the run. During a talk, the clicker closes the vote and plays on.
  const isVoting = $derived(
    host.session?.asked?.state === 'open' && host.poll === null && !host.isElsewhere(app),
  );
  $effect(() => {
    if (!isVoting) return;
    app.isVoting = true;
    const applies = (_: string, action: SlideAction) => action === 'next' && app.onDetour;
    const remove = untrack(() => keys.add(slideKeys(() => void app.pace({ playing: true }), applies)));
    return () => {
      app.isVoting = false;
      remove();
    };
  });

  function currentScreen(run: string): Screen {
    const { view } = course;
    return {
      run,
      lesson: view?.lesson ?? '',
      step: view?.step ?? 0,
      moving: view?.moving ?? false,
      branch: view !== null && !app.onLessonRecording,
      solution: view?.solution ?? false,
      at_us: app.live || app.onLessonRecording ? null : app.timeline.nowUs,
    };
  }

  function currentView(screen: Screen, isLive: boolean): PresenterView {
    const { view } = course;
    const trying = screen.branch || screen.solution;
    const progress = view && { ...view, hasQuestion: view.question !== null, trying, solved };
    const lesson = progress && lessonPoll(progress, host.poll, host.requested);
    if (isLive) return { picture: null, marks: [], said: null, lesson, screen };
    const { state: cluster, landmarks, nowUs } = app.timeline;
    const said =
      view === null || (view.moving && !course.talk) || screen.branch
        ? null
        : { title: view.title, text: view.say };
    const marks = latestLandmarks(landmarks, nowUs).map(toWireLandmark);
    return { picture: phoneView(cluster), marks, said, lesson, screen };
  }

  $effect(() => {
    const run = host.session?.run;
    if (!ready || !host.leads || run === undefined || run !== app.meta?.run) return;
    void app.beat;
    const screen = currentScreen(run);
    const isLive = app.live && !app.stored && !app.onLessonRecording;
    const key = JSON.stringify([
      screen,
      solved,
      host.requested,
      host.waiting?.run,
      isLive || app.timeline.cursorSeq,
    ]);
    untrack(() => void host.publish(key, () => currentView(screen, isLive)));
  });
</script>

<svelte:window onpagehide={() => inClass && host.saveLead(app)} />
