/** Another future of the run that is shown: the same past up to the cursor, then its own commands. */
import { branchRun, playRun, RequestFailed } from '../wire/rest';
import { ui } from '../words';
import { besideLink, readdress } from './address';
import type { AppState } from './app.svelte';
import { dialogs } from './dialogs.svelte';
import { staysElsewhere } from './visit';

let under: Promise<void> | undefined;

/** Begin it, show it, and offer both side by side. Asked again meanwhile, it is one. playing: or else it stands at that instant. */
export function branchHere(app: AppState, playing = false): Promise<void> {
  under ??= begin(app, playing).finally(() => (under = undefined));
  return under;
}

async function begin(app: AppState, playing: boolean): Promise<void> {
  const { meta, timeline, asked } = app;
  if (meta === null) return;
  if (!app.driver) return app.toasts.say(ui('watching-only'));
  try {
    const { run, replay_warnings } = await branchRun(meta.run, timeline.cursorSeq);
    if (staysElsewhere(app, asked, run)) return;
    await show(app, meta.run, run, playing);
    if (replay_warnings) dialogs.replayed = [run];
  } catch (error) {
    app.toasts.failed(error);
  }
}

async function show(app: AppState, from: string, run: string, playing: boolean): Promise<void> {
  if (playing) await playRun(run);
  const address = new URL(location.href);
  address.pathname = `/r/${encodeURIComponent(run)}`;
  for (const name of ['at', 'at_us']) address.searchParams.delete(name);
  readdress(address, 'pushState');
  await app.open(run);
  if (app.meta?.run !== run) return;
  app.toasts.add({ text: app.meta.origin || run, tone: 'done', icon: 'branch', brief: false, link: { href: besideLink(from, run), text: ui('beside-title') } });
}

/** Continue a read-only run in a branch, which keeps its Secret values. Show any other error. */
export async function unable(app: AppState, error: unknown): Promise<void> {
  if (error instanceof RequestFailed && error.code === 'run-read-only') await branchHere(app, true);
  else app.toasts.failed(error);
}
