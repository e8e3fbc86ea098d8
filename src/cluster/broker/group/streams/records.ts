/** Encodes and decodes the `__consumer_offsets` records of a streams group in Kafka's format. */
import { Reader } from '../../../../formats/protocol/bytes.ts';
import * as records from '../../../../formats/protocol/messages/streamsGroupRecords.ts';
import { decodeVersioned } from '../../../../formats/protocol/prefixedMessage.ts';
import {
  type AnyStruct,
  type Decoded,
  decodeMessage,
  type Message,
} from '../../../../formats/protocol/schema.ts';
import { partitionKey } from '../../partitionKey.ts';
import type { CoordinatorRecord } from '../coordinatorLog.ts';
import { encodeCoordinatorRecord } from '../coordinatorRecord.ts';
import type { StreamsAssignment, StreamsMemberMetadata } from './member.ts';
import { type AssignedTasks, groupBySubtopology, type Tasks, taskSet, toTaskLists } from './tasks.ts';

export type StreamsGroupMetadata = Decoded<typeof records.streamsGroupMetadataValue>;
/** The application's topology, as the first member sent it. */
export type Topology = Decoded<typeof records.streamsGroupTopologyValue>;

/** A decoded record of a streams group. A null value is a tombstone. */
export type StreamsGroupRecord =
  | { readonly type: 'group'; readonly metadata: StreamsGroupMetadata | null }
  | { readonly type: 'topology'; readonly topology: Topology | null }
  | { readonly type: 'member'; readonly memberId: string; readonly metadata: StreamsMemberMetadata | null }
  | { readonly type: 'targets'; readonly epoch: number | null; readonly at: number }
  | { readonly type: 'target'; readonly memberId: string; readonly tasks: Tasks | null }
  | { readonly type: 'assignment'; readonly memberId: string; readonly assignment: StreamsAssignment | null };

const version = 0;
/** The member states in the order of Kafka's numeric values, which start at 1. */
const states = ['stable', 'unrevoked', 'unreleased'] as const;

export function encodeStreamsGroupRecord(groupId: string, record: StreamsGroupRecord): CoordinatorRecord {
  switch (record.type) {
    case 'group': {
      const { streamsGroupMetadataKey, streamsGroupMetadataValue } = records;
      return encodeCoordinatorRecord(
        streamsGroupMetadataKey,
        { groupId },
        streamsGroupMetadataValue,
        record.metadata,
      );
    }
    case 'topology': {
      const { streamsGroupTopologyKey, streamsGroupTopologyValue } = records;
      return encodeCoordinatorRecord(
        streamsGroupTopologyKey,
        { groupId },
        streamsGroupTopologyValue,
        record.topology,
      );
    }
    case 'member': {
      const key = { groupId, memberId: record.memberId };
      const { streamsGroupMemberMetadataKey, streamsGroupMemberMetadataValue } = records;
      return encodeCoordinatorRecord(
        streamsGroupMemberMetadataKey,
        key,
        streamsGroupMemberMetadataValue,
        record.metadata,
      );
    }
    case 'targets': {
      const { epoch, at } = record;
      const value = epoch === null ? null : { assignmentEpoch: epoch, assignmentTimestamp: at };
      const { streamsGroupTargetAssignmentMetadataKey: keyMessage } = records;
      return encodeCoordinatorRecord(
        keyMessage,
        { groupId },
        records.streamsGroupTargetAssignmentMetadataValue,
        value,
      );
    }
    case 'target': {
      const value = record.tasks && toTaskLists(record.tasks);
      const key = { groupId, memberId: record.memberId };
      const { streamsGroupTargetAssignmentMemberKey: keyMessage } = records;
      return encodeCoordinatorRecord(keyMessage, key, records.streamsGroupTargetAssignmentMemberValue, value);
    }
    case 'assignment': {
      const value = record.assignment && toAssignmentValue(record.assignment);
      const key = { groupId, memberId: record.memberId };
      const { streamsGroupCurrentMemberAssignmentKey: keyMessage } = records;
      return encodeCoordinatorRecord(
        keyMessage,
        key,
        records.streamsGroupCurrentMemberAssignmentValue,
        value,
      );
    }
  }
}

/**
 * @returns undefined if the record does not belong to a streams group
 * @throws ProtocolError if the bytes do not match the record type and version
 */
export function decodeStreamsGroupRecord(
  key: Buffer,
  value: Buffer | null,
): { readonly groupId: string; readonly record: StreamsGroupRecord } | undefined {
  const reader = new Reader(key);
  const kind = reader.int16();
  const readValue = <S extends AnyStruct>(message: Message<S>): Decoded<S> | null =>
    value && decodeVersioned(message, value);
  switch (kind) {
    case records.streamsGroupMetadataKey.key: {
      const { groupId } = decodeMessage(records.streamsGroupMetadataKey, version, reader);
      return { groupId, record: { type: 'group', metadata: readValue(records.streamsGroupMetadataValue) } };
    }
    case records.streamsGroupTopologyKey.key: {
      const { groupId } = decodeMessage(records.streamsGroupTopologyKey, version, reader);
      const topology = readValue(records.streamsGroupTopologyValue);
      return { groupId, record: { type: 'topology', topology } };
    }
    case records.streamsGroupMemberMetadataKey.key: {
      const { groupId, memberId } = decodeMessage(records.streamsGroupMemberMetadataKey, version, reader);
      const metadata = readValue(records.streamsGroupMemberMetadataValue);
      return { groupId, record: { type: 'member', memberId, metadata } };
    }
    case records.streamsGroupTargetAssignmentMetadataKey.key: {
      const { groupId } = decodeMessage(records.streamsGroupTargetAssignmentMetadataKey, version, reader);
      const decoded = readValue(records.streamsGroupTargetAssignmentMetadataValue);
      const record = { epoch: decoded?.assignmentEpoch ?? null, at: decoded?.assignmentTimestamp ?? 0 };
      return { groupId, record: { type: 'targets', ...record } };
    }
    case records.streamsGroupTargetAssignmentMemberKey.key: {
      const { streamsGroupTargetAssignmentMemberKey: keyMessage } = records;
      const { groupId, memberId } = decodeMessage(keyMessage, version, reader);
      const decoded = readValue(records.streamsGroupTargetAssignmentMemberValue);
      const tasks = decoded && {
        active: taskSet(decoded.activeTasks),
        standby: taskSet(decoded.standbyTasks),
      };
      return { groupId, record: { type: 'target', memberId, tasks } };
    }
    case records.streamsGroupCurrentMemberAssignmentKey.key: {
      const { streamsGroupCurrentMemberAssignmentKey: keyMessage } = records;
      const { groupId, memberId } = decodeMessage(keyMessage, version, reader);
      const decoded = readValue(records.streamsGroupCurrentMemberAssignmentValue);
      return {
        groupId,
        record: { type: 'assignment', memberId, assignment: decoded && fromAssignmentValue(decoded) },
      };
    }
    default:
      return undefined;
  }
}

type AssignmentValue = Decoded<typeof records.streamsGroupCurrentMemberAssignmentValue>;
type TaskIdsValue = AssignmentValue['activeTasks'];

function toAssignmentValue({
  epoch,
  previousEpoch,
  state,
  assigned,
  pendingRevocation,
}: StreamsAssignment): AssignmentValue {
  return {
    memberEpoch: epoch,
    previousMemberEpoch: previousEpoch,
    state: states.indexOf(state) + 1,
    activeTasks: activeIds(assigned),
    standbyTasks: standbyIds(assigned),
    warmupTasks: [],
    activeTasksPendingRevocation: activeIds(pendingRevocation),
    standbyTasksPendingRevocation: standbyIds(pendingRevocation),
    warmupTasksPendingRevocation: [],
  };
}

function activeIds({ active }: AssignedTasks): TaskIdsValue {
  return groupBySubtopology(active.keys()).map(({ subtopologyId, partitions }) => ({
    subtopologyId,
    partitions,
    assignmentEpochs: partitions.map((index) => active.get(partitionKey(subtopologyId, index)) ?? 0),
  }));
}

function standbyIds({ standby }: AssignedTasks): TaskIdsValue {
  return groupBySubtopology(standby).map((tasks) => ({ ...tasks, assignmentEpochs: null }));
}

function fromAssignmentValue(value: AssignmentValue): StreamsAssignment {
  const toAssignedTasks = (active: TaskIdsValue, standby: TaskIdsValue): AssignedTasks => ({
    active: new Map(
      active.flatMap(({ subtopologyId, partitions, assignmentEpochs }) =>
        // Older brokers do not store the assignment epochs.
        partitions.map((index, position) => {
          const epoch = assignmentEpochs?.[position] ?? value.memberEpoch;
          return [partitionKey(subtopologyId, index), epoch] as const;
        }),
      ),
    ),
    standby: taskSet(standby),
  });
  return {
    epoch: value.memberEpoch,
    previousEpoch: value.previousMemberEpoch,
    state: states[value.state - 1] ?? 'stable',
    assigned: toAssignedTasks(value.activeTasks, value.standbyTasks),
    pendingRevocation: toAssignedTasks(
      value.activeTasksPendingRevocation,
      value.standbyTasksPendingRevocation,
    ),
  };
}
