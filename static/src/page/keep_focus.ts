/**
 * Keeps the focus on a button that becomes disabled. A browser would drop it to the page's body.
 *
 * While a button has the focus, its `disabled` property, which Svelte sets, stands for `aria-disabled`, and its clicks are ignored.
 */
const isUnavailable = (button: Element): boolean => button.getAttribute('aria-disabled') === 'true';

function onFocus({ target: button }: FocusEvent): void {
  if (!(button instanceof HTMLButtonElement) || button.hasAttribute('aria-disabled')) return;
  Object.defineProperty(button, 'disabled', {
    configurable: true,
    get: () => isUnavailable(button),
    set: (value) =>
      value ? button.setAttribute('aria-disabled', 'true') : button.removeAttribute('aria-disabled'),
  });
}

function onBlur({ target: button }: FocusEvent): void {
  if (!(button instanceof HTMLButtonElement) || !Object.hasOwn(button, 'disabled')) return;
  // When the window loses the focus, the button keeps it.
  if (document.activeElement === button) return;
  const { disabled } = button;
  Reflect.deleteProperty(button, 'disabled');
  button.removeAttribute('aria-disabled');
  button.disabled = disabled;
}

function onClick(event: MouseEvent): void {
  const button = event.target instanceof Element && event.target.closest('button');
  if (!button || !button.disabled) return;
  event.preventDefault();
  event.stopPropagation();
}

export function keepFocusOnButtons(): void {
  document.addEventListener('focusin', onFocus);
  document.addEventListener('focusout', onBlur);
  document.addEventListener('click', onClick, { capture: true });
}
