/**
 * Admin calls that change a group's offsets, remove its members or delete it. The caller is not a group
 * member.
 */
import { retry } from '../../base/async/retry.ts';
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { zeroUuid } from '../../formats/protocol/bytes.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import { consumerGroupHeartbeatApi } from '../../formats/protocol/messages/consumerGroupHeartbeat.ts';
import { deleteGroupsApi } from '../../formats/protocol/messages/deleteGroups.ts';
import { leaveGroupApi } from '../../formats/protocol/messages/leaveGroup.ts';
import { offsetCommitApi } from '../../formats/protocol/messages/offsetCommit.ts';
import { offsetDeleteApi } from '../../formats/protocol/messages/offsetDelete.ts';
import { shareGroupHeartbeatApi } from '../../formats/protocol/messages/shareGroupHeartbeat.ts';
import { streamsGroupHeartbeatApi } from '../../formats/protocol/messages/streamsGroupHeartbeat.ts';
import type { MemberIdentity, PartitionResults } from '../adminService.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { isInBackground } from '../connection/inBackground.ts';
import { toPartitionResults } from '../connection/leaders.ts';
import { groupByTopic } from '../connection/metadata.ts';
import { brokerError, KafkaError, type Operation, toKafkaError } from '../errors.ts';
import type { PartitionOffset } from '../model.ts';
import { Coordinator, coordinatorErrors } from './coordinator.ts';

/** About 20 s. A new Kafka needs several seconds to start the coordinators of its offsets topic. */
const retryLimits = { maxAttempts: 70, delayMs: 300 };
/** The limit for a poll, and for a coordinator that is unavailable. */
const maxFailures = 8;
const heartbeatApis = {
  consumer: consumerGroupHeartbeatApi,
  share: shareGroupHeartbeatApi,
  streams: streamsGroupHeartbeatApi,
};

/** Identifies a commit from a non-member. Kafka accepts it only if the group is empty. */
const noMember = { generationIdOrMemberEpoch: -1, memberId: '' };

export async function alterGroupOffsets(
  pool: ConnectionPool,
  groupId: string,
  offsets: readonly PartitionOffset[],
  committedMetadata = '',
): Promise<PartitionResults<TopicPartition>> {
  const topics = groupByTopic(offsets).map(({ topic, items }) => ({
    name: topic,
    topicId: zeroUuid,
    partitions: items.map(({ partition, offset }) => ({
      partitionIndex: partition,
      committedOffset: offset,
      committedMetadata,
    })),
  }));
  const { items, failures } = await withCoordinator(pool, groupId, 'Read', async (coordinator) => {
    const response = await coordinator.request(offsetCommitApi, { groupId, ...noMember, topics });
    const results = toPartitionResults(pool, response.topics, 'Read', () => ({}));
    // A coordinator error applies to the whole group, although it is reported for each partition.
    const coordinatorFailure = results.failures.find(({ error }) => coordinatorErrors.has(error.name));
    if (coordinatorFailure !== undefined) coordinator.check(coordinatorFailure.error.code);
    return results;
  });
  return {
    items,
    failures: failures.map(({ error, ...item }) => ({ ...item, error: explainCommitError(error, groupId) })),
  };
}

export async function deleteGroupOffsets(
  pool: ConnectionPool,
  groupId: string,
  partitions: readonly TopicPartition[],
): Promise<PartitionResults<TopicPartition>> {
  const topics = groupByTopic(partitions).map(({ topic, items }) => ({
    name: topic,
    partitions: items.map(({ partition }) => ({ partitionIndex: partition })),
  }));
  return await withCoordinator(pool, groupId, 'Delete', async (coordinator) => {
    const response = await coordinator.request(offsetDeleteApi, { groupId, topics });
    coordinator.check(response.errorCode);
    return toPartitionResults(pool, response.topics, 'Read', () => ({}));
  });
}

/** Sends one request per group, because each group has its own coordinator. */
export async function deleteGroups(
  pool: ConnectionPool,
  groupIds: readonly string[],
): Promise<ReadonlyMap<string, KafkaError>> {
  const errors = new Map<string, KafkaError>();
  const remove = async (groupId: string): Promise<void> => {
    await withCoordinator(pool, groupId, 'Delete', async (coordinator, mayHaveSucceeded) => {
      const response = await coordinator.request(deleteGroupsApi, { groupsNames: [groupId] });
      const errorCode = response.results[0]?.errorCode ?? -1;
      if (mayHaveSucceeded && errorCode === errorCodes.GROUP_ID_NOT_FOUND) return;
      coordinator.check(errorCode);
    }).catch((error: unknown) => errors.set(groupId, toKafkaError(error)));
  };
  await Promise.all(groupIds.map(remove));
  return errors;
}

export async function removeMembers(
  pool: ConnectionPool,
  groupId: string,
  members: readonly MemberIdentity[],
  reason = '',
): Promise<readonly (MemberIdentity & { readonly error: KafkaError })[]> {
  const leavingMembers = members.map(({ memberId, groupInstanceId }) => ({
    memberId: groupInstanceId === undefined ? (memberId ?? '') : '',
    groupInstanceId: groupInstanceId ?? null,
    reason: reason || null,
  }));
  const codes = await withCoordinator(pool, groupId, 'Read', async (coordinator, mayHaveSucceeded) => {
    const isAlreadyRemoved = (code: number): boolean =>
      mayHaveSucceeded && code === errorCodes.UNKNOWN_MEMBER_ID;
    let results: number[] = [];
    if (members.length === 0 || members.some(({ heartbeatType }) => heartbeatType === undefined)) {
      const response = await coordinator.request(leaveGroupApi, { groupId, members: leavingMembers });
      coordinator.check(response.errorCode);
      results = response.members.map(({ errorCode }) => errorCode);
    }
    for (const [index, { memberId, heartbeatType }] of members.entries()) {
      if (heartbeatType === undefined || memberId === undefined) continue;
      const leave = { groupId, memberId, memberEpoch: -1, endpointInformationEpoch: 0 };
      const api = heartbeatApis[heartbeatType] as typeof streamsGroupHeartbeatApi;
      results[index] = (await coordinator.request(api, leave)).errorCode;
    }
    return results.map((code) => (isAlreadyRemoved(code) ? errorCodes.NONE : code));
  });
  return members.flatMap((member, index) => {
    const error = pool.error(codes[index] ?? -1);
    return error === undefined ? [] : [{ ...member, error }];
  });
}

/**
 * Calls `send`, and retries while the coordinator is moving, loading or being created.
 * @param send sends the request. `mayHaveSucceeded` is true if the response to an earlier attempt was lost,
 * so the change may already be applied.
 */
export async function withCoordinator<Result>(
  pool: ConnectionPool,
  groupId: string,
  operation: Operation,
  send: (coordinator: Coordinator, mayHaveSucceeded: boolean) => Promise<Result>,
): Promise<Result> {
  const coordinator = new Coordinator(pool, groupId, operation);
  let mayHaveSucceeded = false;
  let failureCount = 0;
  const isRetriable = (error: unknown): boolean => {
    const { name } = toKafkaError(error);
    mayHaveSucceeded ||= name === 'NETWORK';
    const isStarting = name === 'NOT_COORDINATOR' || name === 'COORDINATOR_LOAD_IN_PROGRESS';
    if (!isStarting || isInBackground()) failureCount++;
    return (coordinatorErrors.has(name) || name === 'NETWORK') && failureCount < maxFailures;
  };
  return await retry(() => send(coordinator, mayHaveSucceeded), {
    ...retryLimits,
    signal: pool.signal,
    isRetriable,
  }).catch((error: unknown) => Promise.reject(toKafkaError(error)));
}

/** Explains the errors that apply to the whole group, although they are reported for each partition. */
function explainCommitError(error: KafkaError, group: string): KafkaError {
  if (error.name === 'GROUP_AUTHORIZATION_FAILED')
    return brokerError(error.code, undefined, { operation: 'Read', group });
  // For a commit from a non-member, UNKNOWN_MEMBER_ID means that the group has active members.
  if (error.name !== 'UNKNOWN_MEMBER_ID') return error;
  const message = 'The group has active members. Stop its consumers or remove its members, then try again.';
  return new KafkaError({ code: error.code, name: error.name, retriable: false, message }, error);
}
