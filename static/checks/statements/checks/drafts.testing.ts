/**
 * Checks a draft's captions about consensus, episodes and totals. The present tense must hold at the step's moment,
 * and the past tense must have happened since shortly before the previous step (`data.sinceUs`).
 */
import { isSpan, sameSet, says } from './check.testing';
import type { Check, Checks, Relations, Shown, Statement } from './check.testing';
import type { LogEvent, LogReading, Loose } from './log.testing';
import { COST_NAMES, downtimeUs, episodesOf, forEach, statedCost, totalCost } from './summary.testing';
import { answeredOperations, failedRequests, percentile, successfulRequests } from './totals.testing';

/** These episodes are described in the past tense. */
const OCCURRENCES =
  /^(unanswered|write-overwritten|stale-read|forgery-accepted|task-failed|task-rerun|job-failed)$/;

export const inStep = (log: LogReading, { data }: Shown, tag: string): LogEvent[] =>
  log.events(tag).filter(({ atUs }) => atUs >= data.sinceUs);

const hasFields = (actual: Loose, fields: Loose): boolean =>
  Object.keys(fields).every((name) => String(actual[name] ?? '') === String(fields[name] ?? ''));

/** Return a check that an event with a message's fields, and with `further` ones, happened in the step. */
export const happened =
  (tag: string, further: Loose = {}): Check =>
  (fields, log, shown) =>
    inStep(log, shown, tag).some((event) => hasFields(event, { ...fields, ...further }));

const commandsIn = (events: LogEvent[]): Loose[] =>
  events.flatMap(({ command }) => command.commands ?? command);

export const wasCommanded =
  (type: string): Check =>
  (fields, log) =>
    commandsIn(log.events('command-taken')).some((command) => hasFields(command, { ...fields, type }));

function isOperation({ client, op: [verb, key, value] }: LogEvent, fields: Loose): boolean {
  const text =
    verb === 'put'
      ? `write ${key}=${value}`
      : verb.startsWith('get')
        ? `read of ${key}`
        : `operation on ${key}`;
  return client === fields.client && text === fields.operation;
}

const isWaiting: Check = (fields, log) =>
  log
    .events('operation-invoked')
    .some(
      (event) =>
        isOperation(event, fields) &&
        !log
          .events('operation-ended')
          .some(({ session, number }) => session === event.session && number === event.number) &&
        !log.events('node-killed').some(({ node, seq }) => node === event.client && seq > event.seq),
    );

const isRival: Check = ({ node, others }, log) =>
  node === log.leader && sameSet([node, ...others], log.claimants);

/** Return the check of a step's heading or background, which must belong to its sentence. */
export const belongsToCaption =
  (code: string): Check =>
  (_, _log, shown) =>
    shown.data.captionCodes.includes(code.replace(/-(heading|note)/, ''));

export const ongoingEpisodes = (shown: Shown, kind?: string): Loose[] =>
  episodesOf(shown, kind).filter(({ to_us }) => to_us === null);

const hadNoOutage = ({ data }: Shown): boolean => data.page.outages.length === 0;

/** The percentiles of a series come from a histogram. */
const HISTOGRAM_ERROR = 0.01;

const within = (events: LogEvent[], fromUs: number, toUs: number): LogEvent[] =>
  events.filter(({ atUs }) => fromUs <= atUs && atUs < toUs);

/** Check the medians of a chart's slowdown, and of the time before it. */
function isSlowdown(events: LogEvent[], { before, during, from_s, to_s }: Loose, { data }: Shown): boolean {
  const medianUs = (fromUs: number, toUs: number): number =>
    percentile(
      within(events, fromUs, toUs).map(({ latency_us }) => latency_us),
      50,
    );
  return (
    isSpan(before, medianUs(data.at_us - data.chart.span_us, from_s * 1e6), HISTOGRAM_ERROR) &&
    isSpan(during, medianUs(from_s * 1e6, to_s * 1e6), HISTOGRAM_ERROR)
  );
}

function answeredWrites(log: LogReading): LogEvent[] {
  const keyOf = ({ session, number }: LogEvent): string => `${session} ${number}`;
  const reads = log.events('operation-invoked').filter(({ op }) => /^(get|range)/.test(op[0]));
  const readKeys = new Set(reads.map(keyOf));
  return answeredOperations(log).filter((event) => !readKeys.has(keyOf(event)));
}

const toService = (events: LogEvent[], { service }: Loose): LogEvent[] =>
  events.filter((event) => event.service === service);

export const DRAFT_CHECKS: Checks = {
  'draft-chart-write-latency': (fields, log, shown) => isSlowdown(answeredWrites(log), fields, shown),
  'draft-chart-request-latency': (fields, log, shown) =>
    isSlowdown(toService(successfulRequests(log), fields), fields, shown),
  'draft-chart-failures': (fields, log) =>
    within(toService(failedRequests(log), fields), fields.from_s * 1e6, fields.to_s * 1e6).length ===
    fields.count,
  'draft-subtitle': ({ protocol }, log) => protocol === log.get('run', 'run').constants.protocol,
  'draft-storage': ({ count, q2 }, log) => count === log.members.length && q2 === log.majority,
  'draft-leader': ({ node }, log) => node === log.leader,
  'draft-campaign': ({ node }, log, { data }) =>
    log.isUp(node) &&
    [...log.kind('message').values()].some(
      ({ src, kind }) => src === node && data.subject.messages.includes(kind),
    ),
  'draft-elected': ({ node }, log) => node === log.leader && log.claimants.length === 1,
  'draft-leads-again': ({ node }, log) =>
    node === log.leader &&
    log.periods.some(({ leader }, index) => leader === node && log.periods[index + 1]?.leader === ''),
  'draft-rival': isRival,
  'draft-sole-leader': ({ node, former }, log) =>
    sameSet([node], log.claimants) &&
    former.every((name: string) => log.events('leader-ready').some((event) => event.node === name)),

  'draft-operation': (fields, log) =>
    commandsIn(log.events('command-taken')).some((command) => hasFields(command, fields)),
  'draft-action-set-rate': ({ rate }, ...rest) =>
    wasCommanded('set-rate')({ per_1000_s: Math.round(1000 * rate) }, ...rest),
  'draft-waiting': isWaiting,
  'draft-outcome': ({ seq, code }, log) => log.get('outcome', `${seq}`).verdict === code,

  'draft-overwritten': ({ others }, _log, shown) =>
    episodesOf(shown, 'write-overwritten').some(({ cost }) => cost.overwritten_writes === others + 1),
  'draft-leaderless': ({ has_quorum }, log) => log.leader === '' && has_quorum === log.hasQuorum,
  'draft-end': (_, log, { data }) => data.final.lastCommandUs <= log.nowUs,
  'draft-remaining': (_, _log, shown) => ongoingEpisodes(shown).length + shown.data.page.faults.length > 0,
  'draft-remaining-faults': (_, _log, { data }) => data.page.faults.length > 1,
  'draft-main-costs': (_, log, shown) =>
    COST_NAMES.every((name) => [0, totalCost(log, shown, name)].includes(statedCost(shown, name))),
  'draft-totals': (_, log, shown) =>
    says(shown, /without-kubernetes/) === episodesOf(shown, 'kubernetes-stopped').length > 0 &&
    COST_NAMES.every((name) => statedCost(shown, name) === totalCost(log, shown, name)),
  'draft-downtime': ({ span }, log, shown) =>
    !hadNoOutage(shown) && isSpan(span, downtimeUs(shown.data.page.outages, log)),
  'draft-without-kubernetes': ({ span }, log, shown) =>
    isSpan(span, downtimeUs(episodesOf(shown, 'kubernetes-stopped'), log)),
  'draft-no-outage': (_, log, shown) => hadNoOutage(shown) && failedRequests(log).length === 0,
  'draft-no-failed-request': (_, log, shown) =>
    hadNoOutage(shown) && failedRequests(log).length === 0 && successfulRequests(log).length > 0,
};

/** Return the sentences of a caption that state an episode in the page's words. */
const episodeSentences = ({ data }: Shown): Statement[] =>
  data.quoted.filter(({ code }: Statement) =>
    data.final.episodes.some(({ kind }: Loose) => code === `episode-${kind}`),
  );

export const DRAFT_RELATIONS: Relations = {
  'a caption states an episode as the page does at that moment': forEach('draft', (shown) => {
    const current = episodesOf(shown).filter(({ kind, to_us }) => to_us === null || OCCURRENCES.test(kind));
    return episodeSentences(shown).every(({ code, text }) =>
      current.some(
        ({ kind, title }) =>
          code === `episode-${kind}` &&
          (OCCURRENCES.test(kind) ||
            (title.startsWith(text) && (shown.data.isClosing || shown.text.includes(title)))),
      ),
    );
  }),
  'a heading that names an episode names one of its step': forEach(
    'draft-heading',
    (shown) =>
      shown.statements.length > 0 ||
      episodesOf(shown).some(
        ({ name, to_us }) => name === shown.text && (to_us ?? Infinity) >= shown.data.sinceUs,
      ),
  ),
  'a step has a heading, one sentence, a subject and notes': forEach(
    'draft',
    ({ text, data }) =>
      Boolean(data.heading && data.notes && data.subject.parts.length > 0) && !/\. [A-Z]/.test(text),
  ),
  'a step draws its subject and the nodes that it marks': forEach('draft', ({ data }, log) => {
    const { parts, pod, service } = data.subject;
    const partOf = (node: string) => (log.get('node', node).role === 'compute' ? 'compute' : 'replicas');
    return (
      data.highlight.every((node: string) => parts.includes(partOf(node))) &&
      (!pod || log.kind('Pod').has(pod)) &&
      (!service || log.kind('traffic').has(service))
    );
  }),
  'a draft does not tell routine traffic': forEach(
    'draft',
    (shown) =>
      says(shown, /draft-traffic/) ||
      !/Traffic was turned|\bbg\d(?!=\S+ was overwritten)|synod-bg/.test(shown.text),
  ),
  'the last step says if a fault or an outage remains': forEach('draft', (shown) => {
    const isWrong =
      shown.data.page.faults.length > 0 ||
      ongoingEpisodes(shown).some(({ severity }) => severity === 'outage');
    return !shown.data.isClosing || !isWrong || says(shown, /draft-remaining/);
  }),
  "a draft's title is a step's heading or an episode's name, unless nothing was harmed": forEach(
    'title',
    (shown) =>
      says(shown, /untitled/)
        ? episodesOf(shown).every(({ severity }) => severity === 'warning')
        : [...shown.data.headings, ...episodesOf(shown).map(({ name }) => name)].some((heading: string) =>
            shown.text.startsWith(heading),
          ),
  ),
};
