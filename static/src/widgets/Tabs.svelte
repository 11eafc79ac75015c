<!--
@component
A row of tabs. The arrow keys select the neighbour. The element with the ID `panel` shows the selected tab's content.
-->
<script lang="ts" generics="Id extends string">
  interface Props {
    label: string;
    tabs: readonly { id: Id; label: string; count?: number }[];
    selected: Id;
    panel: string;
  }

  let { label, tabs, selected = $bindable(), panel }: Props = $props();
  const buttons: HTMLElement[] = $state([]);

  function move(event: KeyboardEvent, index: number): void {
    const by = { ArrowLeft: tabs.length - 1, ArrowRight: 1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    selected = tabs[(index + by) % tabs.length]!.id;
    buttons[(index + by) % tabs.length]!.focus();
  }
</script>

<div role="tablist" aria-label={label}>
  {#each tabs as tab, index (tab.id)}
    <button
      class="button quiet small"
      role="tab"
      aria-selected={tab.id === selected}
      aria-controls={panel}
      tabindex={tab.id === selected ? 0 : -1}
      data-tab={tab.id}
      bind:this={buttons[index]}
      onclick={() => (selected = tab.id)}
      onkeydown={(event) => move(event, index)}
    >
      {tab.label}{#if tab.count}<span class="badge bad">{tab.count}</span>{/if}
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
    gap: 0.2em;
  }
</style>
