<script lang="ts">
  import { following } from './following.svelte';
</script>

{#if following.stepping}<section class="rule"></section>{/if}
