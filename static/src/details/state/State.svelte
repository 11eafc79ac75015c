<!--
@component
The State view: its sections, the table of the open one, and the details of the selected row.
-->
<script lang="ts">
  import { countText, ui } from '../../i18n';
  import { hasLeaders } from '../../model/state';
  import { useApp, type Selection } from '../../page/app.svelte';
  import { dialogs } from '../../page/dialogs.svelte';
  import { SECTIONS, type Section } from '../../page/view_names';
  import { viewOptions } from '../../page/view_options.svelte';
  import { remembered } from '../../page/views.svelte';
  import ViewTools from '../../widgets/ViewTools.svelte';
  import Clients from './clients/Clients.svelte';
  import KeyValue from './inspector/KeyValue.svelte';
  import { leaseWaitOf, waitText } from './lease_wait';
  import Automation from './nodes/Automation.svelte';
  import Heat from './nodes/Heat.svelte';
  import { throttledMoment } from './moment.svelte';
  import Selected from './Selected.svelte';
  import Table from './Table.svelte';
  import { countOf, filtered, sectionOf, TABLES } from './tables';

  const PAGE = 30;
  /** More rows than this do not fit a laptop's window, so they get a filter, and compute nodes a heat map. */
  const FEW = 12;

  const app = useApp();
  const moment = throttledMoment(app, 300);
  const hasKubernetes = $derived(app.offers.consensus && hasLeaders(app.state));
  const sections: readonly Section[] = $derived(hasKubernetes ? SECTIONS : ['replicas', 'machines']);
  const home = $derived(app.selection ? sectionOf(app.timeline.state, app.selection) : undefined);
  /** A new selection opens its own section. */
  const section = $derived.by(() => {
    const wanted =
      app.selection === remembered.selection ? (remembered.section ?? home) : (home ?? remembered.section);
    return sections.find((one) => one === (wanted ?? app.place.section)) ?? 'replicas';
  });
  /** A filter belongs to the section in which it was typed. */
  let typed = $state.raw<{ text: string; section?: Section }>({ text: '' });
  const filter = $derived(typed.section === section ? typed.text : '');
  const setFilter = (text: string): void => void (typed = { text, section });
  let limit = $derived((void [section, filter], PAGE));

  const table = $derived(TABLES[section]);
  const listed = $derived(table?.list(moment.current.state) ?? []);
  const found = $derived(filtered(moment.current.state, listed, filter));
  const isSelected = ({ kind, id }: Selection): boolean =>
    id === app.selection?.id && kind === app.selection.kind;
  const rows = $derived.by(() => {
    const page = found.slice(0, limit);
    const selected = page.some(isSelected) ? [] : found.filter(isSelected);
    return table?.rows(moment.current, [...selected, ...page]) ?? [];
  });
  const showsSelection = $derived(
    app.selection !== null && (home === undefined || home === section || listed.some(isSelected)),
  );
  const hasAside = $derived(table !== undefined && (showsSelection || section !== 'autoscalers'));
  const labelOf = (one: Section): string =>
    ui(one === 'replicas' && !hasKubernetes ? 'view-nodes' : `section-${one}`);

  /** On a phone, the sections are a row that scrolls. */
  function reveal(button: HTMLElement): void {
    button.parentElement!.scrollLeft = button.offsetLeft - button.offsetWidth / 2;
  }

  viewOptions.bind(
    () => ({ find: filter }),
    ({ find = '' }) => setFilter(find),
  );
  $effect(() => remembered.choose(app, section));
</script>

<ViewTools>
  {#if section === 'nodes'}
    <button class="button small" disabled={!app.canAct} onclick={() => dialogs.open('add-node')}>
      {ui('add-node-custom')}
    </button>
  {/if}
  {#if listed.length > FEW || filter !== ''}
    <input
      class="field"
      type="search"
      aria-label={ui('filter-rows')}
      placeholder={ui('filter')}
      bind:value={() => filter, setFilter}
    />
  {/if}
</ViewTools>
<div class="frame">
  <div class="state">
    <div class="sections" role="group" aria-label={ui('sections')}>
      {#each sections as one (one)}
        {const count = $derived(countOf(moment.current.state, one))}
        <button
          class="button quiet"
          aria-pressed={one === section}
          data-section={one}
          {@attach one === section && reveal}
          onclick={() => remembered.choose(app, one)}
        >
          {labelOf(one)}{#if count !== undefined}<small>{countText(count)}</small>{/if}
        </button>
      {/each}
    </div>
    {#key section}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="scroll" tabindex="0" role="group" aria-label={labelOf(section)} data-rows>
        {#if section === 'nodes' && listed.length > FEW && filter === ''}<div class="padded">
            <Heat />
          </div>{/if}
        {#if rows.length > 0}<Table
            label={labelOf(section)}
            {rows}
            onselect={() => remembered.choose(app, section)}
          />
        {:else if table && section !== 'autoscalers'}<p class="padded">{ui('no-rows')}</p>{/if}
        {#if found.length > limit}
          <p class="padded">
            {ui('some-of', { some: countText(limit), all: countText(found.length) })}
            <button class="button small" onclick={() => (limit *= 2)}>{ui('more-rows')}</button>
          </p>
        {/if}
        {#if section === 'replicas'}
          {const wait = $derived(
            leaseWaitOf(moment.current.state, app.timeline.landmarks, moment.current.nowUs),
          )}
          {#if wait}<p class="padded">{waitText(wait, moment.current.nowUs)}</p>{/if}
        {:else if section === 'autoscalers'}<div class="padded"><Automation /></div>
        {:else if section === 'kubectl'}<Clients />{/if}
      </div>
    {/key}
    {#if hasAside}
      <div class="aside">
        {#if showsSelection && home !== 'keys'}<Selected />
        {:else if section === 'keys'}<KeyValue />
        {:else}<p class="padded">{ui('nothing-selected')}</p>{/if}
      </div>
    {/if}
  </div>
</div>

<style>
  .frame {
    flex: 1;
    container-type: size;
  }
  .state {
    height: 100%;
    display: flex;
    border-top: 1px solid var(--line);
  }
  .sections {
    flex: none;
    display: flex;
    flex-direction: column;
    gap: 2px;
    min-width: 12.6em;
    padding: var(--s-2);
    overflow: auto;
    border-right: 1px solid var(--line);
  }
  .sections button {
    justify-content: space-between;
  }
  small {
    font-weight: 400;
  }
  .aside {
    flex: 0 0 34.5%;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    border-left: 1px solid var(--line);
  }
  .padded {
    padding: var(--s-2) var(--s-3);
    color: var(--ink-2);
  }
  input {
    font-size: var(--t-12);
  }
  @container (max-width: 62em) {
    .state {
      flex-direction: column;
    }
    .sections {
      flex-direction: row;
      padding: var(--s-1);
      border: 0;
    }
    .aside {
      flex: 0 1 auto;
      border-top: 1px solid var(--line-strong);
      border-left: 0;
    }
    .aside:not(:has(> p)) {
      flex-basis: 55%;
    }
  }
</style>
