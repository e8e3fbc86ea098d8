/** One step of a streams group, and what it means for the shard that the group has taken it. */
import { ModernGroupChange, writeChange } from '../modernGroup.ts';
import type { ShardState } from '../shardState.ts';
import { emitGroupEvents } from '../stepEvents.ts';
import type { StreamsGroup } from './group.ts';
import type { StreamsGroupRecord } from './records.ts';
import { stickyAssignorName } from './stickyAssignor.ts';

export class StreamsGroupChange extends ModernGroupChange<StreamsGroup, StreamsGroupRecord> {}

/** Writes the records; `done` is called when they are committed, or with the log's error. */
export function commitStreamsGroupChange(
  shard: ShardState,
  change: StreamsGroupChange,
  done: (error: number) => void,
): void {
  const { group, before } = change;
  const apply = (): void => {
    // A classic group of that name has no members: its end stands before the first record.
    shard.groups.delete(group.groupId);
    shard.streamsGroups.set(group.groupId, group);
    if (group.members.size === 0) group.transient.shutdownRequestedBy = undefined;
    emitGroupEvents(shard, {
      before,
      after: group,
      reason: change.reason,
      assignorName: stickyAssignorName,
      subscriptionKey: ({ metadata }) => String(metadata.topologyEpoch),
    });
  };
  writeChange(shard.log, change, apply, done);
}

/** Ends all that the log says of a member. */
export function writeMemberTombstones(change: StreamsGroupChange, memberId: string): void {
  change.write({ type: 'assignment', memberId, assignment: null });
  change.write({ type: 'target', memberId, tasks: null });
  change.write({ type: 'member', memberId, metadata: null });
}
