/**
 * Creates an example message that shows each field once, with one item per list and the first field of each
 * oneof. Recursive fields are omitted.
 */
import { arrayNode, type JsonNode, objectNode, stringNode, toJsonNode } from '../exactJson.ts';
import { type DescField, type DescMessage, ScalarType } from './library.ts';
import { scalarNode } from './scalars.ts';
import { getJsonForm } from './wellKnown.ts';

/** A larger example would not be readable. */
const maxNodes = 10_000;
const maxDepth = 20;

export function createProtobufExample(desc: DescMessage): JsonNode {
  return new ExampleBuilder().message(desc);
}

class ExampleBuilder {
  readonly #enclosingMessages = new Set<DescMessage>();
  #nodeCount = 0;

  message(desc: DescMessage): JsonNode {
    const form = getJsonForm(desc);
    const text = sampleStrings[desc.name];
    if (form === 'text' && text !== undefined) return stringNode(text);
    const [wrappedField] = desc.fields;
    if (form === 'wrapper' && wrappedField !== undefined) return this.#buildSingleValue(wrappedField);
    if (form === 'value') return toJsonNode(null);
    if (form === 'list') return toJsonNode([]);
    if (form !== 'message') return toJsonNode({});
    this.#enclosingMessages.add(desc);
    const members = desc.fields
      .filter((field) => field.oneof === undefined || field.oneof.fields[0] === field)
      .filter((field) => !this.#shouldOmit(field))
      .map((field) => ({ name: stringNode(field.jsonName), value: this.#buildField(field) }));
    this.#enclosingMessages.delete(desc);
    return objectNode(members);
  }

  #shouldOmit({ message }: DescField): boolean {
    if (message === undefined) return false;
    return (
      this.#enclosingMessages.has(message) ||
      this.#enclosingMessages.size >= maxDepth ||
      this.#nodeCount > maxNodes
    );
  }

  #buildField(field: DescField): JsonNode {
    const value = this.#buildSingleValue(field);
    if (field.fieldKind === 'list') return arrayNode([value]);
    if (field.fieldKind !== 'map') return value;
    const name = stringNode(sampleKeys.get(field.mapKey) ?? '1');
    return objectNode([{ name, value }]);
  }

  #buildSingleValue(field: DescField): JsonNode {
    this.#nodeCount++;
    if (field.message !== undefined) return this.message(field.message);
    if (field.enum !== undefined) {
      return toJsonNode(
        field.enum.typeName === 'google.protobuf.NullValue' ? null : (field.enum.values[0]?.name ?? 0),
      );
    }
    return scalarNode(field.scalar ?? ScalarType.INT32, zeroValue(field.scalar));
  }
}

const sampleKeys: ReadonlyMap<ScalarType, string> = new Map([
  [ScalarType.STRING, 'key'],
  [ScalarType.BOOL, 'true'],
]);

const sampleStrings: Readonly<Record<string, string>> = {
  Timestamp: '2026-01-01T00:00:00Z',
  Duration: '1s',
  FieldMask: '',
};

function zeroValue(type: ScalarType | undefined): string | number | bigint | boolean {
  switch (type) {
    case ScalarType.STRING:
    case ScalarType.BYTES:
      return '';
    case ScalarType.BOOL:
      return false;
    case ScalarType.INT64:
    case ScalarType.SINT64:
    case ScalarType.UINT64:
    case ScalarType.FIXED64:
    case ScalarType.SFIXED64:
      return 0n;
    default:
      return 0;
  }
}
