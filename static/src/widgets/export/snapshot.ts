/**
 * Has the browser draw a copy of an element, with the page's style sheets, inside an SVG image.
 *
 * modern-screenshot and SnapDOM copy computed styles instead. That is slower, and breaks the log's columns.
 */

/** Selects the controls that are omitted from exported images. */
export const OMITTED = '.sr, .toasts, kbd, [role=tooltip], [role=menu], [data-off-slides]';
const STILL_STYLE = `${OMITTED} { opacity: 0 !important }
  *, ::before, ::after { animation: none !important; scrollbar-color: transparent transparent !important }`;

/** The offline page and the static site number their components (vite.standalone.config.ts). */
const COMPONENT_CLASS = /svelte-\w+|\b_\d+\b/g;

const files = new Map<string, string>();

async function load(url: string, method: 'readAsText' | 'readAsDataURL'): Promise<string> {
  if (url.startsWith('data:')) return url;
  if (!files.has(url)) {
    const [response, reader] = [await fetch(url), new FileReader()];
    if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`);
    reader[method](await response.blob());
    await new Promise((resolve) => (reader.onloadend = resolve));
    files.set(url, reader.result as string);
  }
  return files.get(url)!;
}

/** Return a style sheet for use in an image, which can load nothing and has its own viewport and root. */
async function selfContained(
  { href, ownerNode }: StyleSheet,
  components: ReadonlySet<string>,
): Promise<string> {
  // Read the source, because `cssText` loses shorthands that contain variables.
  let css = href ? await load(href, 'readAsText') : (ownerNode?.textContent ?? '');
  // Each frame parses its styles again, so drop the rules of other components.
  css = css
    .replace(/[^{}]+{[^{}]*}/g, (rule) =>
      rule.match(COMPONENT_CLASS)?.every((name) => !components.has(name)) ? '' : rule,
    )
    .replace(/@media[^{]+{}/g, '');
  const used = [...document.fonts]
    .filter(({ status }) => status === 'loaded')
    .map((font) => font.unicodeRange);
  for (const [face, url, unicodeRange] of css.matchAll(
    /@font-face[^}]*?url\(["']?([^"')]+)[^}]*unicode-range:([^;}]+)[^}]*}/g,
  )) {
    const isUsed = used.includes(new FontFace('any', 'local(any)', { unicodeRange }).unicodeRange);
    css = css.replace(
      face,
      isUsed
        ? face.replace(url!, await load(new URL(url!, href ?? location.href).href, 'readAsDataURL'))
        : '',
    );
  }
  return css
    .replace(
      /@media([^{]+)/g,
      (_, query: string) => `@media ${matchMedia(query).matches ? 'all' : 'not all'}`,
    )
    .replaceAll(':root', ':is(:root, html)');
}

/** Return a copy of an element that keeps what its canvases, fields and scrolled lists show. */
export function copyOf(element: Element): HTMLElement {
  const root = element.cloneNode(true) as HTMLElement;
  const copies = [root, ...root.querySelectorAll('*')];
  [element, ...element.querySelectorAll('*')].forEach((original, index) => {
    const copy = copies[index]!;
    if (original.scrollTop || original.scrollLeft)
      for (const child of copy.children as Iterable<HTMLElement>)
        child.style.translate = `${-original.scrollLeft}px ${-original.scrollTop}px`;
    if (original.matches('option')) copy.toggleAttribute('selected', original.matches(':checked'));
    if (original instanceof HTMLInputElement)
      Object.assign(copy, { defaultValue: original.value, defaultChecked: original.checked });
    if (!(original instanceof HTMLCanvasElement) || original.width * original.height === 0) return;
    const image = Object.assign(new Image(), { src: original.toDataURL() });
    const style = getComputedStyle(original);
    for (const name of style) image.style.setProperty(name, style.getPropertyValue(name));
    copy.replaceWith(image);
  });
  return root;
}

/** Return an image of an element, in CSS pixels. It stays sharp at any scale. */
export async function snapshot(element: Element): Promise<HTMLImageElement> {
  const { width, height } = element.getBoundingClientRect();
  let copy = copyOf(element);
  copy.style.cssText += `position: relative; inset: 0; margin: 0; width: ${width}px; height: ${height}px; max-width: none; max-height: none`;
  // Selectors and inherited values need the ancestors.
  for (let ancestor = element.parentElement; ancestor; ancestor = ancestor.parentElement) {
    const outer = ancestor.cloneNode() as HTMLElement;
    outer.style.display = 'contents';
    outer.append(copy);
    copy = outer;
  }
  const xml = (node: Node) => new XMLSerializer().serializeToString(node);
  // A user's text may contain characters that XML forbids.
  const content = xml(copy).replace(/[^\t\n -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '');
  const components = new Set(content.match(COMPONENT_CLASS));
  const sheets = await Promise.all(
    [...document.styleSheets].map((sheet) => selfContained(sheet, components)),
  );
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${Math.ceil(width)}" height="${Math.ceil(height)}"><style>${xml(new Text(sheets.join('') + STILL_STYLE))}</style><foreignObject width="100%" height="100%">${content}</foreignObject></svg>`;
  const image = Object.assign(new Image(), { src: `data:image/svg+xml,${encodeURIComponent(svg)}` });
  await image.decode();
  return image;
}
