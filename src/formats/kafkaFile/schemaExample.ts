/** Creates an example key or value from a schema, optionally with templates that match the field names. */
import { type JsonMember, type JsonNode, parseJson, printJson } from '../schema/exactJson.ts';
import type { Schema } from '../schema/schema.ts';
import type { RecordSide } from '../schema/wire.ts';
import { findFieldTemplates } from './fieldTemplates.ts';
import { escapeTemplate } from './literal.ts';

/** Returns the example text. A key is printed on one line. */
export function schemaExampleText(
  schema: Pick<Schema, 'example' | 'encode'>,
  side: RecordSide,
  withTemplates: boolean,
): string {
  const example = schema.example();
  const root = parseJson(example).node;
  const json = side === 'key' && root !== undefined ? printJson(root) : example;
  const node = withTemplates ? parseJson(json).node : undefined;
  let text = '';
  let at = 0;
  for (const { name, value } of node === undefined ? [] : collectScalarFields(node).slice(0, maxFields)) {
    const isAccepted = (sample: string): boolean =>
      schema.encode(json.slice(0, value.start) + sample + json.slice(value.end)).problems === undefined;
    const suggestion = findFieldTemplates(name.value).find(({ sample }) => isAccepted(sample));
    if (suggestion === undefined) continue;
    text += escapeTemplate(json.slice(at, value.start)) + suggestion.template;
    at = value.end;
  }
  return text + escapeTemplate(json.slice(at));
}

/** Limits the cost, because checking a field encodes the whole example. */
const maxFields = 200;

/** Returns the string and number fields in document order. */
function collectScalarFields(node: JsonNode): readonly JsonMember[] {
  if (node.type === 'array') return node.items.flatMap(collectScalarFields);
  if (node.type !== 'object') return [];
  return node.members.flatMap((member) =>
    member.value.type === 'string' || member.value.type === 'number'
      ? [member]
      : collectScalarFields(member.value),
  );
}
