/** The icons in use, from Lucide. */
import { Box, ChartLine, Check, ChevronDown, Clock, Crown, Dot, Ellipsis, Link, List, Minus, Pause, PenLine, Play, Plus, Power, Presentation, RotateCcw, Split, StickyNote, SunMoon, TriangleAlert, Unlink, Users, X, ZoomIn, ZoomOut } from 'lucide';

export const ICONS = {
  chevron: ChevronDown,
  people: Users,
  present: Presentation,
  theme: SunMoon,
  warning: TriangleAlert,
  scissors: Unlink,
  check: Check,
  cross: X,
  undo: RotateCcw,
  play: Play,
  power: Power,
  pause: Pause,
  link: Link,
  branch: Split,
  list: List,
  plus: Plus,
  minus: Minus,
  zoomIn: ZoomIn,
  zoomOut: ZoomOut,
  curve: ChartLine,
  dot: Dot,
  more: Ellipsis,
  leader: Crown,
  clock: Clock,
  pod: Box,
  note: StickyNote,
  write: PenLine,
} as const;

export type IconName = keyof typeof ICONS;

const BY_COMMAND: Readonly<Record<string, IconName>> = {
  'kill-node': 'power',
  'restart-node': 'power',
  'pause-node': 'pause',
  'resume-node': 'play',
  partition: 'scissors',
  'cut-link': 'scissors',
  'heal-link': 'link',
  'heal-partition': 'link',
  'heal-network': 'link',
};

export function iconOf(code: string | undefined): IconName {
  if (code === undefined) return 'check';
  return code in ICONS ? (code as IconName) : (BY_COMMAND[code] ?? 'check');
}
