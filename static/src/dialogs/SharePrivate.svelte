<!--
@component
The section of a Share dialog with the choice to include private content.
-->
<script lang="ts">
  import { ui } from '../i18n';
  import type { PrivateChoice } from '../page/private_choice.svelte';
  import IncludePrivate from '../widgets/IncludePrivate.svelte';
  import ShareSection from './ShareSection.svelte';

  let { choice }: { choice: PrivateChoice } = $props();
  const hasNames = document.querySelector('[data-student-name]') !== null;
</script>

<IncludePrivate {choice} onScreen={{ hasNames }}>
  {#snippet frame(checkbox)}
    <ShareSection title={ui('private')}>
      {@render checkbox()}
      <p>{ui('private-about')}</p>
    </ShareSection>
  {/snippet}
</IncludePrivate>
