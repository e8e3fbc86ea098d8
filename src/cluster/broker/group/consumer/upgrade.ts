/**
 * Converts a classic group to a consumer group when the first member joins with the consumer protocol.
 * Existing members keep their partitions and continue to use the classic protocol, which allows a rolling
 * upgrade.
 */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { ApiError } from '../../controller/apiError.ts';
import type { ClassicGroup } from '../classicGroup.ts';
import type { ClassicMember } from '../classicMember.ts';
import { groupTombstone } from '../records.ts';
import type { ShardState } from '../shardState.ts';
import { ConsumerGroup } from './consumerGroup.ts';
import { ConsumerGroupChange } from './consumerGroupChange.ts';
import { readAssignment, readSubscription } from './consumerProtocol.ts';
import { type ConsumerMemberMetadata, emptyAssignment } from './member.ts';

/** @throws GROUP_ID_NOT_FOUND if the members are not consumers or the group is too large */
export function upgradeClassicGroup(shard: ShardState, classic: ClassicGroup): ConsumerGroupChange {
  const { groupId, generation, members } = classic;
  rejectUpgradeIf(
    !classic.usesConsumerProtocol,
    groupId,
    'the group does not use the consumer embedded protocol',
  );
  const isTooLarge = members.size >= shard.configs.consumerMaxSize;
  rejectUpgradeIf(isTooLarge, groupId, 'the group size exceeds the consumer group maximum size');
  const change = new ConsumerGroupChange(new ConsumerGroup(groupId), [groupTombstone(groupId)]);
  for (const member of members.values()) {
    const { id: memberId } = member;
    const metadata = toConsumerMemberMetadata(member);
    const partitions = readAssignment(member.assignment, shard.topics);
    if (metadata === undefined || partitions === undefined) {
      throw upgradeError(groupId, 'the embedded consumer protocol is malformed');
    }
    change.write({ type: 'member', memberId, metadata });
    change.write({ type: 'target', memberId, partitions });
    const assigned = new Map([...partitions].map((partition) => [partition, generation]));
    const assignment = { ...emptyAssignment, epoch: generation, previousEpoch: generation, assigned };
    change.write({ type: 'assignment', memberId, assignment });
  }
  change.write({ type: 'group', epoch: generation });
  change.write({ type: 'targets', epoch: generation, at: shard.timers.now });
  return new ConsumerGroupChange(change.group, change.records);
}

/**
 * Converts a classic member's details to consumer group metadata. Returns undefined if the member is not a
 * consumer.
 */
export function toConsumerMemberMetadata({
  identity,
  terms,
}: Pick<ClassicMember, 'terms'> & {
  readonly identity: Omit<ClassicMember['identity'], 'memberId' | 'protocolType'>;
}): ConsumerMemberMetadata | undefined {
  const subscription = readSubscription(terms.protocols);
  if (subscription === undefined) return undefined;
  return {
    instanceId: identity.groupInstanceId,
    rackId: subscription.rackId,
    clientId: identity.clientId,
    clientHost: identity.clientHost,
    subscribedTopicNames: subscription.topics,
    subscribedTopicRegex: '',
    rebalanceTimeoutMs: terms.rebalanceTimeoutMs,
    serverAssignor: null,
    classicMemberMetadata: {
      sessionTimeoutMs: terms.sessionTimeoutMs,
      supportedProtocols: terms.protocols,
    },
  };
}

function rejectUpgradeIf(condition: boolean, groupId: string, reason: string): void {
  if (condition) throw upgradeError(groupId, reason);
}

function upgradeError(groupId: string, reason: string): ApiError {
  const message = `Cannot upgrade classic group ${groupId} to consumer group because ${reason}.`;
  return new ApiError(errorCodes.GROUP_ID_NOT_FOUND, message);
}
