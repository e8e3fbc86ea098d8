/** Lists the properties of a JSON Schema at a JSON path, across all of its branches. */
import type { SchemaField } from '../schema.ts';
import type { Subschema } from './subschema.ts';

export function jsonSchemaFieldsAt(root: Subschema, path: readonly string[]): readonly SchemaField[] {
  const childSchemas = (schemas: readonly Subschema[], name: string) =>
    withBranches(
      schemas.flatMap(
        (subschema) => subschema.part('properties', name) ?? subschema.list('additionalProperties'),
      ),
    );
  return path
    .reduce(childSchemas, withBranches([root]))
    .flatMap((schema) => [...(schema.parts.get('properties') ?? [])])
    .map(([name, schema]) => {
      const branches = withBranches([schema]);
      return {
        name,
        type: branches.find(({ values }) => values.has('type'))?.types.join(' | ') ?? '',
        symbols: branches.flatMap((subschema) => [
          ...subschema.strings('const'),
          ...subschema.strings('enum'),
        ]),
      };
    });
}

const branchKeywords = ['$ref', 'allOf', 'anyOf', 'oneOf', 'then', 'else', 'items'];

function withBranches(schemas: readonly Subschema[]): readonly Subschema[] {
  const all = new Set(schemas);
  for (const schema of all) {
    for (const branch of branchKeywords.flatMap((keyword) => schema.list(keyword))) all.add(branch);
  }
  return [...all];
}
