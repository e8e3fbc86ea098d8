/**
 * Whose heartbeat it is: the group, which a joining member may open, and the member, which may be new or
 * back.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import { Refusal } from '../../controller/refusal.ts';
import { findGroup, groupTombstones } from '../anyGroup.ts';
import {
  awayEpoch,
  type Coming,
  checkEpoch,
  checkInstance,
  unknownMember,
  unreleasedInstance,
} from '../memberChecks.ts';
import type { ShardState } from '../shardState.ts';
import { ConsumerGroup } from './group.ts';
import { GroupChange } from './groupChange.ts';
import type { ConsumerHeartbeat } from './heartbeat.ts';
import { type ConsumerMember, isClassic, newMember } from './member.ts';
import { partitionSet } from './partitions.ts';
import { upgrade } from './upgrade.ts';

/** What both protocols say of who comes. */
interface ComingConsumer extends Coming, Pick<ConsumerHeartbeat, 'topicPartitions'> {
  readonly isClassic?: boolean;
}

/** @throws Refusal with GROUP_ID_NOT_FOUND or GROUP_MAX_SIZE_REACHED */
export function openGroup(
  shard: ShardState,
  { groupId, memberId, memberEpoch }: ConsumerHeartbeat,
): GroupChange {
  const joins = memberEpoch === 0;
  const known = shard.consumerGroups.get(groupId);
  if (known !== undefined) {
    const { consumerMaxSize } = shard.configs;
    if (known.members.size >= consumerMaxSize && !known.members.has(memberId)) {
      const why = `The consumer group has reached its maximum capacity of ${consumerMaxSize} members.`;
      throw new Refusal(errorCodes.GROUP_MAX_SIZE_REACHED, why);
    }
    return new GroupChange(known);
  }
  const other = findGroup(shard, groupId);
  if (joins && other === undefined) return new GroupChange(new ConsumerGroup(groupId));
  if (joins && other?.kind === 'classic') {
    return other.state === 'Empty'
      ? new GroupChange(new ConsumerGroup(groupId), groupTombstones(other))
      : upgrade(shard, other);
  }
  throw noConsumerGroup(shard, groupId);
}

export function noConsumerGroup(shard: ShardState, groupId: string): Refusal {
  const isOther = findGroup(shard, groupId) !== undefined;
  const why = isOther ? `Group ${groupId} is not a consumer group.` : `Consumer group ${groupId} not found.`;
  return new Refusal(errorCodes.GROUP_ID_NOT_FOUND, why);
}

/**
 * The member as it was before the heartbeat; one that joins is made.
 * @throws Refusal with UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, UNRELEASED_INSTANCE_ID or FENCED_INSTANCE_ID
 */
export function memberOf(change: GroupChange, request: ComingConsumer): ConsumerMember {
  const { memberId, memberEpoch, instanceId } = request;
  const joins = memberEpoch === 0;
  const known =
    instanceId === null ? change.group.members.get(memberId) : change.group.staticMember(instanceId);
  if (known === undefined) {
    if (joins) return newMember(memberId);
    throw unknownMember(change.group.groupId, request);
  }
  if (instanceId !== null && joins && known.memberId !== memberId) {
    return replaceStaticMember(change, known, request);
  }
  checkInstance(known, request);
  checkEpoch('consumer', known, request, () => hasOnlyItsOwn(known, request));
  return known;
}

function hasOnlyItsOwn({ held }: ConsumerMember, { topicPartitions }: ComingConsumer): boolean {
  return topicPartitions !== null && [...partitionSet(topicPartitions)].every((key) => held.has(key));
}

/**
 * A process that comes back under its instance id has the place of the one before, once that has said that it
 * goes.
 */
function replaceStaticMember(
  change: GroupChange,
  known: ConsumerMember,
  coming: ComingConsumer,
): ConsumerMember {
  const { memberId, isClassic: comesAsClassic = false } = coming;
  // A process of the classic protocol never says that it goes for a while.
  if (known.epoch !== awayEpoch && !isClassic(known) && !comesAsClassic) {
    throw unreleasedInstance(known, coming);
  }
  const target = change.group.target(known.memberId);
  forgetMember(change, known.memberId);
  const member: ConsumerMember = { ...known, memberId, epoch: 0, previousEpoch: 0 };
  change.write({ type: 'member', memberId, metadata: member.metadata });
  change.write({ type: 'target', memberId, partitions: target });
  change.write({ type: 'assignment', memberId, assignment: member });
  return member;
}

/** Ends all that the log says of a member. */
export function forgetMember(change: GroupChange, memberId: string): void {
  change.write({ type: 'assignment', memberId, assignment: null });
  change.write({ type: 'target', memberId, partitions: null });
  change.write({ type: 'member', memberId, metadata: null });
}
