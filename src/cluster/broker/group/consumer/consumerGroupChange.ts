/** A pending change to a consumer group, and the function that writes it and applies it to the shard. */

import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { emitGroupEvents } from '../changeEvents.ts';
import type { ClassicGroup } from '../classicGroup.ts';
import { joinGroupError, syncGroupError } from '../errorResponses.ts';
import { ModernGroupChange, writeChange } from '../modernGroup.ts';
import type { ShardState } from '../shardState.ts';
import type { ConsumerGroup } from './consumerGroup.ts';
import type { ConsumerGroupRecord } from './records.ts';
import { preferredAssignorName } from './targetAssignment.ts';

export class ConsumerGroupChange extends ModernGroupChange<ConsumerGroup, ConsumerGroupRecord> {}

/** Writes the change's records. Calls `done` when they are committed or the write fails. */
export function commitConsumerGroupChange(
  shard: ShardState,
  change: ConsumerGroupChange,
  done: (error: number) => void,
): void {
  const { group, before } = change;
  const apply = (): void => {
    const classic = shard.groups.get(group.groupId);
    if (classic !== undefined) removeClassicGroup(shard, classic);
    shard.consumerGroups.set(group.groupId, group);
    emitGroupEvents(shard, {
      before,
      after: group,
      reason: change.reason,
      assignorName: preferredAssignorName(shard.configs, group),
      subscriptionKey: ({ metadata }) => String(metadata.subscribedTopicNames),
    });
  };
  writeChange(shard.log, change, apply, done);
}

/**
 * Removes a classic group that a consumer group replaces. Members with a pending JoinGroup or SyncGroup must
 * rejoin.
 */
function removeClassicGroup(shard: ShardState, { groupId, members }: ClassicGroup): void {
  shard.timers.cancelGroup(groupId);
  shard.groups.delete(groupId);
  for (const member of members.values()) {
    member.completeJoin(joinGroupError(errorCodes.REBALANCE_IN_PROGRESS, member.id));
    member.completeSync(syncGroupError(errorCodes.REBALANCE_IN_PROGRESS));
  }
}
