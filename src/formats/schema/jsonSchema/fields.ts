/** Lists the properties of a JSON Schema at a JSON path, across all of its branches. */
import type { SchemaField } from '../schema.ts';
import type { Subschema } from './subschema.ts';
import { stringFormats } from './values.ts';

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
        type: listTypes(schema).join(' | '),
        symbols: branches.flatMap((subschema) => [
          ...subschema.strings('const'),
          ...subschema.strings('enum'),
        ]),
      };
    });
}

const branchKeywords = ['$ref', 'allOf', 'anyOf', 'oneOf', 'then', 'else', 'items'];

function withBranches(
  schemas: readonly Subschema[],
  isLeaf?: (schema: Subschema) => boolean,
): readonly Subschema[] {
  const all = new Set(schemas);
  for (const schema of all) {
    if (isLeaf?.(schema)) continue;
    for (const branch of branchKeywords.flatMap((keyword) => schema.list(keyword))) all.add(branch);
  }
  return [...all];
}

/** Returns the types of all branches. A declared type hides those below it, such as an array's items. */
function listTypes(schema: Subschema): readonly string[] {
  const hasType = ({ values }: Subschema): boolean => values.has('type');
  const typed = withBranches([schema], hasType).filter(hasType);
  const formats = typed
    .filter(({ types }) => types.includes('string'))
    .map((branch) => branch.strings('format')[0] ?? '');
  // Unlike a plain string, a date or a UUID cannot be empty.
  const hasFormat = formats.every((format) => stringFormats.has(format));
  const names = [...new Set(typed.flatMap(({ types }) => types))];
  return names.map((name) => (name === 'string' && hasFormat ? `string (${formats.join(', ')})` : name));
}
