<script lang="ts">
  let { id }: { id: string | number } = $props();
</script>

<dl data-message={id}></dl>
