/** Keeps private text off the screen while a picture or a video of it is taken. Whatever shows such text asks here. */
let hiders = $state(0);

export const isPrivateHidden = (): boolean => hiders > 0;

/** Run `capture` with notes and students' names hidden, unless the user has chosen to include them. */
export async function withPrivacy<T>(isIncluded: boolean, capture: () => Promise<T>): Promise<T> {
  if (isIncluded) return capture();
  hiders++;
  try {
    return await capture();
  } finally {
    hiders--;
  }
}
