/** Objects that change nothing here: ConfigMaps, roles, Ingresses, custom resources. Pure. */
import { at, byName, record, text, type Entities, type Fields } from './picture';

export interface Kept {
  id: string;
  kind: string;
  name: string;
  namespace: string;
  /** Its fields other than apiVersion, kind and metadata. */
  content: Fields;
}

/** What a picture has of them; they alone say their kind themselves. */
export function keptObjects(picture: Entities & { kinds: Iterable<string> }): Kept[] {
  const found: Kept[] = [];
  for (const table of picture.kinds) {
    for (const [id, fields] of picture.kind(table)) {
      if (fields.apiVersion === undefined || fields.kind === undefined) break;
      found.push(keptObject(`${table}/${id}`, fields));
    }
  }
  return found.sort((one, other) => byName(one.kind, other.kind) || byName(one.namespace, other.namespace) || byName(one.name, other.name));
}

function keptObject(id: string, fields: Fields): Kept {
  return {
    id,
    kind: text(fields.kind),
    name: text(at(fields, 'metadata', 'name')),
    namespace: text(at(fields, 'metadata', 'namespace')),
    content: record(fields.content),
  };
}
