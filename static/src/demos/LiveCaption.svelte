<!--
@component
The caption that an API client has put on the live run, with a `say` event or through `/runs/{run}/demo`.
-->
<script lang="ts">
  import type { ControlDemo } from '../contract/rest.gen';
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import type { Steps } from '../page/steps';
  import StepBar from '../widgets/StepBar.svelte';
  import { postJson, runPath } from '../wire/rest';
  import CaptionBand from './CaptionBand.svelte';

  let { big = false }: { big?: boolean } = $props();
  const app = useApp();
  const { caption, demo } = $derived(app.session);

  function control(action: ControlDemo['action']): void {
    postJson(`${runPath(app.meta!.run)}/demo/control`, { action }).catch((error: unknown) =>
      app.toasts.failed(error),
    );
  }

  const steps: Steps = { canMove: () => demo?.state === 'playing', move: () => control('next') };
</script>

<CaptionBand title={caption?.title ?? ''} caption={caption?.text ?? ''} {big}>
  {#if demo !== null && app.driver && !app.embedded}
    <button class="button" onclick={() => control('stop')}>{ui('demo-leave')}</button>
    <StepBar
      {steps}
      hasBack={false}
      shortcuts={[{ key: 'PageDown', label: 'key-lesson-next', by: 1, first: true }]}
    />
  {/if}
</CaptionBand>
