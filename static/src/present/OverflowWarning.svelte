<!--
@component
Warns, in a corner of the editor's slide, that its text had to shrink too much (`shrink.ts`).
-->
<script lang="ts">
  import { slideText } from '../talks/slide';
</script>

<p class="overflow" role="status" data-off-slides>{slideText('overflows')}</p>

<style>
  p {
    display: none;
    position: absolute;
    inset: 0 0 auto auto;
    padding: var(--s-1) var(--s-3);
    background: var(--bad-soft);
    color: var(--bad);
    font-weight: 600;
    pointer-events: none;
  }
  /* While it is typed, the slide shows its source, which has another size. */
  :global(.slide:has([data-overflows]:not(:focus-within))) ~ p {
    display: block;
  }
</style>
