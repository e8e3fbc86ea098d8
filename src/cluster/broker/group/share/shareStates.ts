/**
 * Initializes and deletes share state, which is the start offset and delivery progress of a share group in a
 * partition. The share coordinator (`broker/share/state/`) stores that state. The group coordinator only
 * tracks which partitions have it.
 */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { gather } from '../../gather.ts';
import type { SharePartitionId } from '../../share/state/records.ts';
import { isWritten } from '../coordinatorLog.ts';
import type { ShardState } from '../shardState.ts';
import type { ShareStateMetadata } from './records.ts';
import type { ShareGroup } from './shareGroup.ts';
import { commitShareGroupChange, ShareGroupChange } from './shareGroupChange.ts';

interface PartitionStart extends SharePartitionId {
  /** -1 lets the partition leader choose the start offset. */
  readonly startOffset: number;
}

/** The error code for each partition. */
export type ShareStateResults = readonly { readonly id: SharePartitionId; readonly errorCode: number }[];

/**
 * Initializes the state of the subscribed partitions that have none.
 * @param done called once, even if some partitions fail
 * @returns false if there is nothing to initialize, in which case `done` is not called
 */
export function initializeMissingShareStates(shard: ShardState, groupId: string, done: () => void): boolean {
  const waiting = shard.shareInitWaiters.get(groupId);
  if (waiting !== undefined) {
    waiting.push(done);
    return true;
  }
  const group = shard.shareGroups.get(groupId);
  const missing = group === undefined ? [] : findUninitialized(shard, group);
  if (group === undefined || missing.length === 0) return false;
  const waiters = [done];
  shard.shareInitWaiters.set(groupId, waiters);
  initializeShareStates(shard, group, missing, () => {
    shard.shareInitWaiters.delete(groupId);
    for (const waiter of waiters) waiter();
  });
  return true;
}

/**
 * Sets the start offsets of partitions in the share coordinator. Then marks the partitions that succeeded as
 * initialized in the group, and calls `done`.
 */
export function initializeShareStates(
  shard: ShardState,
  group: ShareGroup,
  partitionStarts: readonly PartitionStart[],
  done: (results: ShareStateResults, error: number) => void,
): void {
  const { groupId, epoch: stateEpoch } = group;
  gather<PartitionStart, ShareStateResults[number]>(
    partitionStarts,
    ({ startOffset, ...id }, onResult) =>
      shard.shareStates.initialize(id, { stateEpoch, startOffset }, ({ errorCode }) =>
        onResult({ id, errorCode }),
      ),
    (results) => {
      const initializedIds = results
        .filter(({ errorCode }) => errorCode === errorCodes.NONE)
        .map(({ id }) => id);
      updateStates(
        shard,
        groupId,
        group,
        (states) => addInitialized(shard, states, initializedIds),
        (error) => done(results, error),
      );
    },
  );
}

/**
 * Deletes a group's share state for the given topics. The topics stay in the group's `deleting` list until
 * all their state is deleted, so a coordinator failure leaves no orphaned state.
 */
export function deleteShareStates(
  shard: ShardState,
  group: ShareGroup,
  topicIds: ReadonlySet<string>,
  done: (results: ShareStateResults, error: number) => void,
): void {
  const { groupId, states } = group;
  const ids = [...topicIds].flatMap((topicId) => {
    const count = shard.topics.partitionCount(shard.topics.topicName(topicId) ?? '');
    const all = Array.from({ length: count }, (_, index) => index);
    const partitions = states.initialized.get(topicId)?.partitions ?? all;
    return partitions.map((partition) => ({ groupId, topicId, partition }));
  });
  const markAsDeleting = ({ initialized, deleting }: ShareStateMetadata): ShareStateMetadata => ({
    initialized: omitTopics(initialized, topicIds),
    deleting: new Map([
      ...deleting,
      ...Array.from(topicIds, (id) => [id, shard.topics.topicName(id) ?? ''] as const),
    ]),
  });
  updateStates(shard, groupId, group, markAsDeleting, (error) => {
    if (!isWritten(error)) {
      done([], error);
      return;
    }
    gather<SharePartitionId, ShareStateResults[number]>(
      ids,
      (id, onResult) => shard.shareStates.delete(id, ({ errorCode }) => onResult({ id, errorCode })),
      (results) => {
        const failedTopicIds = new Set(
          results.filter(({ errorCode }) => errorCode !== 0).map(({ id }) => id.topicId),
        );
        const removedIds = new Set([...topicIds].filter((id) => !failedTopicIds.has(id)));
        const clearDeleting = (current: ShareStateMetadata): ShareStateMetadata => ({
          ...current,
          deleting: omitTopics(current.deleting, removedIds),
        });
        updateStates(shard, groupId, group, clearDeleting, (clearError) => done(results, clearError));
      },
    );
  });
}

/** Removes a deleted topic from the state metadata of all share groups. */
export function removeTopicFromShareGroups(shard: ShardState, topicId: string): void {
  const removedIds = new Set([topicId]);
  for (const group of [...shard.shareGroups.values()]) {
    const { initialized, deleting } = group.states;
    if (!initialized.has(topicId) && !deleting.has(topicId)) continue;
    const states = {
      initialized: omitTopics(initialized, removedIds),
      deleting: omitTopics(deleting, removedIds),
    };
    updateStates(
      shard,
      group.groupId,
      group,
      () => states,
      () => {},
    );
  }
}

/**
 * Updates the group's state metadata. The group is looked up again, because it may have changed during the
 * requests to the share coordinator.
 */
function updateStates(
  shard: ShardState,
  groupId: string,
  group: ShareGroup,
  next: (states: ShareStateMetadata) => ShareStateMetadata,
  done: (error: number) => void,
): void {
  const groupChange = new ShareGroupChange(shard.shareGroups.get(groupId) ?? group);
  groupChange.write({ type: 'states', states: next(groupChange.group.states) });
  commitShareGroupChange(shard, groupChange, done);
}

/**
 * Returns the subscribed partitions that have no share state. A partition that was added to an already
 * initialized topic starts at offset 0, so that the group misses none of its records (KIP-932).
 */
function findUninitialized(
  { topics }: ShardState,
  { groupId, states, topics: names }: ShareGroup,
): readonly PartitionStart[] {
  return [...names].flatMap((name) => {
    const topicId = topics.topicId(name);
    if (topicId === undefined) return [];
    const topicState = states.initialized.get(topicId);
    const initializedPartitions = new Set(topicState?.partitions);
    const startOffset = topicState === undefined ? -1 : 0;
    return Array.from({ length: topics.partitionCount(name) }, (_, partition) => partition)
      .filter((partition) => !initializedPartitions.has(partition))
      .map((partition) => ({ groupId, topicId, partition, startOffset }));
  });
}

function addInitialized(
  { topics }: ShardState,
  { initialized, deleting }: ShareStateMetadata,
  initializedIds: readonly SharePartitionId[],
): ShareStateMetadata {
  const next = new Map(initialized);
  for (const { topicId, partition } of initializedIds) {
    const partitions = new Set([...(next.get(topicId)?.partitions ?? []), partition]);
    const name = topics.topicName(topicId) ?? '';
    next.set(topicId, { name, partitions: [...partitions].sort((a, b) => a - b) });
  }
  return { initialized: next, deleting: omitTopics(deleting, new Set(next.keys())) };
}

function omitTopics<Value>(
  byTopicId: ReadonlyMap<string, Value>,
  removedIds: ReadonlySet<string>,
): ReadonlyMap<string, Value> {
  return new Map([...byTopicId].filter(([topicId]) => !removedIds.has(topicId)));
}
