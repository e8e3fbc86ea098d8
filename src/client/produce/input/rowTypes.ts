/** Finds the types of CSV columns: the topic's schema, or else the message types in the code. */
import type { RowType } from '../../../formats/messages/csv/csvTypes.ts';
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

export function toRowType(schema: TopicEncoder): RowType {
  return { name: schema.name ?? schemaKindNames[schema.kind], fields: schema.fieldsAt([]) };
}

export function toCodeRowType({
  typeName,
  value,
  declared,
}: Pick<DeclaredPayload, 'typeName' | 'value' | 'declared'>): RowType {
  const declaredFields = (declared?.value ?? value)?.properties;
  return {
    name: typeName,
    fields: Object.entries(value?.properties ?? {}).flatMap(([field, type]) =>
      [field, ...(type['x-aliases'] ?? [])].map((name) => ({
        name,
        type: formatPayloadType(type),
        codeType: declaredFields?.[field] ?? {},
        symbols: type.enum?.filter((symbol) => typeof symbol === 'string') ?? [],
      })),
    ),
  };
}

function formatPayloadType({ type, format, anyOf = [] }: PayloadSchema): string {
  // Unlike a plain string, a date or a UUID cannot be empty.
  if (type === 'string' && format !== undefined) return `string (${format})`;
  return type ?? anyOf.map(formatPayloadType).join(' | ');
}
