import { untrack } from 'svelte';
import type { AppState } from '../../page/app.svelte';
import { shortMessageLabel } from '../../i18n/message_labels';
import type { Throttle } from '../../model/throttle.svelte';
import { byName, canReach } from '../../model/state';
import { HEALTH_KINDS } from '../../model/health';
import { cutViews, nodeViews, oneWayCuts, type NodeView } from './cluster';
import type { Family } from '../../model/message_styles';
import { layoutOf, type Machine } from './layout';
import { boundaryOf, Paths } from './paths';
import { DROP_MS, movingScene, type MovingScene } from './scene';
import { badgePlace, type StaticScene } from './paint_static';
import { chipsOf, faultMarkersOf } from './faults';

/** From this many machines, the static layer is throttled like the panels. */
const LARGE = 300;
/** In a test, `memory` changes with every operation, and the map shows nothing of it. */
const TEST_KINDS = HEALTH_KINDS.filter((kind) => kind !== 'memory');

/** The map's state for a timeline and a size. Used by the dashboard and presenter mode. */
export class MapView {
  width = $state(0);
  height = $state(0);
  hidden = $state.raw<ReadonlySet<Family>>(new Set());
  reducedMotion = $state(false);

  constructor(
    private app: AppState,
    private labelled: boolean,
    private throttle?: Throttle,
  ) {}

  #machines = $derived.by(() => machinesOf(this.app));
  #signature = $derived(this.#machines.map((one) => `${one.id}/${one.role}/${one.zone}`).join());
  large = $derived(this.#machines.length > LARGE);

  layout = $derived.by(() => {
    void this.#signature;
    return layoutOf(untrack(() => this.#machines), this.width, this.height, this.app.isNeutral);
  });
  paths = $derived(new Paths(this.layout));

  nodes = $derived.by((): ReadonlyMap<string, NodeView> => {
    const { app } = this;
    void app.timeline;
    if (this.large) void (this.throttle?.stamp ?? app.beat);
    else for (const kind of app.isTest ? TEST_KINDS : ['Pod', ...HEALTH_KINDS]) app.kind(kind);
    return untrack(() => nodeViews(app.timeline.state));
  });

  cuts = $derived.by(() => {
    this.app.kind('partition');
    this.app.kind('node');
    const { layout } = this;
    return untrack(() => cutViews(this.app.timeline.state)).map((view) => ({ view, boundary: boundaryOf(layout, view.minority) }));
  });

  staticScene = $derived.by((): StaticScene => {
    const { app } = this;
    app.kind('cut');
    app.kind('fault');
    const { state } = app.timeline;
    return {
      layout: this.layout,
      nodes: this.nodes,
      cuts: this.cuts,
      oneWay: oneWayCuts(state),
      faults: faultMarkersOf(state),
      selected: app.group,
      hover: app.hover,
      highlighted: app.highlighted,
      isReachable: (src, dst) => canReach(state, src, dst),
    };
  });

  #badges = $derived.by(() => {
    const { unit } = this.layout;
    return this.cuts.flatMap(({ view, boundary }) =>
      boundary === null ? [] : [badgePlace(this.layout, boundary, (view.title.length * 7.6 + 43) * unit)],
    );
  });

  /** Approximate fault chip positions. Only the canvas knows their exact widths. */
  #chips = $derived(chipsOf(this.staticScene.faults, this.layout, (text) => text.length * 7 * this.layout.unit));

  /** Compute the animated scene. It is called once per animation frame, so it is not a `$derived`. */
  moving(): MovingScene {
    const { timeline, hover } = this.app;
    const isPlaying = timeline.live ? timeline.playing : timeline.replaying;
    const speed = timeline.live ? timeline.speed : timeline.replaySpeed;
    const pace = Math.max(0.05, Math.min(speed, 20));
    return movingScene(
      this.paths,
      timeline.state.kind('message'),
      timeline.recentDrops(timeline.nowUs, (this.reducedMotion ? 1000 : DROP_MS) * 1000 * pace),
      {
        nowUs: timeline.nowUs,
        speed: isPlaying ? speed : 0,
        pace,
        hidden: this.hidden,
        reducedMotion: this.reducedMotion,
        labels: this.labelled || !isPlaying || speed <= 0.1,
        keepClear: [...this.#badges, ...this.#chips],
        labelText: shortMessageLabel,
        barriers: { outlines: this.cuts.flatMap(({ boundary }) => (boundary === null ? [] : [boundary.polygon])), blocks: (src, dst) => !canReach(timeline.state, src, dst) },
        hover,
      },
    );
  }

  toggle(family: Family): void {
    const hidden = new Set(this.hidden);
    if (!hidden.delete(family)) hidden.add(family);
    this.hidden = hidden;
  }
}

function machinesOf(app: AppState): Machine[] {
  const found = [...app.kind('node')].map(([id, fields]) => ({ id, role: String(fields.role), zone: String(fields.zone ?? '') }));
  return found.sort((a, b) => byName(a.id, b.id));
}
