<!--
@component
The Messages view: a sequence diagram or its tables, and below it the step line or what is selected.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import StepLine from '../../stage/steps/StepLine.svelte';
  import { countText, ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { keys } from '../../page/keys.svelte';
  import { showSection } from '../../page/views.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import ViewTools from '../../widgets/ViewTools.svelte';
  import Detail from './operations/Detail.svelte';
  import type { Operation } from '../../stage/figures/history';
  import OperationTable from './operations/OperationTable.svelte';
  import Verdict from './operations/Verdict.svelte';
  import Chart from './Chart.svelte';
  import Controls from './Controls.svelte';
  import { Diagram } from './diagram.svelte';
  import { diagramKeys } from './keys';
  import MessageTable from './MessageTable.svelte';
  import { messageSentence } from './sentences';

  const app = useApp();
  const diagram = new Diagram(app);
  const { subject, content, missing, checked, operations, message } = $derived(diagram);
  const visibleOperations = $derived(content.activities.flatMap(({ operation }) => operation ?? []));
  const isSubjectInView = $derived(
    content.steps.some(({ fromUs, toUs }) => fromUs <= content.span.toUs && toUs >= content.span.fromUs),
  );
  const notice = $derived.by(() => {
    if (missing.state === 'too-many') return ui('diagram-too-many', { entries: countText(missing.entries) });
    if (missing.state === 'fetch') return ui('diagram-fetching');
    if (content.omitted > 0) return ui('diagram-omitted', { count: countText(content.omitted) });
    return content.messages.length + content.activities.length === 0 ? ui('diagram-empty') : '';
  });

  onMount(() => keys.add(diagramKeys(app, diagram.axis, () => (diagram.asList = !diagram.asList))));

  /** Show an operation that cannot be linearized, together with those that it conflicts with. */
  function explain(stuck: Operation): void {
    const involved = [stuck, ...operations.filter(({ seq }) => checked?.minimal.includes(seq))];
    const times = involved.flatMap(({ invokedUs, endedUs }) => [invokedUs, endedUs ?? invokedUs]);
    diagram.axis.fit(Math.min(...times), Math.max(...times));
    diagram.selectOperation(stuck);
  }
</script>

<ViewTools><Controls {diagram} /></ViewTools>
<div class="messages">
  {#if diagram.asList}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="scroll twin" tabindex="0" role="group" aria-label={ui('diagram-table')}>
      {#if visibleOperations.length > 0}
        <OperationTable
          operations={visibleOperations}
          {checked}
          onchoose={(operation) => diagram.selectOperation(operation)}
        />
      {/if}
      <MessageTable {diagram} />
    </div>
  {:else}
    <Chart {content} {diagram} />
  {/if}
  {#if notice}<p class="notice" data-off-slides>{notice}</p>{/if}
  {#if diagram.key}<Verdict key={diagram.key} check={diagram.check} {operations} onexplain={explain} />{/if}
  {#if diagram.operation}
    <Detail
      operation={diagram.operation}
      {operations}
      {checked}
      onclose={() => (diagram.operation = undefined)}
    />
  {:else if message}
    <div class="foot selection">
      <p role="status">{messageSentence(message)}</p>
      {#if app.layout === 'panels'}
        <button class="button small" onclick={() => showSection(app)}>{ui('diagram-fields')}</button>
      {/if}
      <button class="button quiet icon" aria-label={ui('close')} onclick={() => app.select(null)}>
        <Icon name="cross" size={14} />
      </button>
    </div>
  {:else if subject?.line && !diagram.key}
    <div class="line">
      {#key subject.line}<StepLine of={subject.line} isBare={app.look !== null} />{/key}
    </div>
  {:else if subject?.sentence && isSubjectInView && !diagram.key && app.look === null}
    <p class="foot"><b>{subject.title}</b> {subject.sentence}</p>
  {/if}
</div>

<style>
  .messages {
    position: relative;
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .notice {
    position: absolute;
    top: 0.5em;
    right: 1.2em;
    padding: 0 0.5em;
    background: var(--surface);
    color: var(--ink-3);
    font-size: var(--t-minor);
  }
  .line {
    padding: 0 0.86em 0.57em;
  }
  .foot {
    min-height: 4.3em;
    padding: 0.7em 0.86em;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .selection {
    display: flex;
    align-items: start;
    gap: 0.5em;
  }
  .selection p {
    flex: 1;
  }
  b {
    display: block;
    margin-bottom: 0.3em;
    font-weight: 600;
  }
</style>
