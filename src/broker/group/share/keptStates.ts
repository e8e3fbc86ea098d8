/**
 * Where a share group has a state of how far it is: each partition has one at a coordinator of its own
 * (`broker/share/state/`), and the group's coordinator knows which there are.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import { gather } from '../../gather.ts';
import type { SharePartitionId } from '../../share/state/records.ts';
import { isWritten } from '../coordinatorLog.ts';
import type { ShardState } from '../shardState.ts';
import type { ShareGroup } from './group.ts';
import { commitShareGroupChange, ShareGroupChange } from './groupChange.ts';
import type { KeptStates } from './records.ts';

interface PartitionStart extends SharePartitionId {
  /** -1 leaves it to the partition's leader. */
  readonly startOffset: number;
}

/** NONE, or why not, for each partition. */
export type ShareStateResults = readonly { readonly id: SharePartitionId; readonly errorCode: number }[];

/**
 * Begins wherever members read and the group has no state yet.
 * @param done is called once, also when some partitions could not be begun
 * @returns false when there is nothing to do, and `done` is not called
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
 * The group reads from some offsets on. `done` is called once that is written down, for what could be begun.
 */
export function initializeShareStates(
  shard: ShardState,
  group: ShareGroup,
  starts: readonly PartitionStart[],
  done: (results: ShareStateResults, error: number) => void,
): void {
  const { groupId, epoch: stateEpoch } = group;
  gather<PartitionStart, ShareStateResults[number]>(
    starts,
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
 * The group forgets how far it was in topics, which are marked until all of it is gone: a coordinator that
 * dies meanwhile leaves none behind.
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
  const mark = ({ initialized, deleting }: KeptStates): KeptStates => ({
    initialized: omitTopics(initialized, topicIds),
    deleting: new Map([
      ...deleting,
      ...Array.from(topicIds, (id) => [id, shard.topics.topicName(id) ?? ''] as const),
    ]),
  });
  updateStates(shard, groupId, group, mark, (error) => {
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
        const unmark = (current: KeptStates): KeptStates => ({
          ...current,
          deleting: omitTopics(current.deleting, removedIds),
        });
        updateStates(shard, groupId, group, unmark, (unmarkError) => done(results, unmarkError));
      },
    );
  });
}

/** A topic is deleted, and with it how far groups were in it. */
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

/** The group may have changed while others were asked. */
function updateStates(
  shard: ShardState,
  groupId: string,
  group: ShareGroup,
  next: (states: KeptStates) => KeptStates,
  done: (error: number) => void,
): void {
  const groupChange = new ShareGroupChange(shard.shareGroups.get(groupId) ?? group);
  groupChange.write({ type: 'states', states: next(groupChange.group.states) });
  commitShareGroupChange(shard, groupChange, done);
}

/** A topic that the group knows has new partitions: nothing of them is to be missed (KIP-932). */
function findUninitialized(
  { topics }: ShardState,
  { groupId, states, topics: names }: ShareGroup,
): readonly PartitionStart[] {
  return [...names].flatMap((name) => {
    const topicId = topics.topicId(name);
    if (topicId === undefined) return [];
    const topicState = states.initialized.get(topicId);
    const initializedIds = new Set(topicState?.partitions);
    const startOffset = topicState === undefined ? -1 : 0;
    return Array.from({ length: topics.partitionCount(name) }, (_, partition) => partition)
      .filter((partition) => !initializedIds.has(partition))
      .map((partition) => ({ groupId, topicId, partition, startOffset }));
  });
}

function addInitialized(
  { topics }: ShardState,
  { initialized, deleting }: KeptStates,
  initializedIds: readonly SharePartitionId[],
): KeptStates {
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
