/** Lists the fields of an Avro schema at a JSON path. */
import type { SchemaField } from '../schema.ts';
import { type AvroType, avroTypeName, withoutNamespace } from './types.ts';

export function avroFieldsAt(root: AvroType, path: readonly string[]): readonly SchemaField[] {
  return path
    .reduce(
      (types, name) => [...new Set(types.flatMap((type) => childTypes(type, name)))],
      unwrapUnionsAndArrays(root),
    )
    .flatMap((type) => (type.type === 'record' ? type.fields : []))
    .map(({ name, type }) => ({
      name,
      type: formatType(type),
      symbols: unwrapUnionsAndArrays(type).flatMap((candidate) =>
        candidate.type === 'enum' ? candidate.symbols : [],
      ),
    }));
}

/**
 * Returns the types that a path segment selects. The segment can be a field name, a map key or the name of a
 * union branch.
 */
function childTypes(type: AvroType, name: string): readonly AvroType[] {
  if (type.type === 'map') return unwrapUnionsAndArrays(type.values);
  if (type.type !== 'record') return [];
  const field = type.fields.find((candidate) => candidate.name === name);
  if (field !== undefined) return unwrapUnionsAndArrays(field.type);
  return type.name === name ? [type] : [];
}

function unwrapUnionsAndArrays(type: AvroType): readonly AvroType[] {
  if (type.type === 'union') return type.branches.flatMap(unwrapUnionsAndArrays);
  return type.type === 'array' ? unwrapUnionsAndArrays(type.items) : [type];
}

function formatType(type: AvroType): string {
  if (type.type === 'union') return type.branches.map(formatType).join(' | ');
  if (type.type === 'array') return `array<${formatType(type.items)}>`;
  return ('logical' in type && type.logical?.name) || withoutNamespace(avroTypeName(type));
}
