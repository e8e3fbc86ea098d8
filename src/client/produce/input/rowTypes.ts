/** Finds the types of CSV columns: the topic's schema, or else the message types in the code. */
import type { RowField, RowType } from '../../../formats/messages/csv/csvTypes.ts';
import type {
  DeclaredPayload,
  PayloadSchema,
  TopicPayloads,
} from '../../../formats/messages/shape/declaredPayload.ts';
import { rankSources } from '../../../formats/messages/shape/listeners.ts';
import { schemaKindNames } from '../../../formats/schema/schema.ts';
import type { EncoderContext, TopicEncoder } from '../../schemas/encoder.ts';
import { loadTopicEncoders } from '../encoding/topicEncoders.ts';

/** Returns a function that searches once, on its first call, because most files need no types. */
export function createRowTypeFinder(
  topic: string,
  loadContext: () => Promise<EncoderContext>,
  findPayloads: () => Promise<TopicPayloads | undefined>,
): () => Promise<readonly RowType[]> {
  const find = async (): Promise<readonly RowType[]> => {
    const loaded = await loadTopicEncoders(topic, await loadContext(), ['value']);
    const schema = 'encoders' in loaded ? loaded.encoders.get('value')?.schema : undefined;
    if (schema !== undefined) return [toRowType(schema)];
    return rankSources((await findPayloads())?.payloads ?? []).map(toCodeRowType);
  };
  let found: Promise<readonly RowType[]> | undefined;
  return () => (found ??= find());
}

export function toRowType(schema: Pick<TopicEncoder, 'kind' | 'name' | 'fieldsAt'>): RowType {
  const listFields = (path: readonly string[]): readonly RowField[] =>
    schema.fieldsAt(path).map((field) => ({ ...field, listFields: () => listFields([...path, field.name]) }));
  const name = schema.name ?? schemaKindNames[schema.kind];
  return { name, fields: listFields([]), hasNullableObjects: schema.kind === 'PROTOBUF' };
}

export function toCodeRowType({
  typeName,
  value,
  declared,
}: Pick<DeclaredPayload, 'typeName' | 'value' | 'declared'>): RowType {
  return { name: typeName, fields: listCodeFields(value, declared?.value ?? value) };
}

/** @param declared the part of `value` that is not only inferred from a use */
function listCodeFields(
  value: PayloadSchema | undefined,
  declared: PayloadSchema | undefined,
): readonly RowField[] {
  const declaredFields = findProperties(declared);
  return Object.entries(findProperties(value) ?? {}).flatMap(([field, type]) =>
    [field, ...(type['x-aliases'] ?? [])].map((name) => ({
      name,
      type: formatPayloadType(type),
      codeType: declaredFields?.[field] ?? {},
      symbols: type.enum?.filter((symbol) => typeof symbol === 'string') ?? [],
      listFields: () => listCodeFields(type, declaredFields?.[field]),
    })),
  );
}

/** An object that can be null is one branch of `anyOf`. */
function findProperties(type: PayloadSchema | undefined): PayloadSchema['properties'] {
  const branches = type?.anyOf?.filter((branch) => branch.type !== 'null');
  return branches?.length === 1 ? branches[0]?.properties : type?.properties;
}

function formatPayloadType({ type, format, anyOf = [] }: PayloadSchema): string {
  // Unlike a plain string, a date or a UUID cannot be empty.
  if (type === 'string' && format !== undefined) return `string (${format})`;
  return type ?? anyOf.map(formatPayloadType).join(' | ');
}
