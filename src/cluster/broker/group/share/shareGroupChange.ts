/** A pending change to a share group, and the function that writes it and applies it to the shard. */

import { emitGroupEvents } from '../changeEvents.ts';
import { ModernGroupChange, writeChange } from '../modernGroup.ts';
import type { ShardState } from '../shardState.ts';
import type { ShareGroupRecord } from './records.ts';
import type { ShareGroup, ShareMember } from './shareGroup.ts';
import { simpleAssignorName as assignorName } from './simpleAssignor.ts';

export class ShareGroupChange extends ModernGroupChange<ShareGroup, ShareGroupRecord> {}

/** Writes the change's records. Calls `done` when they are committed or the write fails. */
export function commitShareGroupChange(
  shard: ShardState,
  change: ShareGroupChange,
  done: (error: number) => void,
): void {
  const { group: after, before, reason } = change;
  const apply = (): void => {
    shard.shareGroups.set(after.groupId, after);
    const subscriptionKey = ({ metadata }: ShareMember): string => String(metadata.subscribedTopicNames);
    emitGroupEvents(shard, { before, after, reason, assignorName, subscriptionKey });
  };
  writeChange(shard.log, change, apply, done);
}
