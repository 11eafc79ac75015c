import { Timeline } from '../history/timeline';
import { offlineHistory, type OfflineRun } from '../wire/offline';
import { loadSiteRun } from '../wire/site';
import type { AppState } from './app.svelte';

/** Show a recording, by default from its start. It is read-only and needs no server. */
export async function showOfflineRun(app: AppState, recording: OfflineRun, atUs = recording.keyframe.at_us): Promise<void> {
  const { meta, keyframe, entries } = recording;
  const timeline = new Timeline(offlineHistory(recording), Infinity);
  timeline.reset(keyframe, meta, 0);
  const head = { first_seq: keyframe.seq + 1, head_seq: entries.at(-1)?.[0] ?? keyframe.seq, head_us: meta.now_us };
  timeline.receive({ run: meta.run, ...head, speed: 1, playing: false, true_speed: 0, viewers: 0, entries }, 0);
  await timeline.seekUs(atUs);
  app.connection = 'none';
  app.use(timeline);
  app.historyLoaded = true;
}

/** Show a run of the static site, which has no default run. A later request for a run supersedes this one. */
export async function showSiteRun(app: AppState, atUs?: number): Promise<void> {
  const { requested } = app;
  if (requested.run === undefined) return;
  const recording = await loadSiteRun(requested.run);
  if (app.requested === requested) await showOfflineRun(app, recording, atUs);
}
