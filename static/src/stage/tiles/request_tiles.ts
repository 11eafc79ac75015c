/** While requests flow, three tiles report what their users get instead of the control plane. Pure. */
import { spanText } from '../../i18n';
import { backlogOf, failedPercent, serviceText, sumOf, type Service } from '../../model/services';
import { lineOf, type Tile } from './scene';

export function withRequests(
  tiles: readonly Tile[],
  services: readonly Service[],
  longestQueues?: readonly number[],
): Tile[] {
  const recent = sumOf(services.map((service) => service.recent));
  if (recent.ok + recent.failed === 0) return [...tiles];
  const seconds = services[0]!.seconds.map((_, at) => sumOf(services.map((service) => service.seconds[at]!)));
  const latencies = seconds.flatMap(({ ok, meanUs }) => (ok > 0 ? meanUs : []));
  const shares = seconds.flatMap(({ ok, failed }) => (ok + failed > 0 ? ok / (ok + failed) : []));
  const queues = services.flatMap(({ endpoints }) => endpoints.map(({ queue }) => queue));
  const sign = services.some(backlogOf) ? 'warn' : 'ok';
  const replaced: Record<string, Partial<Tile> | false> = {
    // A warning beside "100 %" would not say what it is about.
    availability: (recent.failed > 0 || ['ok', 'idle'].includes(tiles[0]!.sign)) && {
      sign: recent.failed > 0 ? 'bad' : 'ok',
      value: `${100 - failedPercent(recent)} %`,
      unit: serviceText('unit-requests'),
      chart: { kind: 'line', values: shares, low: 0, high: 1 },
    },
    performance: {
      sign: recent.ok > 0 ? sign : 'bad',
      value: recent.ok > 0 ? spanText(recent.meanUs) : serviceText('tile-none'),
      unit: recent.ok > 0 ? serviceText('unit-latency') : '',
      chart: { kind: 'line', values: latencies, low: 0, high: Math.max(1, ...latencies) },
    },
    'load-balance': queues.length > 0 && {
      sign,
      value: [...new Set([Math.min(...queues), Math.max(...queues)])].join('–'),
      unit: serviceText('unit-queue'),
      chart: lineOf(longestQueues),
    },
  };
  const queued = queues.reduce((sum, length) => sum + length, 0);
  const counts = { ok: recent.ok, total: recent.ok + recent.failed, queued, pods: queues.length };
  return tiles.map((tile) => {
    const own = replaced[tile.code];
    if (!own) return tile;
    const line = serviceText(`tile-${tile.code}`, { ...counts, other: `${tile.value} ${tile.unit}`.trim() });
    return { ...tile, ...own, line, experiment: tile.code, subject: 'requests' };
  });
}
