import type { Topic } from '../topic.testing';

export const tiles: Topic = { checks: {}, labels: [] };
