/** Objects as YAML, and what differs between two of them, line by line. Pure. */
import { diffLines } from 'diff';
import { stringify } from 'yaml';

export type Document = Readonly<Record<string, unknown>>;

export interface Line {
  text: string;
  /** "-": only in the first, "+": only in the second. */
  mark: '' | '-' | '+';
}

const SERVER = ['resourceVersion', 'creationTimestamp', 'generation', 'ownerReferences', 'selfLink', 'deletionTimestamp'];
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

export const yamlText = (document: Document): string => stringify(document, { lineWidth: 0 });

/** Drop what tools record about earlier writes: it repeats the whole object. */
function withoutBookkeeping(document: Document): Document {
  const { managedFields: _, annotations, ...metadata } = (document.metadata ?? {}) as Document;
  const { [LAST_APPLIED]: __, ...kept } = (annotations ?? {}) as Document;
  return { ...document, metadata: Object.keys(kept).length === 0 ? metadata : { ...metadata, annotations: kept } };
}

/** An object as a manifest to edit. Its `uid` tells the server to remove the fields that the user deletes. */
export function editable(document: Document): string {
  const { status: _, metadata, ...rest } = withoutBookkeeping(document);
  const kept = Object.fromEntries(Object.entries((metadata ?? {}) as Document).filter(([name]) => !SERVER.includes(name)));
  const { apiVersion, kind, ...others } = rest;
  return yamlText({ apiVersion, kind, metadata: kept, ...others });
}

/** Without what every write changes, so that only news is shown. */
function quiet(document: Document): Document {
  const { resourceVersion: _, generation: __, ...metadata } = (document.metadata ?? {}) as Record<string, unknown>;
  return { ...document, metadata };
}

export function differences(before: Document | null, after: Document | null): Line[] {
  const [one, other] = [before, after].map((document) => (document === null ? '' : yamlText(quiet(withoutBookkeeping(document)))));
  return diffLines(one!, other!).flatMap((part) =>
    part.value.replace(/\n$/, '').split('\n').map((text): Line => ({ text, mark: part.added ? '+' : part.removed ? '-' : '' })),
  );
}

/** The lines that differ, each with some around it; "…" stands for those left out. */
export function around(lines: readonly Line[], many = 2): Line[] {
  const near = (at: number): boolean => lines.slice(Math.max(0, at - many), at + many + 1).some((line) => line.mark !== '');
  const found: Line[] = [];
  lines.forEach((line, at) => {
    if (near(at)) found.push(line);
    else if (found.at(-1)?.text !== '…') found.push({ text: '…', mark: '' });
  });
  return found;
}
