import type { Topic } from '../topic.testing';

export const narratives: Topic = { checks: {}, labels: [] };
