<!--
@component
The live site in an iframe: the stage, its usual actions and the timeline. The reader gets their own copy of the run in the URL, or of the
default cluster.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import Dialogs from '../dialogs/Dialogs.svelte';
  import FollowStrip from '../follow/FollowStrip.svelte';
  import { ui } from '../i18n';
  import { preferences } from '../page/address';
  import { startAnimationLoop } from '../page/animation_loop.svelte';
  import { type AppState, provideApp } from '../page/app.svelte';
  import { importer } from '../page/imports.svelte';
  import { blurClickedButton, keys } from '../page/keys.svelte';
  import Cluster from '../panels/cluster/Cluster.svelte';
  import QuickActions from '../panels/overview/QuickActions.svelte';
  import Status from '../panels/overview/Status.svelte';
  import Playback from '../panels/playback/Playback.svelte';
  import DetailsDialog from '../site/DetailsDialog.svelte';
  import { publicUrl } from '../wire/root';
  import { decodeRunLink } from '../wire/run_link';
  import { stageKeys } from './stage_keys';
  import Toasts from './Toasts.svelte';
  import Waiting from './Waiting.svelte';

  let { app }: { app: AppState } = $props();
  // svelte-ignore state_referenced_locally
  provideApp(app);
  /** A narrow stage has the tasks below the replicas, and a short frame has no room for them. */
  const isCramped = new MediaQuery('(max-width: 1023px) and (max-height: 779px)');

  onMount(() => {
    document.documentElement.dataset.theme = app.theme = preferences.theme();
    keys.setLoading(false);
    open().catch((error: Error) => app.showFailure(error.message));
    const [removeKeys, stopLoop] = [keys.add(stageKeys(app)), startAnimationLoop(app)];
    return () => {
      removeKeys();
      stopLoop();
      app.close();
    };
  });

  async function open(): Promise<void> {
    const file = await decodeRunLink(location.hash);
    const imported = file === undefined ? undefined : await importer.open(file);
    const outcome = await app.navigate({ run: imported?.run, at: imported?.at, history: 'keep' });
    if (outcome === 'ready' && imported && !imported.at && (await app.session.rebuilt()) && app.canAct)
      await app.pace({ playing: true });
  }
</script>

<svelte:window onclick={blurClickedButton} onkeydown={(event) => keys.handle(event)} />

<main>
  <section class="stage" aria-label={ui('keys-cluster')} data-stage>
    {#if app.loaded}<Cluster topic={isCramped.current ? 'votes' : undefined} />{:else}<Waiting />{/if}
  </section>
  <div class="controls">
    {#if app.loaded}<Status /><FollowStrip /><QuickActions />{/if}
    <a href={publicUrl('/') + location.hash} target="_blank">Synod</a>
    <Toasts />
  </div>
  <footer>
    {#if app.loaded}<Playback />{/if}
  </footer>
</main>
<DetailsDialog />
<Dialogs />

<style>
  main {
    display: flex;
    flex-direction: column;
    height: 100dvh;
    background: var(--surface);
    font-size: var(--t-14);
  }
  .stage {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    overflow: auto;
  }
  .controls {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s-4);
    padding: 0 10px 8px;
  }
  .controls > :global(:is(.status, .follow)) {
    flex: 1 1 100%;
    min-width: 0;
  }
  .controls :global(.toasts) {
    bottom: 100%;
  }
  a {
    margin-left: auto;
    color: var(--ink-2);
  }
  footer {
    flex: none;
    height: 66px;
    border-top: 1px solid var(--line);
  }
  /* The list of runs is a page of the whole site. */
  .stage :global([role='status'] > a) {
    display: none;
  }
</style>
