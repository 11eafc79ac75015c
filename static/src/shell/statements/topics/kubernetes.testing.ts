import type { Topic } from '../topic.testing';

export const kubernetes: Topic = { checks: {}, labels: [] };
