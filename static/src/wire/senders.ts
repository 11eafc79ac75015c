import type { SentCommands } from '../contract/rest.gen';
import { getJson, runPath } from './rest';

/** Return who sent a run's commands, or those of one instant. A recording does not know. */
export async function fetchSenders(run: string, atUs?: number): Promise<SentCommands['commands']> {
  const range = atUs === undefined ? '' : `?from_us=${atUs}&to_us=${atUs}`;
  const found = await getJson<SentCommands>(`${runPath(run)}/senders${range}`).catch(() => undefined);
  return found?.commands ?? [];
}
