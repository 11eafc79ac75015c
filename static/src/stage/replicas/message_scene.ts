/** Lays out the messages of one frame: a labelled pill wherever one fits, a small shape elsewhere, and an arrow on each route in use. Pure. */
import type { MessageEntity } from '../../contract/entities.gen';
import type { LessonLook, StepSubject } from '../../contract/rest.gen';
import { labelWidth } from '../../geometry/label_width';
import { inRect, type Point } from '../../geometry/plane';
import { formatMessage, termName } from '../../i18n';
import { shortMessageLabel } from '../../i18n/message_labels';
import type { History } from '../../model/evictions';
import { glyphPath } from '../../model/message_shapes';
import type { Family, MessageStyle } from '../../model/message_styles';
import { stageStyle } from '../../model/routine_messages';
import { hasLeaders, isManual, type Entities } from '../../model/state';
import { termColour } from '../../model/terms';
import { centreOf, freeLabel, square, type Label, type Space } from './labels';
import { contentTexts, messageTexts, roundOf } from './message_text';
import { arrowPath, routePath } from './network';
import { lengthOf, pointOn, pointsNear, routeUntil } from './routes';
import { isHeld, packetsOf, plainStyle, roleOf, spread, type Network, type Packet } from './traffic';

export interface MessageOptions {
  unit: number;
  /** Time is passing. */
  moving: boolean;
  /** Messages are slow enough to follow. Otherwise their links light up instead. */
  animated: boolean;
  small?: boolean;
  look?: LessonLook | null;
  subject?: StepSubject | undefined;
  hidden?: ReadonlySet<Family>;
  /** The ID of the selected message. */
  selected?: string | undefined;
  /** While a step is followed, returns whether a message is no part of it. */
  isMuted?: ((id: string) => boolean) | undefined;
  /** Replaces the usual texts. Equal ones are then shown once. */
  describe?: ((message: MessageEntity) => string) | undefined;
}

/** A label on its route stands for its message, whose `packet` is then at the label's centre. */
export type MessageLabel = Label & { packet: Packet };

export interface MessageScene {
  packets: Packet[];
  labels: (MessageLabel & { colour: string })[];
  glyphs: { key: string; colour: string; hollow: boolean; muted: boolean; path: string }[];
  routes: { colour: string; lines: string; arrows: string }[];
}

export const GLYPH_SCALE = 1.1;
const GLYPH_GAP = 18;
const ARROW = 8;
const LABELS_MAX = 10;
const SLIDE_STEP_PX = 5;

/** Return the types of message that a slide or a lesson step is about. */
const namedKinds = ({ subject, look }: MessageOptions): readonly string[] =>
  subject?.messages ?? look?.messages ?? [];

/** Return whether a step is about a message. A slide about one slot is not about the Paxos votes for others. */
function isAbout(options: MessageOptions, { kind, label: [, slot] }: MessageEntity): boolean {
  const subject = options.subject?.slot;
  const isAside =
    subject && ['accept', 'accepted'].includes(kind) && typeof slot === 'number' && slot !== subject;
  return !isAside && namedKinds(options).includes(kind);
}

/** Kubernetes requests go from a client to the API server, and from there or from a kubelet to a replica. */
const isResponse = (state: Entities, { src, dst }: MessageEntity): boolean =>
  roleOf(state, src) === 'storage' || roleOf(state, dst) === 'client';

/** Return a message's style, or undefined if it is not drawn. */
function drawnStyle(
  history: History,
  message: MessageEntity,
  id: string,
  options: MessageOptions,
): MessageStyle | undefined {
  const [{ state }, { look, subject, moving, hidden, isMuted }] = [history, options];
  const isNamed = isAbout(options, message);
  const isWanted = isNamed || isHeld(message) || isMuted?.(id) === false || id === options.selected;
  // The compute nodes are in another card.
  if (!isWanted && [message.src, message.dst].some((node) => roleOf(state, node) === 'compute'))
    return undefined;
  if (roleOf(state, message.src) === 'intruder')
    return { ...plainStyle(state, message), hue: 'bad', faint: false };
  const plain = plainStyle(state, message);
  // A lesson's text refers to routine messages, too.
  const style = look || isWanted ? plain : stageStyle(history, message, moving);
  if (!isHeld(message) && ((plain.family === 'kube' && plain.faint) || hidden?.has(style.family)))
    return undefined;
  // Clients and the API server have no lines, so their background messages would only drift across the card.
  const hasLine = [message.src, message.dst].every((node) => roleOf(state, node) === 'storage');
  if (style.isBackground && moving && !hasLine) return undefined;
  if (subject === undefined || isNamed)
    return style.family === 'kube' ? { ...style, hollow: isResponse(state, message) } : style;
  // A slide about some messages draws others only on the way to its moment.
  const isShown = subject.messages?.length ? moving && !style.faint : moving || !style.faint;
  return isShown && style.family !== 'kube' ? style : undefined;
}

function colourOf(history: History, { message, style }: Packet): string {
  if (style.isBackground) return 'link';
  if (style.hue === 'client' || style.hue === 'kube') return 'ink-2';
  if (style.hue === 'bad' || !hasLeaders(history.state)) return style.hue;
  return termColour(roundOf(history, message));
}

function textsOf(history: History, { id, message, style }: Packet, options: MessageOptions): string[] {
  const { look, subject, animated, small, describe, isMuted } = options;
  const isNamed = isAbout(options, message);
  if (small || isMuted?.(id) || (!isNamed && (look || style.faint || !animated))) return [];
  if (describe) return [describe(message)];
  if (look) return [shortMessageLabel(message.label)];
  // Only a heartbeat that announces a decision about the user's entry is in the foreground.
  if (!subject && message.kind === 'heartbeat' && !isManual(history.state)) return [termName('chosen')];
  const plain =
    message.kind === 'nack'
      ? [formatMessage('stage', 'refusal')]
      : messageTexts(history, message, isNamed && message.label[1] === subject?.slot);
  const texts = [...contentTexts(history, id, message), ...plain];
  return isNamed ? texts.slice(0, 1) : texts;
}

/** Yield a message's position, and then fixed points of its route up to `reach` away, so that a label that must wait stands still. */
function* positionsNear(packet: Packet, reach: number): Generator<Point> {
  yield packet;
  const steps = Math.ceil(lengthOf(packet.route) / SLIDE_STEP_PX) || 1;
  const own = Math.round(packet.share * steps);
  for (let offset = 0; offset <= Math.min(steps, reach / SLIDE_STEP_PX); offset++) {
    if (own + offset <= steps) yield pointOn(packet.route, (own + offset) / steps);
    if (offset > 0 && offset <= own) yield pointOn(packet.route, (own - offset) / steps);
  }
}

/** Label messages in order, each with the first of its texts that fits. A route has one, unless `insists` allows them anywhere on or beside it. */
export function messageLabels(
  packets: readonly Packet[],
  texts: (packet: Packet) => string[],
  space: Space,
  { insists = false, repeats = true } = {},
): MessageLabel[] {
  const { fontPx } = space;
  const labels: MessageLabel[] = [];
  const wanted = packets
    .map((packet) => ({ packet, choices: texts(packet) }))
    .filter(({ choices }) => choices[0]);
  // Longer texts say more and are harder to place.
  if (insists) wanted.sort((a, b) => b.choices[0]!.length - a.choices[0]!.length);
  // A label may cover heartbeats, but no other message.
  const shapes = new Map(
    packets.filter(({ style }) => !style.faint).map((packet) => [packet, square(packet, fontPx / 2)]),
  );
  for (const { packet, choices } of insists ? wanted : wanted.slice(0, LABELS_MAX)) {
    if (!repeats && labels.some(({ text }) => text === choices[0])) continue;
    if (!insists && labels.some((label) => label.packet.route === packet.route)) continue;
    shapes.delete(packet);
    const taken = [...labels, ...shapes.values(), square(packet.route.at(-1)![1], fontPx / 2)];
    let label: Label | undefined;
    for (const text of choices)
      label ??= freeLabel(
        text,
        positionsNear(packet, insists ? Infinity : labelWidth(text, fontPx)),
        space,
        taken,
      );
    if (label !== undefined) {
      labels.push({ ...label, packet: { ...packet, ...centreOf(label) } });
      continue;
    }
    shapes.set(packet, square(packet, fontPx / 2));
    if (!insists) continue;
    const beside = pointsNear(packet.route, packet.share).flatMap(({ x, y }) =>
      [-1.5, 1.5].map((lines) => ({ x, y: y + lines * fontPx })),
    );
    label = freeLabel(choices[0]!, beside, space, taken) ?? freeLabel(choices[0]!, beside, space, labels);
    if (label !== undefined) labels.push({ ...label, packet });
  }
  return labels;
}

/** Return one path per style. Positions are whole pixels, so that a slow message does not change it in every frame. */
function glyphsOf(
  history: History,
  packets: Packet[],
  { unit, isMuted, look, describe }: MessageOptions,
): MessageScene['glyphs'] {
  const glyphs = new Map<string, MessageScene['glyphs'][number]>();
  for (const packet of packets) {
    const { style, x, y, route, share } = packet;
    const [colour, muted] = [colourOf(history, packet), isMuted?.(packet.id) ?? false];
    const [from, to] = route[routeUntil(route, share).length - 1]!;
    const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
    // A leader that is cut off resends many entries, which pile up at the border.
    const isMinor = style.faint || style.family === 'kube' || (packet.isBlocked && style.family === 'accept');
    // Only lessons and single-decree Paxos explain the shapes.
    const isDot = isMinor || !(look || describe);
    const key = `${!muted} ${colour} ${style.hollow}`;
    const glyph = glyphs.get(key) ?? { key, colour, hollow: style.hollow, muted, path: '' };
    glyph.path += glyphPath(
      isDot ? { ...style, shape: 'dot', size: 1 } : style,
      Math.round(x),
      Math.round(y),
      degrees,
      GLYPH_SCALE * unit * (style.isBackground ? 0.65 : style.faint ? 0.8 : 1),
    );
    glyphs.set(key, glyph);
  }
  return [...glyphs.keys()].sort().map((key) => glyphs.get(key)!);
}

/** Return the routes in use and their arrowheads, as two paths per colour. Many messages share a route. */
function routesOf(history: History, packets: Packet[], options: MessageOptions): MessageScene['routes'] {
  const parts = new Map<string, { lines: Set<string>; arrows: Set<string> }>();
  for (const packet of packets) {
    const { id, style, message, route, isBlocked } = packet;
    if ((style.faint && !namedKinds(options).includes(message.kind)) || options.isMuted?.(id)) continue;
    const colour = colourOf(history, packet);
    const own = parts.get(colour) ?? { lines: new Set(), arrows: new Set() };
    parts.set(colour, own);
    own.lines.add(routePath(route));
    if (options.animated && !isBlocked) own.arrows.add(arrowPath(route.at(-1)!, ARROW * options.unit));
  }
  const join = (paths: Set<string>): string => [...paths].sort().join('');
  return [...parts].map(([colour, { lines, arrows }]) => ({
    colour,
    lines: join(lines),
    arrows: join(arrows),
  }));
}

export function messageScene(
  history: History,
  drawing: Network & { space: Space },
  options: MessageOptions,
): MessageScene {
  const { state, nowUs } = history;
  const { unit, moving, animated, describe } = options;
  const exact = packetsOf(state, drawing, nowUs, (message, id) => drawnStyle(history, message, id, options));
  const all = moving && !isManual(state) ? exact : spread(exact, GLYPH_GAP * unit);
  const labels = messageLabels(all, (packet) => textsOf(history, packet, options), drawing.space, {
    insists: describe !== undefined || namedKinds(options).length > 0,
    repeats: describe === undefined || Boolean(options.subject?.messages?.length),
  });
  const packets = all
    .filter(({ message }) => animated || isHeld(message))
    .map((packet) => labels.find((label) => label.packet.id === packet.id)?.packet ?? packet);
  const bare = packets.filter((packet) => !labels.some((label) => inRect(packet, label)));
  return {
    packets,
    labels: labels.map((label) => ({ ...label, colour: colourOf(history, label.packet) })),
    glyphs: glyphsOf(history, bare, options),
    routes: routesOf(history, all, options),
  };
}
