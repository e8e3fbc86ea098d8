/** Finds the parts of a type for which a sample has only a placeholder, such as `{}`. */
import type { PayloadSchema } from './declaredPayload.ts';

/** Returns paths such as `items[].details`. The path of the whole value is empty. */
export function findEmptyParts(schema: PayloadSchema, path = ''): readonly string[] {
  const { type, anyOf, items = {}, properties = {}, required = [], additionalProperties } = schema;
  if (schema['x-unknown']) return [];
  if (schema.contentSchema !== undefined) return findEmptyParts(schema.contentSchema, path);
  if (schema.enum !== undefined) return schema.enum.length === 0 ? [path] : [];
  if (anyOf !== undefined) {
    const option = anyOf.find((candidate) => candidate.type !== 'null' && !candidate['x-unknown']);
    return option === undefined ? [] : findEmptyParts(option, path);
  }
  if (type === undefined) return [path];
  // A listener that takes a plain text usually parses it somewhere.
  if (path === '' && type === 'string' && Object.keys(schema).length === 1) return [path];
  if (type === 'array') return findEmptyParts(items, `${path}[]`);
  if (type !== 'object') return [];
  if (Object.keys(properties).length > 0)
    return Object.entries(properties).flatMap(([name, field]) => {
      const fieldPath = path === '' ? name : `${path}.${name}`;
      // An unknown field is omitted, unless it is required.
      return field['x-unknown'] && required.includes(name) ? fieldPath : findEmptyParts(field, fieldPath);
    });
  // The names in a map are invented, which matters if the map replaces a class.
  if (typeof additionalProperties !== 'object' || path === '') return [path];
  return findEmptyParts(additionalProperties, `${path}.*`).map((part) => part.replace(/\.\*$/, ''));
}
