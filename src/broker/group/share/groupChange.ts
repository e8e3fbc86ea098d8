/** One step of a share group, carried out. */
import { ModernGroupChange, writeChange } from '../recordedGroup.ts';
import type { ShardState } from '../shardState.ts';
import { tellStep } from '../stepEvents.ts';
import type { ShareGroup, ShareMember } from './group.ts';
import type { ShareGroupRecord } from './records.ts';
import { simpleAssignorName as assignorName } from './simpleAssignor.ts';

export class ShareGroupChange extends ModernGroupChange<ShareGroup, ShareGroupRecord> {}

/** Writes the records; `done` is called when they are committed, or with the log's error. */
export function commitShareGroupChange(
  shard: ShardState,
  change: ShareGroupChange,
  done: (error: number) => void,
): void {
  const { group: after, before, reason } = change;
  const apply = (): void => {
    shard.shareGroups.set(after.groupId, after);
    const wishOf = ({ metadata }: ShareMember): string => String(metadata.subscribedTopicNames);
    tellStep(shard, { before, after, reason, assignorName, wishOf });
  };
  writeChange(shard.log, change, apply, done);
}
