/** Encodes and decodes the snapshot and update records of `__share_group_state` in Kafka's format. */
import { Reader } from '../../../../formats/protocol/bytes.ts';
import * as records from '../../../../formats/protocol/messages/shareStateRecords.ts';
import { decodeVersioned } from '../../../../formats/protocol/prefixedMessage.ts';
import { decodeMessage } from '../../../../formats/protocol/schema.ts';
import type { CoordinatorRecord } from '../../group/coordinatorLog.ts';
import { encodeCoordinatorRecord } from '../../group/coordinatorRecord.ts';
import type { ShareState, ShareStateUpdate } from './shareState.ts';

/** Identifies one partition of one share group. */
export interface SharePartitionId {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
}

const version = 0;

/** Returns the FindCoordinator key, whose hash selects the partition of `__share_group_state`. */
export function shareCoordinatorKey({ groupId, topicId, partition }: SharePartitionId): string {
  return `${groupId}:${topicId}:${partition}`;
}

/** Parses a key from `shareCoordinatorKey`. The group ID can contain colons. */
export function parseShareCoordinatorKey(key: string): SharePartitionId | undefined {
  const match = /^(.*[^\s].*):([\w-]{22}):(-?\d+)$/s.exec(key);
  const [, groupId, topicId, partition] = match ?? [];
  if (groupId === undefined || topicId === undefined) return undefined;
  return { groupId, topicId, partition: Number(partition) };
}

/** @param state null for a tombstone */
export function snapshotRecord(
  id: SharePartitionId,
  state: ShareState | null,
  now: number,
): CoordinatorRecord {
  const { shareSnapshotKey, shareSnapshotValue } = records;
  const content = state && { ...state, createTimestamp: now, writeTimestamp: now };
  return encodeCoordinatorRecord(shareSnapshotKey, id, shareSnapshotValue, content);
}

export function updateRecord(
  id: SharePartitionId,
  snapshotEpoch: number,
  update: ShareStateUpdate,
): CoordinatorRecord {
  const { shareUpdateKey, shareUpdateValue } = records;
  return encodeCoordinatorRecord(shareUpdateKey, id, shareUpdateValue, { ...update, snapshotEpoch });
}

export type ShareStateRecord =
  | { readonly type: 'snapshot'; readonly id: SharePartitionId; readonly state: ShareState | null }
  | { readonly type: 'update'; readonly id: SharePartitionId; readonly update: ShareStateUpdate };

/**
 * @returns undefined for an unknown record type
 * @throws ProtocolError if the bytes do not match the record type and version
 */
export function decodeShareStateRecord(key: Buffer, value: Buffer | null): ShareStateRecord | undefined {
  const reader = new Reader(key);
  const kind = reader.int16();
  if (kind === records.shareSnapshotKey.key) {
    const id = decodeMessage(records.shareSnapshotKey, version, reader);
    return { type: 'snapshot', id, state: value && decodeVersioned(records.shareSnapshotValue, value) };
  }
  if (kind !== records.shareUpdateKey.key || value === null) return undefined;
  const id = decodeMessage(records.shareUpdateKey, version, reader);
  return { type: 'update', id, update: decodeVersioned(records.shareUpdateValue, value) };
}
