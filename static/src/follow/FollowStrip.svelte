<script lang="ts">
  import { following } from './following.svelte';

  let { padded = false }: { padded?: boolean } = $props();
</script>

{#if following.subject !== null}<section class:padded data-follow></section>{/if}
