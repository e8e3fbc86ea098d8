/**
 * Encodes and decodes the consumer protocol data that classic members embed in JoinGroup and SyncGroup. A
 * classic group treats this data as opaque, but a consumer group must read it.
 */
import { ProtocolError, Reader } from '../../../../formats/protocol/bytes.ts';
import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../../../formats/protocol/messages/consumerProtocol.ts';
import { encodePrefixed } from '../../../../formats/protocol/prefixedMessage.ts';
import {
  type AnyStruct,
  type Decoded,
  decodeMessage,
  type Message,
} from '../../../../formats/protocol/schema.ts';
import type { MemberProtocol } from '../classicMember.ts';
import type { TopicDirectory } from '../shardState.ts';
import { groupByNamedTopic, partitionSet } from './partitions.ts';

interface NamedPartitions {
  readonly topic: string;
  readonly partitions: readonly number[];
}

/**
 * Decodes a member's subscription. Only the first protocol is read, because all protocols of a member contain
 * the same subscription. Returns undefined if the bytes are not in the consumer protocol format.
 */
export function readSubscription(
  protocols: readonly MemberProtocol[],
): Decoded<typeof consumerProtocolSubscription> | undefined {
  return tryDecode(consumerProtocolSubscription, protocols[0]?.metadata);
}

/**
 * Decodes an assignment. Empty bytes are an empty assignment. Returns undefined if the bytes are not in the
 * consumer protocol format.
 */
export function readAssignment(bytes: Buffer, topics: TopicDirectory): ReadonlySet<string> | undefined {
  if (bytes.length === 0) return new Set();
  const assignment = tryDecode(consumerProtocolAssignment, bytes);
  return assignment && toPartitionKeys(assignment.assignedPartitions, topics);
}

/** Encodes an assignment in version 0, which every client can read. */
export function writeAssignment(partitions: Iterable<string>, topics: TopicDirectory): Buffer {
  const assignedPartitions = groupByNamedTopic(partitions, topics).map(
    ({ topicName: topic, partitions: indexes }) => ({
      topic,
      partitions: indexes,
    }),
  );
  return encodePrefixed(0, consumerProtocolAssignment, 0, { assignedPartitions, userData: null });
}

/** Converts topic names and partitions to partition keys. Skips unknown topics. */
export function toPartitionKeys(
  namedPartitions: readonly NamedPartitions[],
  topics: TopicDirectory,
): ReadonlySet<string> {
  return partitionSet(
    namedPartitions.flatMap(({ topic, partitions }) => {
      const topicId = topics.topicId(topic);
      return topicId === undefined ? [] : { topicId, partitions };
    }),
  );
}

function tryDecode<S extends AnyStruct>(
  message: Message<S>,
  bytes: Buffer | undefined,
): Decoded<S> | undefined {
  if (bytes === undefined) return undefined;
  const reader = new Reader(bytes);
  try {
    return decodeMessage(message, Math.min(reader.int16(), message.maxVersion), reader);
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}
