<!--
@component
The tasks, above the queue and the tiles. They share one tab stop: arrow keys choose a task, and Enter or a click opens its menu.
-->
<script lang="ts">
  import { following } from '../../follow/following.svelte';
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { explainPlacement } from '../../page/explained_pod.svelte';
  import { showView } from '../../page/views.svelte';
  import ContextMenu, { type MenuItem } from '../../widgets/ContextMenu.svelte';
  import { SHAPES } from './task_key';
  import type { TaskLayout } from './task_layout';
  import TaskMark from './TaskMark.svelte';

  let { layout, followed }: { layout: TaskLayout; followed: string } = $props();
  const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };
  const app = useApp();
  const uid = $props.id();
  const current = $derived(layout.tasks.findIndex(({ task }) => task.id === followed));
  // A stable order keeps each element in place in the DOM, so that its transition plays.
  const tasks = $derived(layout.tasks.toSorted((a, b) => (a.task.id < b.task.id ? -1 : 1)));
  let menuFor = $state('');
  const opened = $derived(menuFor === followed ? layout.tasks[current]?.task : undefined);

  function itemsOf(id: string): MenuItem[] {
    const [namespace, name] = id.split('/');
    const items: MenuItem[] = [
      { label: ui('task-follow'), run: () => following.start(app, { kind: 'pod', id }) },
    ];
    if (app.view === 'dash')
      items.push(
        { label: ui('why-here'), run: () => explainPlacement(app, id) },
        { label: ui('cluster-details'), run: () => showView(app, 'side', 'inspector') },
      );
    if (app.canCreate && (app.allowedCommands?.includes('delete-pod') ?? true))
      items.push({
        label: ui('task-delete'),
        disabled: !app.canAct,
        run: () => void app.send({ type: 'delete-pod', namespace, name }),
      });
    return items;
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key === 'Enter' && layout.tasks.length > 0) {
      event.preventDefault();
      return toggleMenu(layout.tasks[Math.max(0, current)]!.task.id);
    }
    const step = STEPS[event.key];
    if (step === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const next = layout.tasks.at(current < 0 ? Math.min(step, 0) : (current + step) % layout.tasks.length);
    if (next !== undefined) app.select('Pod', next.task.id);
  }

  function onclick({ target }: MouseEvent): void {
    const id = (target as Element).closest<HTMLElement>('[data-task]')?.dataset.task;
    if (id !== undefined) toggleMenu(id);
  }

  function toggleMenu(id: string): void {
    const closes = app.embedded ? id === followed : id === opened?.id;
    app.select(closes ? null : 'Pod', id);
    menuFor = closes || app.embedded ? '' : id;
  }
</script>

<div
  class="tasks"
  role="listbox"
  tabindex={tasks.length > 0 ? 0 : -1}
  hidden={tasks.length === 0}
  aria-label={ui('task-list')}
  aria-activedescendant={current < 0 ? undefined : `${uid}-${followed}`}
  {onkeydown}
  {onclick}
>
  {#each tasks as { task, form, x, y, w, h } (task.id)}
    <div
      id="{uid}-{task.id}"
      class="task {task.state} {form}"
      class:highlighted={task.id === followed}
      class:dimmed={following.dims('pod', task.id)}
      role="option"
      aria-selected={task.id === followed}
      aria-label={task.description}
      title="{task.description} · {task.workload} {task.detail}"
      data-task={task.id}
      style="translate: {x}px {y}px; width: {w}px; height: {h}px; --hue: var(--family-{task.hue})"
    >
      <TaskMark shape={SHAPES[task.state]}>
        {#if form !== 'dot'}<b>{task.name}</b>{/if}
        {#if form === 'wide'}
          <span class="workload">{task.workload}</span>
          {#if task.detail}<span class="detail">{task.detail}</span>{/if}
          {#if task.guarded}<TaskMark shape="guarded" />{/if}
        {/if}
      </TaskMark>
    </div>
  {/each}
</div>
{#if opened}
  {#key opened.id}
    <ContextMenu
      title={opened.description}
      items={itemsOf(opened.id)}
      anchor={document.getElementById(`${uid}-${opened.id}`) ?? undefined}
      onclose={() => (menuFor = '')}
    />
  {/key}
{/if}

<style>
  .tasks {
    position: absolute;
    inset: 0;
    /* After the layer has narrowed, tasks glide in from their old places, which would make the page scroll. */
    overflow-x: clip;
    border-radius: var(--r-3);
    pointer-events: none;
  }
  .task {
    position: absolute;
    left: 0;
    top: 0;
    border-radius: min(0.35em, 25%);
    line-height: 1.3;
    white-space: nowrap;
    cursor: pointer;
    pointer-events: auto;
    transition: translate var(--d-die) var(--ease-out);
  }
  .tasks .task.highlighted {
    z-index: 1;
    box-shadow:
      0 0 0 1px var(--surface),
      0 0 0 0.25em var(--highlight);
  }
  b {
    font-family: var(--font-data);
    font-weight: 600;
  }
  .wide > :global(.mark) {
    gap: 0.45em;
    padding-inline: 0.3em;
  }
  .workload {
    flex: 1;
  }
  .workload,
  .detail {
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
