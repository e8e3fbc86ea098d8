/**
 * The `__share_group_state` records of a share partition (KIP-932): a snapshot and the updates after it. A
 * new snapshot replaces the previous snapshot and its updates.
 */
import { int32, int64, message, string, struct, uuid } from '../schema.ts';
import { stateBatches } from './shareGroupState.ts';

const sharePartitionKey = struct({ groupId: string(), topicId: uuid(), partition: int32() });

export const shareSnapshotKey = message({
  key: 0,
  name: 'ShareSnapshotKey',
  versions: [0, 0],
  flexible: 'none',
  struct: sharePartitionKey,
});

export const shareSnapshotValue = message({
  key: 0,
  name: 'ShareSnapshotValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    snapshotEpoch: int32(),
    stateEpoch: int32(),
    leaderEpoch: int32(),
    startOffset: int64(),
    deliveryCompleteCount: int32({ tag: 0, default: -1 }),
    createTimestamp: int64(),
    writeTimestamp: int64(),
    stateBatches,
  }),
});

export const shareUpdateKey = message({
  key: 1,
  name: 'ShareUpdateKey',
  versions: [0, 0],
  flexible: 'none',
  struct: sharePartitionKey,
});

export const shareUpdateValue = message({
  key: 1,
  name: 'ShareUpdateValue',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    snapshotEpoch: int32(),
    leaderEpoch: int32(),
    startOffset: int64(),
    deliveryCompleteCount: int32({ tag: 0, default: -1 }),
    stateBatches,
  }),
});
