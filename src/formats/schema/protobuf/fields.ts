/** Lists the fields of a Protobuf message at a JSON path. */
import type { SchemaField } from '../schema.ts';
import { type DescMessage, ScalarType } from './library.ts';
import { getJsonForm } from './wellKnown.ts';

export function protobufFieldsAt(
  message: DescMessage | undefined,
  [name, ...rest]: readonly string[],
): readonly SchemaField[] {
  if (message === undefined || getJsonForm(message) !== 'message') return [];
  if (name === undefined) {
    return message.fields.map((field) => {
      const type =
        (field.message ?? field.enum)?.name ?? ScalarType[field.scalar ?? ScalarType.STRING].toLowerCase();
      return {
        name: field.jsonName,
        type: field.fieldKind === 'list' ? `repeated ${type}` : field.fieldKind === 'map' ? 'map' : type,
        symbols: field.enum?.values.map((value) => value.name) ?? [],
      };
    });
  }
  const field = message.fields.find((candidate) => candidate.jsonName === name || candidate.name === name);
  if (field?.fieldKind !== 'map') return protobufFieldsAt(field?.message, rest);
  return rest.length === 0 ? [] : protobufFieldsAt(field.message, rest.slice(1));
}
