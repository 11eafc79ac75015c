/** Requests that make the server re-execute a run. */
import { getJson, runPath } from '../wire/rest';

/** Repeat a request until the server has caught up with the run. Return undefined once it is no longer wanted. */
export async function getReplayed<T extends { state: string }>(
  run: string,
  path: string,
  query: Readonly<Record<string, string | number>>,
  isWanted: (partial: T) => boolean,
): Promise<T | undefined> {
  const parameters = new URLSearchParams(Object.entries(query).map(([name, value]) => [name, String(value)]));
  for (;;) {
    const response = await getJson<T>(`${runPath(run)}/${path}?${parameters}`);
    if (!isWanted(response)) return undefined;
    if (response.state !== 'replaying') return response;
  }
}
