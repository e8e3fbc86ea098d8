/**
 * The `__consumer_offsets` records of a streams group (KIP-1071). Keys and values have an int16 prefix, as in
 * `offsetCommitRecord.ts`.
 */
import { array, int8, int32, int64, message, string, struct } from '../schema.ts';
import { groupKeyStruct, memberKeyStruct, targetAssignmentMetadata } from './groupRecordParts.ts';
import { endpoint, keyValues, subtopology, taskIds } from './streamsGroupParts.ts';

export const streamsGroupMetadataKey = message({
  key: 17,
  name: 'StreamsGroupMetadataKey',
  versions: [0, 0],
  flexible: 'none',
  struct: groupKeyStruct,
});

export const streamsGroupMetadataValue = message({
  key: 17,
  name: 'StreamsGroupMetadataValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    epoch: int32(),
    // A hash of all topics that the topology requires.
    metadataHash: int64(),
    // The epoch of the topology whose topics were validated, or -1 while they are not valid.
    validatedTopologyEpoch: int32({ tag: 0, default: -1 }),
    lastAssignmentConfigs: array(keyValues, { tag: 1, nullable: true }),
    storedDescriptionTopologyEpoch: int32({ tag: 2, default: -1 }),
    failedDescriptionTopologyEpoch: int32({ tag: 3, default: -1 }),
  }),
});

export const streamsGroupMemberMetadataKey = message({
  key: 19,
  name: 'StreamsGroupMemberMetadataKey',
  versions: [0, 0],
  flexible: 'none',
  struct: memberKeyStruct,
});

/** A member's client and process details. */
export const streamsGroupMemberMetadataValue = message({
  key: 19,
  name: 'StreamsGroupMemberMetadataValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    instanceId: string({ nullable: true }),
    rackId: string({ nullable: true }),
    clientId: string(),
    clientHost: string(),
    rebalanceTimeoutMs: int32({ default: -1 }),
    topologyEpoch: int32(),
    processId: string(),
    userEndpoint: struct(endpoint, { nullable: true, default: null }),
    clientTags: array(keyValues),
  }),
});

export const streamsGroupTargetAssignmentMetadataKey = message({
  key: 20,
  name: 'StreamsGroupTargetAssignmentMetadataKey',
  versions: [0, 0],
  flexible: 'none',
  struct: groupKeyStruct,
});

export const streamsGroupTargetAssignmentMetadataValue = message({
  key: 20,
  name: 'StreamsGroupTargetAssignmentMetadataValue',
  versions: [0, 0],
  flexible: 0,
  struct: targetAssignmentMetadata,
});

export const streamsGroupTargetAssignmentMemberKey = message({
  key: 21,
  name: 'StreamsGroupTargetAssignmentMemberKey',
  versions: [0, 0],
  flexible: 'none',
  struct: memberKeyStruct,
});

/** A member's target assignment. */
export const streamsGroupTargetAssignmentMemberValue = message({
  key: 21,
  name: 'StreamsGroupTargetAssignmentMemberValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    activeTasks: array(taskIds),
    standbyTasks: array(taskIds),
    warmupTasks: array(taskIds),
  }),
});

export const streamsGroupCurrentMemberAssignmentKey = message({
  key: 22,
  name: 'StreamsGroupCurrentMemberAssignmentKey',
  versions: [0, 0],
  flexible: 'none',
  struct: memberKeyStruct,
});

const assignedTasks = array(
  struct({
    subtopologyId: string(),
    partitions: array(int32()),
    // The epoch in which each task was assigned to the member. Set for active tasks only.
    assignmentEpochs: array(int32(), { tag: 0, nullable: true }),
  }),
);

/** A member's current assignment. */
export const streamsGroupCurrentMemberAssignmentValue = message({
  key: 22,
  name: 'StreamsGroupCurrentMemberAssignmentValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    memberEpoch: int32(),
    previousMemberEpoch: int32(),
    state: int8(),
    activeTasks: assignedTasks,
    standbyTasks: assignedTasks,
    warmupTasks: assignedTasks,
    activeTasksPendingRevocation: assignedTasks,
    standbyTasksPendingRevocation: assignedTasks,
    warmupTasksPendingRevocation: assignedTasks,
  }),
});

export const streamsGroupTopologyKey = message({
  key: 23,
  name: 'StreamsGroupTopologyKey',
  versions: [0, 0],
  flexible: 'none',
  struct: groupKeyStruct,
});

export const streamsGroupTopologyValue = message({
  key: 23,
  name: 'StreamsGroupTopologyValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({ epoch: int32(), subtopologies: array(subtopology) }),
});
