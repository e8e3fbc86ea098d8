/**
 * The checksum that an export stores with a decoded key or value. It reveals an edit without the schema or
 * the format, which the importer may not have.
 */
import { type JsonNode, parseJson } from '../../schema/exactJson.ts';

/**
 * Ignores the changes that a formatter makes: whitespace, escapes, the order of fields, and `1.0` for `1`.
 * All digits of a long integer are significant.
 */
export function jsonChecksum(json: string): string {
  const { node } = parseJson(json);
  const text = node === undefined ? json : toCanonicalText(node);
  // FNV-1a over UTF-16 code units. Exported files depend on this algorithm.
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++)
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}

/** A string has its length as a prefix, so that it needs no escapes. */
function toCanonicalText(node: JsonNode): string {
  switch (node.type) {
    case 'null':
      return 'null';
    case 'string':
      return `${node.value.length}"${node.value}`;
    case 'array':
      return `[${node.items.map(toCanonicalText).join()}]`;
    case 'object': {
      const members = node.members.map(({ name, value }) => toCanonicalText(name) + toCanonicalText(value));
      return `{${members.sort().join()}}`;
    }
    default:
      return String(node.value);
  }
}
