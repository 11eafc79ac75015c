<!--
@component
A line icon in the colour of the text.
-->
<script lang="ts">
  import { ICONS, type IconName } from './icons';

  interface Props {
    name: IconName;
    size?: number;
  }

  let { name, size = 16 }: Props = $props();
</script>

<svg class="i" width={size} height={size} viewBox="0 0 24 24" fill="none" stroke="currentColor" stroke-width="2.2" stroke-linecap="round" stroke-linejoin="round" aria-hidden="true">
  {#each ICONS[name] as [tag, attributes], index (index)}<svelte:element this={tag} xmlns="http://www.w3.org/2000/svg" {...attributes} />{/each}
</svg>
