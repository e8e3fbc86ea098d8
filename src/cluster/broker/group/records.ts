/**
 * Encodes and decodes the `__consumer_offsets` records for committed offsets and classic groups. Offsets are
 * keyed by group, topic and partition, and groups by their ID. Records are written in the same versions as in
 * Kafka 4.4.
 */
import { Reader } from '../../../formats/protocol/bytes.ts';
import {
  groupMetadataKey,
  groupMetadataValue,
} from '../../../formats/protocol/messages/groupMetadataRecord.ts';
import { offsetCommitKey, offsetCommitValue } from '../../../formats/protocol/messages/offsetCommitRecord.ts';
import { decodeVersioned, encodePrefixed } from '../../../formats/protocol/prefixedMessage.ts';
import { type Decoded, decodeMessage } from '../../../formats/protocol/schema.ts';
import { assert } from '../assert.ts';
import type { ClassicGroup } from './classicGroup.ts';
import type { CoordinatorRecord } from './coordinatorLog.ts';
import type { CommittedOffset } from './offsetStore.ts';

export type GroupMetadata = Decoded<typeof groupMetadataValue>;

export type ClassicGroupRecord =
  | {
      readonly type: 'offset';
      readonly groupId: string;
      readonly topic: string;
      readonly partition: number;
      readonly offset: CommittedOffset | null;
    }
  | { readonly type: 'group'; readonly groupId: string; readonly group: GroupMetadata | null }
  /** A record of another group type or a newer version. Kafka also skips unknown records. */
  | { readonly type: 'other' };

const offsetRecordType = 1;
const groupRecordType = 2;
const groupMetadataVersion = 3;
/** The only version that has an expiration timestamp. */
const expiringOffsetVersion = 1;
const offsetVersion = 4;

export function offsetCommitRecord(
  groupId: string,
  topic: string,
  partition: number,
  committed: CommittedOffset,
): CoordinatorRecord {
  const version = committed.expireTimestamp === -1 ? offsetVersion : expiringOffsetVersion;
  const value = encodePrefixed(version, offsetCommitValue, version, committed);
  return { key: offsetKey(groupId, topic, partition), value };
}

export function offsetTombstone(groupId: string, topic: string, partition: number): CoordinatorRecord {
  return { key: offsetKey(groupId, topic, partition), value: null };
}

/**
 * @param assignments the assignment of every member by member ID. It is written before the members receive
 * it.
 */
export function groupMetadataRecord(
  group: ClassicGroup,
  assignments: ReadonlyMap<string, Buffer>,
): CoordinatorRecord {
  const members = [...group.members.values()].map((member) => {
    const { memberId, groupInstanceId, clientId, clientHost } = member.identity;
    const subscription = member.metadata(group.protocolName ?? '');
    const assignment = assignments.get(memberId);
    assert(
      subscription !== undefined && assignment !== undefined,
      `member ${memberId} has a subscription and an assignment`,
    );
    const { rebalanceTimeoutMs: rebalanceTimeout, sessionTimeoutMs: sessionTimeout } = member.terms;
    return {
      memberId,
      groupInstanceId,
      clientId,
      clientHost,
      rebalanceTimeout,
      sessionTimeout,
      subscription,
      assignment,
    };
  });
  return groupRecord(group.groupId, {
    protocolType: group.protocolType ?? '',
    generation: group.generation,
    protocol: group.protocolName,
    leader: group.leaderId,
    currentStateTimestamp: group.stateTimestamp,
    members,
  });
}

/** Returns the record for a newly created group, which has no protocol or members yet. */
export function emptyGroupRecord({ groupId, stateTimestamp }: ClassicGroup): CoordinatorRecord {
  return groupRecord(groupId, {
    protocolType: '',
    generation: 0,
    protocol: null,
    leader: null,
    currentStateTimestamp: stateTimestamp,
    members: [],
  });
}

export function groupTombstone(groupId: string): CoordinatorRecord {
  return { key: groupKey(groupId), value: null };
}

/** @throws ProtocolError if the bytes do not match the record type and version */
export function decodeClassicGroupRecord(key: Buffer, value: Buffer | null): ClassicGroupRecord {
  const keyReader = new Reader(key);
  const recordType = keyReader.int16();
  if (recordType === offsetRecordType) {
    const { group: groupId, topic, partition } = decodeMessage(offsetCommitKey, 0, keyReader);
    return {
      type: 'offset',
      groupId,
      topic,
      partition,
      offset: value && decodeVersioned(offsetCommitValue, value),
    };
  }
  if (recordType === groupRecordType) {
    const { group: groupId } = decodeMessage(groupMetadataKey, 0, keyReader);
    return { type: 'group', groupId, group: value && decodeVersioned(groupMetadataValue, value) };
  }
  return { type: 'other' };
}

function offsetKey(group: string, topic: string, partition: number): Buffer {
  return encodePrefixed(offsetRecordType, offsetCommitKey, 0, { group, topic, partition });
}

function groupKey(group: string): Buffer {
  return encodePrefixed(groupRecordType, groupMetadataKey, 0, { group });
}

function groupRecord(groupId: string, metadata: GroupMetadata): CoordinatorRecord {
  const value = encodePrefixed(groupMetadataVersion, groupMetadataValue, groupMetadataVersion, metadata);
  return { key: groupKey(groupId), value };
}
