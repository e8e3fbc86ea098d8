/** Encodes and decodes the `__consumer_offsets` records of a consumer group (KIP-848) in Kafka's format. */
import { Reader } from '../../../../formats/protocol/bytes.ts';
import * as records from '../../../../formats/protocol/messages/consumerGroupRecords.ts';
import { decodeVersioned } from '../../../../formats/protocol/prefixedMessage.ts';
import {
  type AnyStruct,
  type Decoded,
  decodeMessage,
  type Message,
} from '../../../../formats/protocol/schema.ts';
import { partitionKey } from '../../partitionKey.ts';
import type { CoordinatorRecord } from '../coordinatorLog.ts';
import { encodeCoordinatorRecord, readGroupEpoch } from '../coordinatorRecord.ts';
import type { ConsumerMemberMetadata, MemberAssignment, PartitionEpochs } from './member.ts';
import { groupByTopic, partitionSet } from './partitions.ts';

export type ResolvedPattern = Decoded<typeof records.consumerGroupRegularExpressionValue>;

/** A decoded record of a consumer group. A null value is a tombstone. */
export type ConsumerGroupRecord =
  | { readonly type: 'group'; readonly epoch: number | null }
  | { readonly type: 'member'; readonly memberId: string; readonly metadata: ConsumerMemberMetadata | null }
  | { readonly type: 'targets'; readonly epoch: number | null; readonly at: number }
  | { readonly type: 'target'; readonly memberId: string; readonly partitions: ReadonlySet<string> | null }
  | { readonly type: 'assignment'; readonly memberId: string; readonly assignment: MemberAssignment | null }
  | { readonly type: 'pattern'; readonly pattern: string; readonly resolved: ResolvedPattern | null };

const version = 0;
/** The member states, indexed by Kafka's numeric value. */
const states = ['stable', 'unrevoked', 'unreleased'] as const;

export function encodeConsumerGroupRecord(groupId: string, record: ConsumerGroupRecord): CoordinatorRecord {
  switch (record.type) {
    case 'group': {
      const value = record.epoch === null ? null : { epoch: record.epoch };
      return encodeCoordinatorRecord(
        records.consumerGroupMetadataKey,
        { groupId },
        records.consumerGroupMetadataValue,
        value,
      );
    }
    case 'member': {
      const key = { groupId, memberId: record.memberId };
      const { consumerGroupMemberMetadataKey, consumerGroupMemberMetadataValue } = records;
      return encodeCoordinatorRecord(
        consumerGroupMemberMetadataKey,
        key,
        consumerGroupMemberMetadataValue,
        record.metadata,
      );
    }
    case 'targets': {
      const value =
        record.epoch === null ? null : { assignmentEpoch: record.epoch, assignmentTimestamp: record.at };
      const { consumerGroupTargetAssignmentMetadataKey: keyMessage } = records;
      return encodeCoordinatorRecord(
        keyMessage,
        { groupId },
        records.consumerGroupTargetAssignmentMetadataValue,
        value,
      );
    }
    case 'target': {
      const value = record.partitions && { topicPartitions: groupByTopic(record.partitions) };
      const key = { groupId, memberId: record.memberId };
      const { consumerGroupTargetAssignmentMemberKey: keyMessage } = records;
      return encodeCoordinatorRecord(
        keyMessage,
        key,
        records.consumerGroupTargetAssignmentMemberValue,
        value,
      );
    }
    case 'assignment': {
      const value = record.assignment && toAssignmentValue(record.assignment);
      const key = { groupId, memberId: record.memberId };
      const { consumerGroupCurrentMemberAssignmentKey: keyMessage } = records;
      return encodeCoordinatorRecord(
        keyMessage,
        key,
        records.consumerGroupCurrentMemberAssignmentValue,
        value,
      );
    }
    case 'pattern': {
      const key = { groupId, regularExpression: record.pattern };
      const { consumerGroupRegularExpressionKey, consumerGroupRegularExpressionValue } = records;
      return encodeCoordinatorRecord(
        consumerGroupRegularExpressionKey,
        key,
        consumerGroupRegularExpressionValue,
        record.resolved,
      );
    }
  }
}

/**
 * @returns undefined if the record does not belong to a consumer group
 * @throws ProtocolError if the bytes do not match the record type and version
 */
export function decodeConsumerGroupRecord(
  key: Buffer,
  value: Buffer | null,
): { readonly groupId: string; readonly record: ConsumerGroupRecord } | undefined {
  const reader = new Reader(key);
  const kind = reader.int16();
  const readValue = <S extends AnyStruct>(message: Message<S>): Decoded<S> | null =>
    value && decodeVersioned(message, value);
  switch (kind) {
    case records.consumerGroupMetadataKey.key: {
      const { groupId } = decodeMessage(records.consumerGroupMetadataKey, version, reader);
      return { groupId, record: { type: 'group', epoch: value === null ? null : readGroupEpoch(value) } };
    }
    case records.consumerGroupMemberMetadataKey.key: {
      const { groupId, memberId } = decodeMessage(records.consumerGroupMemberMetadataKey, version, reader);
      const metadata = readValue(records.consumerGroupMemberMetadataValue);
      return { groupId, record: { type: 'member', memberId, metadata } };
    }
    case records.consumerGroupTargetAssignmentMetadataKey.key: {
      const { groupId } = decodeMessage(records.consumerGroupTargetAssignmentMetadataKey, version, reader);
      const decoded = readValue(records.consumerGroupTargetAssignmentMetadataValue);
      const record = { epoch: decoded?.assignmentEpoch ?? null, at: decoded?.assignmentTimestamp ?? 0 };
      return { groupId, record: { type: 'targets', ...record } };
    }
    case records.consumerGroupTargetAssignmentMemberKey.key: {
      const { consumerGroupTargetAssignmentMemberKey: keyMessage } = records;
      const { groupId, memberId } = decodeMessage(keyMessage, version, reader);
      const decoded = readValue(records.consumerGroupTargetAssignmentMemberValue);
      const partitions = decoded && partitionSet(decoded.topicPartitions);
      return { groupId, record: { type: 'target', memberId, partitions } };
    }
    case records.consumerGroupCurrentMemberAssignmentKey.key: {
      const { consumerGroupCurrentMemberAssignmentKey: keyMessage } = records;
      const { groupId, memberId } = decodeMessage(keyMessage, version, reader);
      const decoded = readValue(records.consumerGroupCurrentMemberAssignmentValue);
      return {
        groupId,
        record: { type: 'assignment', memberId, assignment: decoded && fromAssignmentValue(decoded) },
      };
    }
    case records.consumerGroupRegularExpressionKey.key: {
      const decoded = decodeMessage(records.consumerGroupRegularExpressionKey, version, reader);
      const resolved = readValue(records.consumerGroupRegularExpressionValue);
      return {
        groupId: decoded.groupId,
        record: { type: 'pattern', pattern: decoded.regularExpression, resolved },
      };
    }
    default:
      return undefined;
  }
}

type AssignmentValue = Decoded<typeof records.consumerGroupCurrentMemberAssignmentValue>;

function toAssignmentValue(assignment: MemberAssignment): AssignmentValue {
  const toTopicPartitions = (epochs: PartitionEpochs): AssignmentValue['assignedPartitions'] =>
    groupByTopic(epochs.keys()).map(({ topicId, partitions }) => ({
      topicId,
      partitions,
      assignmentEpochs: partitions.map((index) => epochs.get(partitionKey(topicId, index)) ?? 0),
    }));
  return {
    memberEpoch: assignment.epoch,
    previousMemberEpoch: assignment.previousEpoch,
    state: states.indexOf(assignment.state),
    assignedPartitions: toTopicPartitions(assignment.assigned),
    partitionsPendingRevocation: toTopicPartitions(assignment.pendingRevocation),
  };
}

function fromAssignmentValue(value: AssignmentValue): MemberAssignment {
  const toPartitionEpochs = (topics: AssignmentValue['assignedPartitions']): PartitionEpochs =>
    new Map(
      topics.flatMap(({ topicId, partitions, assignmentEpochs }) =>
        // Kafka versions before 4.3 do not store the assignment epochs.
        partitions.map(
          (index, position) => [partitionKey(topicId, index), assignmentEpochs?.[position] ?? 0] as const,
        ),
      ),
    );
  return {
    epoch: value.memberEpoch,
    previousEpoch: value.previousMemberEpoch,
    state: states[value.state] ?? 'stable',
    assigned: toPartitionEpochs(value.assignedPartitions),
    pendingRevocation: toPartitionEpochs(value.partitionsPendingRevocation),
  };
}
