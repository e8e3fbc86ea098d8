/** Selects the recent messages with which a new message is compared. */
import { readFrame } from '../../schema/wire.ts';
import type { MessageToSend } from '../message.ts';
import { listValueFields, type TopicShape, type TypeShape } from './topicShape.ts';
import { readTypeValue } from './trafficTypes.ts';

/** Returns the shape of the message's type. If that is unknown, returns what all types have in common. */
export function selectTypeShape(
  message: MessageToSend,
  topic: TopicShape,
  minSampleSize: number,
): TopicShape {
  const { types = [] } = topic;
  const [first] = types;
  if (first === undefined) return topic;
  const value = readTypeValue(message, first.discriminator) ?? findSchemaName(message, types);
  // The fixes come from the example, so it must be of the type that the user probably means.
  if (value === undefined) {
    const similar = findSimilarType(message, types) ?? first;
    const { example, keyField, varyingHeaders = [] } = similar.shape;
    return { ...topic, example, keyField, varyingHeaders };
  }
  const own = types.find(({ discriminator }) => discriminator.value === value)?.shape;
  if (own !== undefined && own.sampleSize >= minSampleSize) return own;
  // All types of a topic pass through the same deserializers, so the encodings still apply.
  return {
    ...topic,
    example: (own ?? topic).example,
    fieldTypes: new Map(),
    fieldPresence: new Map(),
    requiredHeaders: types.length > 1 ? topic.requiredHeaders : [],
  };
}

/** Returns the type that a message names. If it names none, returns the most similar one. */
export function findOwnType(message: MessageToSend, types: readonly TypeShape[]): TypeShape | undefined {
  const value = types[0] && readTypeValue(message, types[0].discriminator);
  if (value === undefined) return findSimilarType(message, types) ?? types[0];
  return types.find(({ discriminator }) => discriminator.value === value);
}

/** A new message is not decoded, so its schema ID is compared. Protobuf types can share an ID. */
function findSchemaName(message: MessageToSend, types: readonly TypeShape[]): string | undefined {
  const readId = ({ value, headers = [] }: Pick<MessageToSend, 'value' | 'headers'>): string | undefined =>
    value === null ? undefined : JSON.stringify(readFrame('value', value, headers)?.schema);
  const id = readId(message);
  if (id === undefined) return undefined;
  const matches = types.filter(
    ({ discriminator, record }) => discriminator.kind === 'schema' && readId(record) === id,
  );
  return matches.length === 1 ? matches[0]?.discriminator.value : undefined;
}

/** Returns the type with the fewest missing and additional fields. */
function findSimilarType(message: MessageToSend, types: readonly TypeShape[]): TypeShape | undefined {
  const paths = [...new Set(listValueFields(message).map(({ path }) => path))];
  if (paths.length === 0) return undefined;
  const countDifferences = ({ shape: { fieldTypes } }: TypeShape): number =>
    paths.length + fieldTypes.size - 2 * paths.filter((path) => fieldTypes.has(path)).length;
  return types.toSorted((left, right) => countDifferences(left) - countDifferences(right))[0];
}
