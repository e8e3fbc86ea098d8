/** A pending change to a streams group, and the function that writes it and applies it to the shard. */

import { emitGroupEvents } from '../changeEvents.ts';
import { ModernGroupChange, writeChange } from '../modernGroup.ts';
import type { ShardState } from '../shardState.ts';
import type { StreamsGroupRecord } from './records.ts';
import { stickyAssignorName } from './stickyAssignor.ts';
import type { StreamsGroup } from './streamsGroup.ts';

export class StreamsGroupChange extends ModernGroupChange<StreamsGroup, StreamsGroupRecord> {}

/** Writes the change's records. Calls `done` when they are committed or the write fails. */
export function commitStreamsGroupChange(
  shard: ShardState,
  change: StreamsGroupChange,
  done: (error: number) => void,
): void {
  const { group, before } = change;
  const apply = (): void => {
    // If a classic group has the same ID, it is empty and this group replaces it. The change already starts
    // with the tombstone of that classic group.
    shard.groups.delete(group.groupId);
    shard.streamsGroups.set(group.groupId, group);
    if (group.members.size === 0) group.inMemoryState.shutdownRequestedBy = undefined;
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

export function writeMemberTombstones(change: StreamsGroupChange, memberId: string): void {
  change.write({ type: 'assignment', memberId, assignment: null });
  change.write({ type: 'target', memberId, tasks: null });
  change.write({ type: 'member', memberId, metadata: null });
}
