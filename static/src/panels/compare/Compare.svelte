<!--
@component
Compares two scheduler profiles on the same workload and seed: progress, metrics, charts and final placement. Either side can be opened
as a run.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { stringify } from 'yaml';
  import Dialog from '../../widgets/Dialog.svelte';
  import { useApp } from '../../page/app.svelte';
  import { spanText, ui } from '../../i18n';
  import { fetchScenarios, type ScenarioRow } from '../../wire/rest';
  import { comparisons } from './comparisons.svelte';
  import { curves, metricRows, nodeRows } from './scene';

  interface Props {
    onclose: () => void;
  }

  const NODES_MAX = 24;
  const CUSTOM = '(own)';
  const [WIDTH, HEIGHT] = [150, 44];

  let { onclose }: Props = $props();
  const app = useApp();
  let scenarios = $state.raw<ScenarioRow[]>([]);
  let scenario = $state('classroom');
  let seed = $state(42);
  let seconds = $state(60);
  let first = $state('default');
  let second = $state('binpack');
  let workload = $state('mixed');
  /** The YAML of a custom profile, or "" if both are built in. */
  let customYaml = $state('');
  const comparison = $derived(comparisons.comparison);
  const running = $derived(comparison?.state === 'running');
  const sides = $derived(comparison?.sides ?? []);
  /** Show no winner while running, because the two sides may be at different times. */
  const rows = $derived(metricRows(sides).map((row) => (running ? { ...row, better: undefined } : row)));
  const charts = $derived(comparison === null ? [] : curves(comparison, WIDTH, HEIGHT));
  const nodes = $derived(nodeRows(sides, NODES_MAX));
  const about = $derived([comparisons.profiles.find((one) => one.name === first), comparisons.profiles.find((one) => one.name === second)]);

  onMount(() => {
    void comparisons.load().then(fillForm);
    fillForm();
    // Without compute nodes there is nothing to place.
    void fetchScenarios().then((found) => (scenarios = found.filter((one) => one.compute > 0)), () => undefined);
  });

  /** Fill the form with the displayed comparison's parameters. */
  function fillForm(): void {
    if (comparison === null) return;
    const builtIn = comparisons.profiles.map((one) => one.name);
    ({ scenario, seed } = comparison);
    seconds = comparison.until_us / 1e6;
    workload = comparison.workload;
    const [a, b] = comparison.sides;
    if (a !== undefined && builtIn.includes(a.profile)) first = a.profile;
    if (b !== undefined && builtIn.includes(b.profile)) second = b.profile;
  }

  const profileParam = (name: string) => (name === CUSTOM ? { name: ui('compare-own-name'), yaml: customYaml } : name);

  function choose(side: 'first' | 'second', name: string): void {
    // A custom profile starts as a copy of the other side's.
    const other = side === 'first' ? second : first;
    if (side === 'first') first = name;
    else second = name;
    if (name === CUSTOM && customYaml === '') customYaml = stringify(comparisons.profiles.find((one) => one.name === (other === CUSTOM ? 'default' : other))?.document);
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void comparisons.start({ scenario, seed, until_s: seconds, profiles: [profileParam(first), profileParam(second)], workload });
  }

  function chooseWorkload(name: string): void {
    workload = name;
    seconds = comparisons.workloads.find((one) => one.name === name)?.until_s ?? seconds;
  }

  async function open(side: number): Promise<void> {
    await app.navigate(async (isWanted) => {
      const run = await comparisons.open(side);
      if (run !== undefined && isWanted()) onclose();
      return run === undefined ? undefined : { run, search: '' };
    });
  }
</script>

{#snippet profile(label: string, value: string, pick: (name: string) => void)}
  <label>{label}<select {value} onchange={(event) => pick(event.currentTarget.value)}>{#each comparisons.profiles as one (one.name)}<option>{one.name}</option>{/each}<option value={CUSTOM}>{ui('compare-own')}</option></select></label>
{/snippet}

<Dialog title={ui('compare-title')} {onclose} wide>
  <form onsubmit={submit} class="plain wish">
    {@render profile(ui('compare-a'), first, (name) => choose('first', name))}
    {@render profile(ui('compare-b'), second, (name) => choose('second', name))}
    <label>{ui('compare-workload')}<select value={workload} onchange={(event) => chooseWorkload(event.currentTarget.value)}>{#each comparisons.workloads as one (one.name)}<option>{one.name}</option>{/each}</select></label>
    <label>{ui('scenario')}<select bind:value={scenario}>{#each scenarios as one (one.name)}<option>{one.name}</option>{/each}</select></label>
    <label>{ui('seed')}<input type="number" min="0" max="9007199254740991" required bind:value={seed} /></label>
    <label>{ui('compare-until')}<input type="number" min="1" max="3600" required bind:value={seconds} /></label>
    <p class="note">{#each about as one, at (at)}{#if one !== undefined && (at === 0 || one !== about[0])}<b>{one.name}</b>: {one.about}<br />{/if}{/each}<b>{workload}</b>: {comparisons.workloads.find((one) => one.name === workload)?.about ?? ''}</p>
    {#if first === CUSTOM || second === CUSTOM}<label class="own">{ui('compare-own-yaml')}<textarea rows="10" spellcheck="false" bind:value={customYaml}></textarea></label>{/if}
    {#if comparisons.problem !== ''}<p class="problem" role="alert">{comparisons.problem}</p>{/if}
    <div class="end">
      {#if running}<button class="btn stop" type="button" onclick={() => comparisons.stop()}>{ui('compare-stop')}</button>{/if}
      <button class="go" disabled={comparisons.busy || running || !app.operator || comparisons.profiles.length === 0} title={app.isStudent ? ui('lecturer-only') : undefined}>{ui('compare-go')}</button>
    </div>
  </form>
  {#if comparison !== null}
    <section aria-label={ui('compare-result')}>
      <p class="what">{ui('compare-what', { a: sides[0]?.profile, b: sides[1]?.profile, workload: comparison.workload, scenario: comparison.scenario, seed: comparison.seed, until: spanText(comparison.until_us) })}</p>
      {#if running}
        <div class="progress" role="progressbar" aria-label={ui('compare-progress')} aria-valuemin="0" aria-valuemax="100" aria-valuenow={Math.round(comparison.progress_ppm / 10_000)}><i style:width="{comparison.progress_ppm / 10_000}%"></i></div>
      {/if}
      <p role="status">{#if comparison.state === 'failed'}{comparison.error}{:else if running}{ui('compare-running', { done: Math.round(comparison.progress_ppm / 10_000) })}{:else}{#if comparison.state === 'stopped'}{ui('compare-stopped')} {/if}{comparison.sentence}{/if}</p>
      {#if sides.some((side) => side.series.length > 1)}
        <div class="curves">
          {#each charts as curve (curve.code)}
            <figure><figcaption>{curve.label}<small title={ui('compare-last')}>{#each curve.last as value, side (side)}<b class={side === 0 ? 'a' : 'b'}>{value}</b>{/each}</small></figcaption>
              <svg viewBox="0 0 {WIDTH} {HEIGHT}" preserveAspectRatio="none" aria-hidden="true">{#each curve.paths as path, side (side)}<path d={path} class={side === 0 ? 'a' : 'b'} />{/each}</svg></figure>
          {/each}
        </div>
      {/if}
      {#if sides.some((side) => Object.keys(side.figures).length > 0)}
        <table>
          <caption class="sr">{ui('compare-table')}</caption>
          <thead><tr><th scope="col">{ui('compare-figure')}</th>{#each sides as side, at (at)}<th scope="col" class="r"><i class="line {at === 0 ? 'a' : 'b'}" aria-hidden="true"></i> {side.profile}</th>{/each}</tr></thead>
          <tbody>{#each rows as row (row.code)}<tr><th scope="row">{row.label}</th>{#each row.values as value, at (at)}<td class:best={row.better === at}>{value}{#if row.better === at}<span class="sr"> {ui('compare-better')}</span>{/if}</td>{/each}</tr>{/each}</tbody>
          <tfoot><tr><td></td>{#each sides as side, at (at)}<td>{#if !running && side.series.length > 0}<button class="btn" disabled={comparisons.busy || !app.operator} title={app.isStudent ? ui('lecturer-only') : undefined} aria-label={ui('compare-open', { profile: side.profile })} onclick={() => open(at)}>{ui('compare-open-short')}</button>{/if}</td>{/each}</tr></tfoot>
        </table>
      {/if}
      {#if !running && nodes.length > 0}
        <h3>{ui('compare-placement', { same: comparison.same_placement, both: comparison.same_placement + comparison.other_placement })}</h3>
        <ul class="nodes">{#each nodes as row (row.node)}<li><b title={row.node}>{row.node}</b>{#each row.shares as share, at (at)}<span class="track"><i class={at === 0 ? 'a' : 'b'} style:width="{share * 100}%"></i></span><em>{row.pods[at]}</em>{/each}</li>{/each}</ul>
      {/if}
    </section>
  {/if}
</Dialog>

<style>
  .wish { grid-template-columns: repeat(3, minmax(0, 1fr)); }
  .note b { color: var(--ink-2); }
  .stop { height: 32px; }
  .own { grid-column: 1 / -1; }
  textarea { font: 12px/17px var(--font-data); background: var(--surface); border: 1px solid var(--line-strong); border-radius: var(--r-1); padding: 6px 8px; color: var(--ink); resize: vertical; }
  section { margin-top: 16px; border-top: 1px solid var(--line); padding-top: 10px; }
  p { line-height: 19px; color: var(--ink-2); }
  .what { color: var(--ink-3); font-size: var(--t-12); }
  .progress { height: 6px; background: var(--surface); border-radius: 3px; overflow: hidden; margin: 6px 0; }
  .progress i { display: block; height: 100%; background: var(--ink-2); transition: width var(--d-calm) linear; }
  .curves { display: grid; grid-template-columns: repeat(4, minmax(0, 1fr)); gap: 14px; margin: 10px 0; }
  figcaption { font-size: 11px; line-height: 15px; color: var(--ink-2); display: flex; flex-direction: column; justify-content: end; padding-bottom: 2px; }
  figcaption small { color: var(--ink-3); font-family: var(--font-data); font-size: 11px; white-space: nowrap; }
  figcaption b { font-weight: 600; margin-right: 8px; }
  b.a { color: var(--p2); }
  b.b { color: var(--ink); }
  svg { width: 100%; height: 44px; border-bottom: 1px solid var(--line-strong); border-top: 1px dotted var(--line); }
  path { fill: none; stroke-width: 1.6; vector-effect: non-scaling-stroke; }
  path.a { stroke: var(--p2); }
  path.b { stroke: var(--ink); stroke-dasharray: 4 3; }
  .line { display: inline-block; width: 18px; height: 0; border-top: 2px solid var(--p2); vertical-align: 4px; }
  .line.b { border-top: 2px dashed var(--ink); }
  table { width: 100%; border-collapse: collapse; font-size: var(--t-12); line-height: 20px; margin-top: 6px; table-layout: fixed; }
  th { text-align: left; font-weight: 500; color: var(--ink-2); }
  th:first-child { width: 48%; }
  thead th { border-bottom: 1px solid var(--line-strong); color: var(--ink); font-weight: 600; overflow-wrap: anywhere; }
  td { text-align: right; font-family: var(--font-data); color: var(--ink-2); }
  .r { text-align: right; }
  .best { color: var(--ink); font-weight: 700; text-decoration: underline; text-underline-offset: 3px; }
  tfoot td { padding-top: 6px; font-family: var(--font-ui); }
  h3 { font-size: var(--t-12); margin: 12px 0 4px; }
  .nodes { columns: 2; column-gap: 24px; font-size: var(--t-12); }
  .nodes li { display: grid; grid-template-columns: minmax(28px, 60px) 1fr 22px 1fr 22px; gap: 6px; align-items: center; line-height: 18px; break-inside: avoid; }
  .nodes b { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .nodes em { font: 500 11px var(--font-data); color: var(--ink-2); text-align: right; }
  .track { height: 8px; background: var(--surface); border-radius: 2px; overflow: hidden; }
  .track i { display: block; height: 100%; background: var(--p2); }
  .track i.b { background: repeating-linear-gradient(135deg, var(--ink) 0 3px, transparent 3px 5px); }
</style>
