import type { Topic } from '../topic.testing';

export const events: Topic = { checks: {}, labels: [] };
