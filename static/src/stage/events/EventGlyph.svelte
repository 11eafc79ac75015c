<!--
@component
An event's icon.
-->
<script lang="ts" module>
  import type { IconName } from '../../widgets/icons';
  import type { Glyph } from './scene';

  const LOOKS: Record<Glyph, [icon: IconName, colour: string]> = {
    leader: ['leader', 'accent-ink'],
    campaign: ['clock', 'ink-3'],
    down: ['power', 'bad'],
    up: ['power', 'good'],
    paused: ['pause', 'bad'],
    cut: ['scissors', 'bad'],
    heal: ['link', 'good'],
    refused: ['cross', 'bad'],
    work: ['pod', 'task'],
    done: ['check', 'good'],
    bad: ['warning', 'bad'],
    write: ['write', 'ink-3'],
    note: ['note', 'ink'],
    dot: ['dot', 'ink-3'],
  };
</script>

<script lang="ts">
  import Icon from '../../widgets/Icon.svelte';

  let { name }: { name: Glyph } = $props();
</script>

<span style:color="var(--{LOOKS[name][1]})"><Icon name={LOOKS[name][0]} /></span>

<style>
  span {
    display: flex;
    align-items: center;
    align-self: start;
    height: 1.35em;
  }
</style>
