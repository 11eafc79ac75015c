/**
 * Replace each CustomResourceDefinition schema in a large manifest by a note that says so. Other lines keep their numbers.
 * The same as `without_schemas` in app/orchestration/manifests/schemas.py.
 */
const SCHEMA = /^([ -]*)(?:openAPIV3Schema|"openAPIV3Schema"):\s*$/;
export const SCHEMAS_KEPT_MAX = 1_000_000;
export const STUB =
  '{"description": "Schema omitted because the manifest is larger than 1 MB. Use kubectl to keep it."}';

export function withoutSchemas(text: string): string {
  if (text.length <= SCHEMAS_KEPT_MAX || !text.includes('openAPIV3Schema')) return text;
  let schemaIndent = -1;
  const lines = text.split('\n').map((line) => {
    const depth = line.search(/[^ ]|$/);
    if (schemaIndent >= 0 && (depth > schemaIndent || line.trim() === '')) return '';
    const match = SCHEMA.exec(line);
    if (match !== null) {
      schemaIndent = (match[1] ?? '').length;
      return `${line.trimEnd()} ${STUB}`;
    }
    if (!line.trimStart().startsWith('#')) schemaIndent = -1;
    return line;
  });
  return lines.join('\n');
}
