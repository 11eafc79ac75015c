<!--
@component
The key to every shape and colour of the replicas, their messages and the log.
-->
<script lang="ts">
  import { ballotText, formatMessage, termName, ui, type Ballot } from '../../i18n';
  import { familiesOf, LEGEND } from '../../model/message_styles';
  import { ballotName, termColour } from '../../model/terms';
  import { useApp } from '../../page/app.svelte';
  import MessageGlyph from '../../widgets/MessageGlyph.svelte';

  const CELLS = ['committed', 'stored', 'lost', 'learned', 'snapshot', 'hole'];
  const SHAPES = ['marker', 'violated', 'leader', 'stale', 'timer', 'link', 'cut', 'side'];
  const app = useApp();
  const families = $derived(familiesOf(app.state));
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<ul tabindex="0" aria-label={ui('cluster-key')}>
  {#each CELLS as cell (cell)}<li><i class={cell}></i>{ui(`grid-${cell}`)}</li>{/each}
  {#each SHAPES.filter((shape) => shape !== 'timer' || !app.isTest) as shape (shape)}<li>
      <i class={shape}></i>{ui(`cluster-key-${shape}`)}
    </li>{/each}
  {#each LEGEND.filter(({ family }) => families.has(family)) as { family, style, label } (family)}
    <li><MessageGlyph look={style} />{termName(label)}</li>
  {/each}
  <li><MessageGlyph dropped />{ui('cluster-key-dropped')}</li>
  <li>{ui('cluster-key-hollow')}</li>
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(13em, 1fr));
    gap: 0.4em 1em;
    max-height: min(36em, 70dvh);
    font-size: var(--t-12);
    color: var(--ink);
    line-height: 1.25;
    overflow: auto;
  }
  li {
    display: flex;
    align-items: center;
    gap: 0.5em;
  }
  i {
    flex: none;
    width: 18px;
    height: 14px;
    border-radius: 3px;
  }
  .own {
    background: var(--ink-2);
  }
  .stored {
    border: 1.5px dashed var(--ink-2);
  }
  .lost {
    border: 1.5px dashed var(--bad);
    background: linear-gradient(var(--bad) 0 0) center / 100% 2px no-repeat var(--bad-soft);
  }
  .learned,
  .committed {
    border: 1px solid var(--ink-2);
  }
  .committed {
    border-color: transparent;
    background: var(--surface-3);
  }
  .snapshot {
    background: var(--zone-line);
  }
  .hole {
    border: 1.5px dotted var(--line-strong);
  }
  .marker {
    background: linear-gradient(var(--ink) 0 0) center / 2px 100% no-repeat;
  }
  .violated {
    border: 2px solid var(--bad);
  }
  .leader,
  .stale,
  .timer {
    height: 18px;
    border-radius: 50%;
  }
  .leader {
    background: var(--accent);
  }
  .stale {
    border: 3px dashed var(--accent);
  }
  .timer {
    border: 2px solid var(--ink-2);
    border-left-color: transparent;
  }
  .cut,
  .link {
    height: 0;
    border-top: 2px dashed var(--bad);
  }
  .side {
    border: 1px dashed var(--bad);
    background: var(--bad-soft);
  }
  .link {
    border-top: 1px solid var(--link);
  }
</style>
