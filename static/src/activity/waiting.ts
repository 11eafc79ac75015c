/** Shows that a request is waiting for the server: on the button that sent it, and in a bar at the top of the page. */

const counts = new WeakMap<Element, number>();
let lastEvent: Event | undefined;

/** Note each click and form submission, so that a request can be traced to its button. */
export function watchButtons(): void {
  for (const type of ['click', 'submit']) addEventListener(type, (event) => (lastEvent = event), true);
}

/** Return the button whose event is being handled. */
function activeButton(): Element | null {
  if (!lastEvent?.eventPhase) return null;
  const { submitter, target } = lastEvent as SubmitEvent;
  return submitter ?? (target instanceof Element ? target.closest('button') : null);
}

function mark(element: Element, attribute: string, until: Promise<unknown>): void {
  const count = (by: number): void => {
    counts.set(element, (counts.get(element) ?? 0) + by);
    if (counts.get(element)) element.setAttribute(attribute, 'true');
    else element.removeAttribute(attribute);
  };
  const end = (): void => count(-1);
  count(1);
  until.then(end, end);
}

/** Show that the page is waiting until the promise settles. To mark a button, call it before its handler returns. */
export function showWaiting<T>(promise: Promise<T>): Promise<T> {
  const button = activeButton();
  if (button !== null) mark(button, 'aria-busy', promise);
  mark(document.documentElement, 'data-waiting', promise);
  return promise;
}
