/** The status line, the list of problems and the timeline's periods. */
import { nodeFailures } from '../../../model/evictions';
import { reportOf } from '../../../model/report';
import { servicesOf } from '../../../model/services';
import { causesOf, notesOf } from '../../../panels/overview/causes';
import { statusOf } from '../../../panels/overview/status';
import type { Reading, Topic } from '../topic.testing';

export const status: Topic = {
  read({ timeline }) {
    const { state, nowUs } = timeline;
    const shown = statusOf(state, reportOf(state), nowUs, nodeFailures(timeline), servicesOf(state, nowUs));
    const lead = shown.problems.find(({ title }) => title.startsWith(shown.headline));
    const items: Reading[] = [
      { place: 'status', text: shown.headline + shown.detail, data: { ...lead, alarming: shown.alarming } },
      { place: 'explanation', text: shown.explanation },
    ];
    for (const row of causesOf(shown.problems)) {
      for (const problem of row.problems) {
        const text = [problem.title, problem.facts, ...notesOf([problem])].filter(Boolean).join(' | ');
        items.push({ place: 'problem', subject: row.key, text, data: problem });
      }
      items.push({ place: 'blame', subject: row.key, text: row.blame, data: row });
    }
    return items;
  },
  checks: {},
  labels: [],
};
