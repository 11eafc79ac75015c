/** Renders a component on a fake server's run, and reads it as a user would. */
import { fireEvent, render, screen } from '@testing-library/svelte';
import type { Component } from 'svelte';
import { onTestFinished, vi } from 'vitest';
import { RequestError } from '../wire/request_error';
import { pageUrl, setUrl } from '../wire/root';
import { serverBackend } from '../wire/server';
import { appContext } from './app.svelte';
import { FakeServer } from './testing';

/** Responses by request, such as "GET /runs": a body, an error, a promise of either, or a function that returns one. */
type Routes = Record<string, unknown>;

export const refusal = (code = 'refused', status = 409) => new RequestError(status, code, 'Refused.');

/** Deliver the responses that are ready, and update the document. */
export const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

export function deferred<T = unknown>() {
  let resolve!: (value: T) => void;
  return { promise: new Promise<T>((done) => (resolve = done)), resolve };
}

/** Answer the routes in place of the fake server. Return the list of their requests, other than reads. */
function serve(routes: Routes): [request: string, body: unknown][] {
  const writes: [string, unknown][] = [];
  const fallback = vi.mocked(serverBackend.fetch).getMockImplementation()!;
  vi.mocked(serverBackend.fetch).mockImplementation(async (path, init) => {
    const request = `${init?.method ?? 'GET'} ${path.slice('/api/v1'.length)}`;
    if (!(request in routes)) return fallback(path, init);
    if (init?.method) writes.push([request, init.body && JSON.parse(String(init.body))]);
    const route = routes[request];
    const body: unknown = await (typeof route === 'function' ? route() : route);
    if (body instanceof Error) throw body;
    return { ok: true, json: async () => body, text: async () => JSON.stringify(body) } as Response;
  });
  return writes;
}

/** Open a live run as its driver, or none if `first` is "". The test may change `routes` later. */
export async function openPage(routes: Routes = {}, first = 'home') {
  vi.stubGlobal('fetch', () => Promise.reject(new Error('Offline')));
  const server = new FakeServer();
  const { app } = server;
  const writes = serve(routes);
  onTestFinished(() => {
    for (const { id } of app.toasts.list) app.toasts.dismiss(id);
    sessionStorage.clear();
    setUrl(pageUrl('/'));
  });
  async function open(run: string): Promise<void> {
    void app.navigate({ run });
    await server.frame();
  }
  async function show(component: Component<never>, props: object = {}) {
    const view = render(component as Component<object>, { context: appContext(app), props });
    await settle();
    return view;
  }
  if (first) await open(first);
  return { app, server, routes, writes, open, show, toasts: () => app.toasts.list.map(({ text }) => text) };
}

export function textOf(node: Node): string {
  if (node.nodeType === Node.TEXT_NODE) return node.textContent!;
  if (!(node instanceof HTMLElement)) return '';
  const text = [...node.childNodes].map(textOf).join('').trim();
  if (!(node instanceof HTMLButtonElement)) return ` ${text} `;
  const name = text || node.getAttribute('aria-label');
  return node.disabled ? ` [${name}: disabled] ` : ` [${name}] `;
}

/** Return the text of the matching elements, with buttons in brackets. */
export const shown = (selector = 'body'): string =>
  [...document.querySelectorAll(selector)].map(textOf).join('').replace(/\s+/g, ' ').trim();

export const attributes = (selector: string, name: string): (string | null)[] =>
  [...document.querySelectorAll(selector)].map((element) => element.getAttribute(name));

/** Click the last control with this text or label. A dialog follows the button that opens it. */
export async function click(name: string): Promise<void> {
  const control = [...document.querySelectorAll<HTMLElement>('button, a, input')].findLast((one) =>
    [one.getAttribute('aria-label'), (one.closest('label') ?? one).textContent!.trim()].includes(name),
  );
  if (control === undefined) throw new Error(`Control "${name}" not found in: ${shown()}`);
  control.click();
  await settle();
}

/** Click the first element that matches. */
export async function clickOn(selector: string): Promise<void> {
  const element = document.querySelector(selector);
  if (element === null) throw new Error(`Element "${selector}" not found in: ${shown()}`);
  await fireEvent.click(element);
  await settle();
}

export async function fill(label: string | RegExp, value: string): Promise<void> {
  await fireEvent.input(screen.getByLabelText(label, { selector: 'input, textarea' }), { target: { value } });
  await settle();
}

export async function choose(text: string): Promise<void> {
  const option = screen.getByText<HTMLOptionElement>(text, { selector: 'option:not([hidden])' });
  const select = option.closest('select')!;
  select.value = option.value;
  // Svelte finds the chosen option with `:checked`, which happy-dom supports only for inputs.
  const query = vi.spyOn(select, 'querySelector').mockReturnValue(option);
  await fireEvent.change(select);
  query.mockRestore();
  await settle();
}
