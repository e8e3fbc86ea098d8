/**
 * The `__consumer_offsets` records of a share group (KIP-932). Its delivery state is stored in
 * `__share_group_state`.
 */
import { array, int8, int32, int64, message, string, struct, uuid } from '../schema.ts';
import {
  groupKeyStruct,
  memberKeyStruct,
  targetAssignmentMetadata,
  topicPartitionsArray,
} from './groupRecordParts.ts';

export const shareGroupMemberMetadataKey = message({
  key: 10,
  name: 'ShareGroupMemberMetadataKey',
  versions: [0, 0],
  flexible: 'none',
  struct: memberKeyStruct,
});

/** A member's subscription and client details. */
export const shareGroupMemberMetadataValue = message({
  key: 10,
  name: 'ShareGroupMemberMetadataValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    rackId: string({ nullable: true }),
    clientId: string(),
    clientHost: string(),
    subscribedTopicNames: array(string()),
  }),
});

export const shareGroupMetadataKey = message({
  key: 11,
  name: 'ShareGroupMetadataKey',
  versions: [0, 0],
  flexible: 'none',
  struct: groupKeyStruct,
});

export const shareGroupMetadataValue = message({
  key: 11,
  name: 'ShareGroupMetadataValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({ epoch: int32(), metadataHash: int64() }),
});

export const shareGroupTargetAssignmentMetadataKey = message({
  key: 12,
  name: 'ShareGroupTargetAssignmentMetadataKey',
  versions: [0, 0],
  flexible: 'none',
  struct: groupKeyStruct,
});

export const shareGroupTargetAssignmentMetadataValue = message({
  key: 12,
  name: 'ShareGroupTargetAssignmentMetadataValue',
  versions: [0, 0],
  flexible: 0,
  struct: targetAssignmentMetadata,
});

export const shareGroupTargetAssignmentMemberKey = message({
  key: 13,
  name: 'ShareGroupTargetAssignmentMemberKey',
  versions: [0, 0],
  flexible: 'none',
  struct: memberKeyStruct,
});

/** A member's target assignment. */
export const shareGroupTargetAssignmentMemberValue = message({
  key: 13,
  name: 'ShareGroupTargetAssignmentMemberValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({ topicPartitions: topicPartitionsArray }),
});

export const shareGroupCurrentMemberAssignmentKey = message({
  key: 14,
  name: 'ShareGroupCurrentMemberAssignmentKey',
  versions: [0, 0],
  flexible: 'none',
  struct: memberKeyStruct,
});

/** A member's current assignment. */
export const shareGroupCurrentMemberAssignmentValue = message({
  key: 14,
  name: 'ShareGroupCurrentMemberAssignmentValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    memberEpoch: int32(),
    previousMemberEpoch: int32(),
    state: int8(),
    assignedPartitions: topicPartitionsArray,
  }),
});

export const shareGroupStatePartitionMetadataKey = message({
  key: 15,
  name: 'ShareGroupStatePartitionMetadataKey',
  versions: [0, 0],
  flexible: 'none',
  struct: groupKeyStruct,
});

const topicPartitionsInfo = struct({ topicId: uuid(), topicName: string(), partitions: array(int32()) });

/** The partitions whose share state is initialized, being initialized or being deleted. */
export const shareGroupStatePartitionMetadataValue = message({
  key: 15,
  name: 'ShareGroupStatePartitionMetadataValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    initializingTopics: array(topicPartitionsInfo),
    initializedTopics: array(topicPartitionsInfo),
    deletingTopics: array(struct({ topicId: uuid(), topicName: string() })),
  }),
});
