import '@fontsource-variable/inter';
import '@fontsource-variable/jetbrains-mono';
import { mount } from 'svelte';
import './tokens.css';
import './base.css';
import { preferences } from './page/address';
import { AppState } from './page/app.svelte';
import Page from './shell/Page.svelte';
import { isOffline, isSite } from './wire/offline';
import { hooks } from './wire/rest';
import { loadLanguage } from './i18n';
import { answerImageRequests } from './widgets/export/frames';
import { routePath } from './wire/root';

/** The pages other than the dashboard, by their first path segment. */
const OTHER_PAGES = {
  embed: () => import('./shell/Embed.svelte'),
  beside: () => import('./shell/SideBySide.svelte'),
};

function start(): void {
  const target = document.getElementById('app') ?? document.body;
  const app = new AppState();
  hooks.onQuota = async (error) => (await import('./classroom/quota')).offerToMakeRoom(error);
  const segment = routePath().split('/')[1] ?? '';
  if (segment === 'embed') answerImageRequests();
  if (isSite()) void import('./shell/Site.svelte').then((site) => mount(site.default, { target, props: { app } }));
  else if (segment === 'class' && !isOffline()) void import('./classroom/Start.svelte').then((page) => mount(page.default, { target }));
  else if (segment in OTHER_PAGES && !isOffline()) void OTHER_PAGES[segment as keyof typeof OTHER_PAGES]().then((other) => mount(other.default, { target, props: { app } }));
  else mount(Page, { target, props: { app } });
}

void loadLanguage(preferences.language()).then(start, start);
