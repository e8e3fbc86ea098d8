/**
 * The `__consumer_offsets` records of a consumer group (KIP-848). Keys and values have an int16 prefix, as in
 * `offsetCommitRecord.ts`.
 */
import { array, bytes, int8, int32, int64, message, string, struct, uuid } from '../schema.ts';
import {
  groupKeyStruct,
  memberKeyStruct,
  targetAssignmentMetadata,
  topicPartitionsArray,
} from './groupRecordParts.ts';

export const consumerGroupMetadataKey = message({
  key: 3,
  name: 'ConsumerGroupMetadataKey',
  versions: [0, 0],
  flexible: 'none',
  struct: groupKeyStruct,
});

export const consumerGroupMetadataValue = message({
  key: 3,
  name: 'ConsumerGroupMetadataValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({ epoch: int32(), metadataHash: int64({ tag: 0, default: 0 }) }),
});

export const consumerGroupPartitionMetadataKey = message({
  key: 4,
  name: 'ConsumerGroupPartitionMetadataKey',
  versions: [0, 0],
  flexible: 'none',
  struct: groupKeyStruct,
});

/** The subscribed topics. Kafka 4.1 replaced this record with `metadataHash`, and Eddy never writes it. */
export const consumerGroupPartitionMetadataValue = message({
  key: 4,
  name: 'ConsumerGroupPartitionMetadataValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    topics: array(
      struct({
        topicId: uuid(),
        topicName: string(),
        numPartitions: int32(),
        partitionMetadata: array(struct({ partition: int32(), racks: array(string()) })),
      }),
    ),
  }),
});

export const consumerGroupMemberMetadataKey = message({
  key: 5,
  name: 'ConsumerGroupMemberMetadataKey',
  versions: [0, 0],
  flexible: 'none',
  struct: memberKeyStruct,
});

/** A member's subscription and client details. */
export const consumerGroupMemberMetadataValue = message({
  key: 5,
  name: 'ConsumerGroupMemberMetadataValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    instanceId: string({ nullable: true }),
    rackId: string({ nullable: true }),
    clientId: string(),
    clientHost: string(),
    subscribedTopicNames: array(string()),
    subscribedTopicRegex: string({ nullable: true }),
    rebalanceTimeoutMs: int32({ default: -1 }),
    serverAssignor: string({ nullable: true }),
    // Set for a member that uses the classic protocol. Null is written explicitly, because a missing tagged
    // field would be decoded as an empty struct.
    classicMemberMetadata: struct(
      {
        sessionTimeoutMs: int32(),
        supportedProtocols: array(struct({ name: string(), metadata: bytes() })),
      },
      { tag: 0, nullable: true },
    ),
  }),
});

export const consumerGroupTargetAssignmentMetadataKey = message({
  key: 6,
  name: 'ConsumerGroupTargetAssignmentMetadataKey',
  versions: [0, 0],
  flexible: 'none',
  struct: groupKeyStruct,
});

export const consumerGroupTargetAssignmentMetadataValue = message({
  key: 6,
  name: 'ConsumerGroupTargetAssignmentMetadataValue',
  versions: [0, 0],
  flexible: 0,
  struct: targetAssignmentMetadata,
});

export const consumerGroupTargetAssignmentMemberKey = message({
  key: 7,
  name: 'ConsumerGroupTargetAssignmentMemberKey',
  versions: [0, 0],
  flexible: 'none',
  struct: memberKeyStruct,
});

/** A member's target assignment. */
export const consumerGroupTargetAssignmentMemberValue = message({
  key: 7,
  name: 'ConsumerGroupTargetAssignmentMemberValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({ topicPartitions: topicPartitionsArray }),
});

export const consumerGroupCurrentMemberAssignmentKey = message({
  key: 8,
  name: 'ConsumerGroupCurrentMemberAssignmentKey',
  versions: [0, 0],
  flexible: 'none',
  struct: memberKeyStruct,
});

const assignedPartitions = struct({
  topicId: uuid(),
  partitions: array(int32()),
  // The epoch in which each partition was assigned to the member (KIP-1251).
  assignmentEpochs: array(int32(), { tag: 0, nullable: true }),
});

/** A member's current assignment. */
export const consumerGroupCurrentMemberAssignmentValue = message({
  key: 8,
  name: 'ConsumerGroupCurrentMemberAssignmentValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    memberEpoch: int32(),
    previousMemberEpoch: int32(),
    state: int8(),
    assignedPartitions: array(assignedPartitions),
    partitionsPendingRevocation: array(assignedPartitions),
  }),
});

export const consumerGroupRegularExpressionKey = message({
  key: 16,
  name: 'ConsumerGroupRegularExpressionKey',
  versions: [0, 0],
  flexible: 'none',
  struct: struct({ groupId: string(), regularExpression: string() }),
});

/** The topics that match a subscribed regular expression. */
export const consumerGroupRegularExpressionValue = message({
  key: 16,
  name: 'ConsumerGroupRegularExpressionValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({ topics: array(string()), version: int64(), timestamp: int64() }),
});
