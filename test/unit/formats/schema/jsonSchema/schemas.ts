/** Builds the JSON Schemas of the tests in this folder. */
import type { SchemaSource } from '../../../../../src/formats/schema/schema.ts';

export function source(
  schema: object | string,
  references: Readonly<Record<string, object>> = {},
): SchemaSource {
  return {
    kind: 'JSON',
    text: typeof schema === 'string' ? schema : JSON.stringify(schema),
    references: Object.entries(references).map(([name, referenced]) => ({
      name,
      text: JSON.stringify(referenced),
    })),
  };
}

export const string = { type: 'string' };
export const open = (properties: object, keywords = {}) => ({ type: 'object', properties, ...keywords });
export const closed = (properties: object, keywords = {}) =>
  open(properties, { additionalProperties: false, ...keywords });
export const nullable = (schema: object) => ({ oneOf: [{ type: 'null' }, schema] });

export const $schema = 'https://json-schema.org/draft/2020-12/schema';
