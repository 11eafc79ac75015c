<!--
@component
Keeps the audience session in step with the presenter's run, cursor and lesson.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { course } from '../lessons/course.svelte';
  import { useApp } from '../page/app.svelte';
  import type { PresenterView } from '../wire/audience';
  import { host } from './host.svelte';
  import { latestLandmarks, lessonQuestion, toWireLandmark, phoneView } from './presenter_view';

  const app = useApp();
  const LIVE: PresenterView = { picture: null, marks: [], said: null, lesson: null };

  $effect(() => {
    // A run that is being rebuilt cannot be joined yet.
    if (app.loaded && app.operator && app.stallReason === '') host.rejoin(app);
  });

  $effect(() => {
    if (host.session === null) return;
    void app.beat;
    const lessonView = course.isOnRecording(app) ? course.view : null;
    const isSameRun = app.meta?.run === host.session.run;
    if (app.live && lessonView === null && isSameRun) return untrack(() => host.publish('live', () => LIVE));
    const key = `${app.meta?.run} ${app.timeline.cursorSeq} ${lessonView?.lesson} ${lessonView?.step} ${lessonView?.moving}`;
    untrack(() => host.publish(key, () => {
      const { state: cluster, landmarks, nowUs } = app.timeline;
      const caption = lessonView === null || lessonView.moving ? null : { title: lessonView.title, text: lessonView.say };
      return { picture: phoneView(cluster), marks: latestLandmarks(landmarks, nowUs).map(toWireLandmark), said: caption, lesson: lessonView === null ? null : lessonQuestion(lessonView, course.answered?.question ?? null) };
    }));
  });
</script>
