/** Compares a message with the messages around it, to find one that a consumer probably cannot read. */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import type { ClientFamily } from '../clientFamily.ts';
import type { ClusterState, SampledMessage } from '../clusterState.ts';
import { classifyPayload, fitsKind, type Payload, type PayloadKind } from '../payloadKind.ts';

export type Difference = { readonly otherCount: number } & (
  | { readonly type: 'payload'; readonly payload: Payload; readonly usualKind: PayloadKind }
  | { readonly type: 'missingTypeHeader' }
);

export interface Outlier {
  readonly offset: number;
  readonly difference: Difference;
  /** The number of later messages in the sample that have the same format. */
  readonly repetitions?: number;
  readonly publisher?: { readonly clientId: string; readonly family: ClientFamily } | undefined;
}

const maxNeighbours = 50;
const minNeighbours = 2;
/** Each comparison parses the whole sample. */
const maxFormats = 3;
const maxSampledPartitions = 4;
/** Spring's JSON deserializer needs this header, unless it has a default type. */
export const typeHeader = '__TypeId__';

/**
 * Returns the messages around `offset`. If the partition has too few, it adds those of other partitions.
 * @returns undefined if the messages are not available yet
 */
export function readNeighbourhood(
  state: ClusterState,
  { topic, partition }: TopicPartition,
  offset: number,
): { readonly own: readonly SampledMessage[]; readonly all: readonly SampledMessage[] } | undefined {
  const read = (index: number, around?: number) => {
    const source = { topic, partition: index };
    const range = state.getRange(source);
    if (range === undefined || range.start >= range.lastStable) return [];
    const from = Math.max(range.start, (around ?? range.lastStable) - maxNeighbours / 2);
    return state.readMessages(source, from, maxNeighbours);
  };
  const own = read(partition, offset);
  if (own === undefined) return undefined;
  if (own.length > minNeighbours) return { own, all: own };
  const partitionCount = state.topics.find(({ name }) => name === topic)?.partitionCount ?? 0;
  const others = Array.from({ length: Math.min(partitionCount, maxSampledPartitions) }, (_, index) =>
    index === partition ? [] : read(index),
  );
  return others.includes(undefined)
    ? undefined
    : { own, all: [own, ...others].flatMap((list) => list ?? []) };
}

/** Returns the first candidate of each format that differs from an otherwise uniform sample. */
export function findOutliers(
  candidates: readonly SampledMessage[],
  sample: readonly SampledMessage[],
): readonly Outlier[] {
  const formats = new Map(sample.map((message) => [message, describeFormat(message)]));
  if (new Set(formats.values()).size === 1) return [];
  return candidates
    .filter((message) => message === candidates.find((other) => formats.get(other) === formats.get(message)))
    .slice(0, maxFormats)
    .flatMap((message) => {
      const others = sample.filter((other) => other !== message && other.value !== null);
      // The publisher can have sent the message several times.
      const isRepetition = (other: SampledMessage) =>
        other.offset > message.offset && formats.get(other) === formats.get(message);
      const isPreceded = others.filter(({ offset }) => offset < message.offset).length >= minNeighbours;
      const outlier = compare(message, isPreceded ? others.filter((other) => !isRepetition(other)) : others);
      return outlier === undefined ? [] : { ...outlier, repetitions: candidates.filter(isRepetition).length };
    });
}

function describeFormat(message: SampledMessage): string {
  return `${classifyPayload(message, 'key').kind} ${classifyPayload(message, 'value').kind} ${hasTypeHeader(message)}`;
}

/** Null keys and values are ignored, because most consumers accept them. */
function compare(message: SampledMessage, neighbours: readonly SampledMessage[]): Outlier | undefined {
  const difference =
    comparePayload(message, neighbours, 'key') ??
    comparePayload(message, neighbours, 'value') ??
    compareHeaders(message, neighbours);
  return difference && { offset: message.offset, difference, publisher: message.publisher };
}

function comparePayload(
  message: SampledMessage,
  neighbours: readonly SampledMessage[],
  side: Payload['side'],
): Difference | undefined {
  const others = neighbours.filter((other) => other[side] !== null);
  const [first] = others;
  if (message[side] === null || first === undefined || others.length < minNeighbours) return undefined;
  const usualKind = classifyPayload(first, side).kind;
  if (fitsKind(message, side, usualKind) || !others.every((other) => fitsKind(other, side, usualKind)))
    return undefined;
  return { type: 'payload', payload: classifyPayload(message, side), usualKind, otherCount: others.length };
}

function compareHeaders(message: SampledMessage, others: readonly SampledMessage[]): Difference | undefined {
  if (message.value === null || hasTypeHeader(message) || others.length < minNeighbours) return undefined;
  return others.every(hasTypeHeader) ? { type: 'missingTypeHeader', otherCount: others.length } : undefined;
}

function hasTypeHeader({ headers }: SampledMessage): boolean {
  return headers.some(({ key }) => key === typeHeader);
}
