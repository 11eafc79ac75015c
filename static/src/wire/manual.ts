/** Links to the manual. tests/docs/test_manual.py checks each page and anchor. */
import { siteCatalog } from './catalog';
import { hasEnclosedRun } from './offline';
import { rooted } from './root';

const TOPICS = {
  contents: 'index.html',
  start: 'tutorials/getting-started.html',
  startInChinese: 'tutorials/getting-started.zh.html',
  stage: 'guides/stage.html',
  lessons: 'tutorials/lessons.html',
  glossary: 'reference/glossary.html',
  troubleshooting: 'reference/troubleshooting.html',
} as const;

export type ManualTopic = keyof typeof TOPICS;

/** Return the URL of a topic, or undefined on a page without a manual, such as an exported run. */
export function manualUrl(topic: ManualTopic = 'contents'): string | undefined {
  const catalog = siteCatalog();
  const root = catalog ? catalog.manual : hasEnclosedRun() ? null : rooted('/manual/');
  const isTranslated = topic === 'start' && document.documentElement.lang === 'zh';
  return root ? root + TOPICS[isTranslated ? 'startInChinese' : topic] : undefined;
}
