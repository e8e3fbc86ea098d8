/**
 * A classic group whose first member comes with the new protocol: the group goes over with all its members,
 * who keep their partitions and go on in the classic protocol. So an application changes process by process.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import { Refusal } from '../../controller/refusal.ts';
import type { ClassicGroup } from '../group.ts';
import type { Member } from '../member.ts';
import { groupTombstone } from '../records.ts';
import type { ShardState } from '../shardState.ts';
import { readAssignment, readSubscription } from './clientProtocol.ts';
import { ConsumerGroup } from './group.ts';
import { GroupChange } from './groupChange.ts';
import { type MemberMetadata, nothingAssigned } from './member.ts';

/** @throws Refusal with GROUP_ID_NOT_FOUND when its members are no consumers, or too many */
export function upgrade(shard: ShardState, classic: ClassicGroup): GroupChange {
  const { groupId, generation, members } = classic;
  refuseWhen(!classic.usesConsumerProtocol, groupId, 'the group does not use the consumer embedded protocol');
  const isTooLarge = members.size >= shard.configs.consumerMaxSize;
  refuseWhen(isTooLarge, groupId, 'the group size exceeds the consumer group maximum size');
  const change = new GroupChange(new ConsumerGroup(groupId), [groupTombstone(groupId)]);
  for (const member of members.values()) {
    const { id: memberId } = member;
    const metadata = classicMetadata(member);
    const partitions = readAssignment(member.assignment, shard.topics);
    if (metadata === undefined || partitions === undefined) {
      throw refusal(groupId, 'the embedded consumer protocol is malformed');
    }
    change.write({ type: 'member', memberId, metadata });
    change.write({ type: 'target', memberId, partitions });
    const held = new Map([...partitions].map((partition) => [partition, generation]));
    const assignment = { ...nothingAssigned, epoch: generation, previousEpoch: generation, held };
    change.write({ type: 'assignment', memberId, assignment });
  }
  change.write({ type: 'group', epoch: generation });
  change.write({ type: 'targets', epoch: generation, at: shard.timers.now });
  return new GroupChange(change.group, change.records);
}

/** What a member of the classic protocol says of itself; undefined when it is no consumer. */
export function classicMetadata({
  identity,
  terms,
}: Pick<Member, 'terms'> & {
  readonly identity: Omit<Member['identity'], 'memberId' | 'protocolType'>;
}): MemberMetadata | undefined {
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

function refuseWhen(isWrong: boolean, groupId: string, why: string): void {
  if (isWrong) throw refusal(groupId, why);
}

function refusal(groupId: string, why: string): Refusal {
  const message = `Cannot upgrade classic group ${groupId} to consumer group because ${why}.`;
  return new Refusal(errorCodes.GROUP_ID_NOT_FOUND, message);
}
