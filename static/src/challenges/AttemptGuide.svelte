<!--
@component
Keeps an attempt's score up to date as the run advances.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { useApp } from '../page/app.svelte';
  import { isOffline } from '../wire/offline';
  import { attempt } from './attempt.svelte';

  const app = useApp();
  const run = $derived(isOffline() ? undefined : app.meta?.run);
  $effect(() => {
    const current = run;
    if (current !== undefined) return untrack(() => attempt.follow(app, current));
  });
</script>
