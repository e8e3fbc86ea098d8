/** Encodes and decodes the `__consumer_offsets` records of a share group in Kafka's format. */
import { Reader } from '../../../../formats/protocol/bytes.ts';
import * as records from '../../../../formats/protocol/messages/shareGroupRecords.ts';
import { decodeVersioned } from '../../../../formats/protocol/prefixedMessage.ts';
import {
  type AnyStruct,
  type Decoded,
  decodeMessage,
  type Message,
} from '../../../../formats/protocol/schema.ts';
import { groupByTopic, partitionSet } from '../consumer/partitions.ts';
import type { CoordinatorRecord } from '../coordinatorLog.ts';
import { encodeCoordinatorRecord, readGroupEpoch } from '../coordinatorRecord.ts';

/** The subscription and client details that a member reports. */
export type ShareMemberMetadata = Decoded<typeof records.shareGroupMemberMetadataValue>;

/** A member's assigned partitions and its epoch. */
export interface ShareAssignment {
  readonly epoch: number;
  /**
   * The previous member epoch. If the response with the new epoch was lost, the member still sends this one.
   */
  readonly previousEpoch: number;
  readonly partitions: ReadonlySet<string>;
}

export interface InitializedTopic {
  readonly name: string;
  readonly partitions: readonly number[];
}

/** The partitions for which the share coordinator has state, by topic ID. */
export interface ShareStateMetadata {
  readonly initialized: ReadonlyMap<string, InitializedTopic>;
  /** The names of the topics whose state is being deleted, by topic ID. */
  readonly deleting: ReadonlyMap<string, string>;
}

/** A decoded record of a share group. A null value is a tombstone. */
export type ShareGroupRecord =
  | { readonly type: 'group'; readonly epoch: number | null }
  | { readonly type: 'member'; readonly memberId: string; readonly metadata: ShareMemberMetadata | null }
  | { readonly type: 'targets'; readonly epoch: number | null; readonly at: number }
  | { readonly type: 'target'; readonly memberId: string; readonly partitions: ReadonlySet<string> | null }
  | { readonly type: 'assignment'; readonly memberId: string; readonly assignment: ShareAssignment | null }
  | { readonly type: 'states'; readonly states: ShareStateMetadata | null };

const version = 0;
const stable = 0;

export function encodeShareGroupRecord(groupId: string, record: ShareGroupRecord): CoordinatorRecord {
  switch (record.type) {
    case 'group': {
      const { shareGroupMetadataKey, shareGroupMetadataValue } = records;
      // Kafka uses `metadataHash` to detect topic changes. Eddy writes 0, because it detects them by
      // comparing the assignment with the current topics.
      const value = record.epoch === null ? null : { epoch: record.epoch, metadataHash: 0 };
      return encodeCoordinatorRecord(shareGroupMetadataKey, { groupId }, shareGroupMetadataValue, value);
    }
    case 'member': {
      const { shareGroupMemberMetadataKey, shareGroupMemberMetadataValue } = records;
      const key = { groupId, memberId: record.memberId };
      return encodeCoordinatorRecord(
        shareGroupMemberMetadataKey,
        key,
        shareGroupMemberMetadataValue,
        record.metadata,
      );
    }
    case 'targets': {
      const { shareGroupTargetAssignmentMetadataKey: keyMessage } = records;
      const { epoch: assignmentEpoch, at: assignmentTimestamp } = record;
      const value = assignmentEpoch === null ? null : { assignmentEpoch, assignmentTimestamp };
      return encodeCoordinatorRecord(
        keyMessage,
        { groupId },
        records.shareGroupTargetAssignmentMetadataValue,
        value,
      );
    }
    case 'target': {
      const { shareGroupTargetAssignmentMemberKey: keyMessage } = records;
      const value = record.partitions && { topicPartitions: groupByTopic(record.partitions) };
      const key = { groupId, memberId: record.memberId };
      return encodeCoordinatorRecord(keyMessage, key, records.shareGroupTargetAssignmentMemberValue, value);
    }
    case 'assignment': {
      const { shareGroupCurrentMemberAssignmentKey: keyMessage } = records;
      const key = { groupId, memberId: record.memberId };
      const value = record.assignment && {
        memberEpoch: record.assignment.epoch,
        previousMemberEpoch: record.assignment.previousEpoch,
        state: stable,
        assignedPartitions: groupByTopic(record.assignment.partitions),
      };
      return encodeCoordinatorRecord(keyMessage, key, records.shareGroupCurrentMemberAssignmentValue, value);
    }
    case 'states': {
      const { shareGroupStatePartitionMetadataKey: keyMessage } = records;
      const value = record.states && toStatesValue(record.states);
      return encodeCoordinatorRecord(
        keyMessage,
        { groupId },
        records.shareGroupStatePartitionMetadataValue,
        value,
      );
    }
  }
}

/**
 * @returns undefined if the record does not belong to a share group
 * @throws ProtocolError if the bytes do not match the record type and version
 */
export function decodeShareGroupRecord(
  key: Buffer,
  value: Buffer | null,
): { readonly groupId: string; readonly record: ShareGroupRecord } | undefined {
  const reader = new Reader(key);
  const kind = reader.int16();
  const readValue = <S extends AnyStruct>(message: Message<S>): Decoded<S> | null =>
    value && decodeVersioned(message, value);
  switch (kind) {
    case records.shareGroupMetadataKey.key: {
      const { groupId } = decodeMessage(records.shareGroupMetadataKey, version, reader);
      return { groupId, record: { type: 'group', epoch: value === null ? null : readGroupEpoch(value) } };
    }
    case records.shareGroupMemberMetadataKey.key: {
      const { groupId, memberId } = decodeMessage(records.shareGroupMemberMetadataKey, version, reader);
      const metadata = readValue(records.shareGroupMemberMetadataValue);
      return { groupId, record: { type: 'member', memberId, metadata } };
    }
    case records.shareGroupTargetAssignmentMetadataKey.key: {
      const { groupId } = decodeMessage(records.shareGroupTargetAssignmentMetadataKey, version, reader);
      const decoded = readValue(records.shareGroupTargetAssignmentMetadataValue);
      const record = { epoch: decoded?.assignmentEpoch ?? null, at: decoded?.assignmentTimestamp ?? 0 };
      return { groupId, record: { type: 'targets', ...record } };
    }
    case records.shareGroupTargetAssignmentMemberKey.key: {
      const { shareGroupTargetAssignmentMemberKey: keyMessage } = records;
      const { groupId, memberId } = decodeMessage(keyMessage, version, reader);
      const decoded = readValue(records.shareGroupTargetAssignmentMemberValue);
      const partitions = decoded && partitionSet(decoded.topicPartitions);
      return { groupId, record: { type: 'target', memberId, partitions } };
    }
    case records.shareGroupCurrentMemberAssignmentKey.key: {
      const { shareGroupCurrentMemberAssignmentKey: keyMessage } = records;
      const { groupId, memberId } = decodeMessage(keyMessage, version, reader);
      const decoded = readValue(records.shareGroupCurrentMemberAssignmentValue);
      const assignment = decoded && {
        epoch: decoded.memberEpoch,
        previousEpoch: decoded.previousMemberEpoch,
        partitions: partitionSet(decoded.assignedPartitions),
      };
      return { groupId, record: { type: 'assignment', memberId, assignment } };
    }
    case records.shareGroupStatePartitionMetadataKey.key: {
      const { groupId } = decodeMessage(records.shareGroupStatePartitionMetadataKey, version, reader);
      const decoded = readValue(records.shareGroupStatePartitionMetadataValue);
      return { groupId, record: { type: 'states', states: decoded && fromStatesValue(decoded) } };
    }
    default:
      return undefined;
  }
}

type StatesValue = Decoded<typeof records.shareGroupStatePartitionMetadataValue>;

function toStatesValue({ initialized, deleting }: ShareStateMetadata): StatesValue {
  return {
    // Kafka stores the topics whose share state it is about to initialize. Eddy leaves this list empty,
    // because initializing a topic twice is harmless.
    initializingTopics: [],
    initializedTopics: Array.from(initialized, ([topicId, { name: topicName, partitions }]) => ({
      topicId,
      topicName,
      partitions,
    })),
    deletingTopics: Array.from(deleting, ([topicId, topicName]) => ({ topicId, topicName })),
  };
}

function fromStatesValue({ initializedTopics, deletingTopics }: StatesValue): ShareStateMetadata {
  return {
    initialized: new Map(
      initializedTopics.map(({ topicId, topicName: name, partitions }) => [topicId, { name, partitions }]),
    ),
    deleting: new Map(deletingTopics.map(({ topicId, topicName }) => [topicId, topicName])),
  };
}
