import type { Topic } from '../topic.testing';

export const nodes: Topic = { checks: {}, labels: [] };
