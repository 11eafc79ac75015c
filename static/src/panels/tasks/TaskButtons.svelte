<!--
@component
**+ Task**, and the button that opens its menu.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { submitterOf } from '../../model/submissions';
  import { useApp } from '../../page/app.svelte';
  import { dialogs } from '../../page/dialogs.svelte';
  import { ONE_TASK } from './commands';
  import { work } from './menus';

  const app = useApp();
</script>

<span>
  <button
    class="button small"
    disabled={!app.canAct}
    title={app.disabledReason || ui('cluster-add-task-about')}
    onclick={() => app.send({ ...ONE_TASK, ...submitterOf(app.timeline.state) })}
  >
    {ui('cluster-add-task')}
  </button>
  <button
    class="button small opens"
    disabled={!app.canAct}
    aria-haspopup="dialog"
    aria-label={work('task-menu')}
    title="{work('task-menu')} (N)"
    onclick={() => (dialogs.opened?.name === 'tasks' ? dialogs.close() : dialogs.open('tasks'))}
    data-task-menu
  ></button>
</span>

<style>
  span {
    display: flex;
  }
  button:first-child {
    border-radius: var(--r-2) 0 0 var(--r-2);
  }
  button:last-child {
    border-left: 0;
    border-radius: 0 var(--r-2) var(--r-2) 0;
  }
</style>
