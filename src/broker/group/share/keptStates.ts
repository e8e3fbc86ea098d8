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
import { carryOut, ShareGroupChange } from './groupChange.ts';
import type { KeptStates } from './records.ts';

interface Start extends SharePartitionId {
  /** -1 leaves it to the partition's leader. */
  readonly startOffset: number;
}

/** NONE, or why not, for each partition. */
export type Outcomes = readonly { readonly id: SharePartitionId; readonly errorCode: number }[];

/**
 * Begins wherever members read and the group has no state yet.
 * @param done is called once, also when some partitions could not be begun
 * @returns false when there is nothing to do, and `done` is not called
 */
export function initializeStates(shard: ShardState, groupId: string, done: () => void): boolean {
  const waiting = shard.initializing.get(groupId);
  if (waiting !== undefined) {
    waiting.push(done);
    return true;
  }
  const group = shard.shareGroups.get(groupId);
  const missing = group === undefined ? [] : missingStates(shard, group);
  if (group === undefined || missing.length === 0) return false;
  const others = [done];
  shard.initializing.set(groupId, others);
  beginStates(shard, group, missing, () => {
    shard.initializing.delete(groupId);
    for (const each of others) each();
  });
  return true;
}

/**
 * The group reads from some offsets on. `done` is called once that is written down, for what could be begun.
 */
export function beginStates(
  shard: ShardState,
  group: ShareGroup,
  starts: readonly Start[],
  done: (outcomes: Outcomes, error: number) => void,
): void {
  const { groupId, epoch: stateEpoch } = group;
  gather<Start, Outcomes[number]>(
    starts,
    ({ startOffset, ...id }, settled) =>
      shard.shareStates.initialize(id, { stateEpoch, startOffset }, ({ errorCode }) =>
        settled({ id, errorCode }),
      ),
    (outcomes) => {
      const begun = outcomes.filter(({ errorCode }) => errorCode === errorCodes.NONE).map(({ id }) => id);
      change(
        shard,
        groupId,
        group,
        (states) => withStates(shard, states, begun),
        (error) => done(outcomes, error),
      );
    },
  );
}

/**
 * The group forgets how far it was in topics, which are marked until all of it is gone: a coordinator that
 * dies meanwhile leaves none behind.
 */
export function deleteStates(
  shard: ShardState,
  group: ShareGroup,
  topicIds: ReadonlySet<string>,
  done: (outcomes: Outcomes, error: number) => void,
): void {
  const { groupId, states } = group;
  const ids = [...topicIds].flatMap((topicId) => {
    const count = shard.topics.partitionCount(shard.topics.topicName(topicId) ?? '');
    const all = Array.from({ length: count }, (_, index) => index);
    const partitions = states.initialized.get(topicId)?.partitions ?? all;
    return partitions.map((partition) => ({ groupId, topicId, partition }));
  });
  const mark = ({ initialized, deleting }: KeptStates): KeptStates => ({
    initialized: without(initialized, topicIds),
    deleting: new Map([
      ...deleting,
      ...Array.from(topicIds, (id) => [id, shard.topics.topicName(id) ?? ''] as const),
    ]),
  });
  change(shard, groupId, group, mark, (error) => {
    if (!isWritten(error)) {
      done([], error);
      return;
    }
    gather<SharePartitionId, Outcomes[number]>(
      ids,
      (id, settled) => shard.shareStates.delete(id, ({ errorCode }) => settled({ id, errorCode })),
      (outcomes) => {
        const kept = new Set(outcomes.filter(({ errorCode }) => errorCode !== 0).map(({ id }) => id.topicId));
        const gone = new Set([...topicIds].filter((id) => !kept.has(id)));
        const unmark = (now: KeptStates): KeptStates => ({ ...now, deleting: without(now.deleting, gone) });
        change(shard, groupId, group, unmark, (unmarked) => done(outcomes, unmarked));
      },
    );
  });
}

/** A topic is deleted, and with it how far groups were in it. */
export function forgetTopic(shard: ShardState, topicId: string): void {
  const gone = new Set([topicId]);
  for (const group of [...shard.shareGroups.values()]) {
    const { initialized, deleting } = group.states;
    if (!initialized.has(topicId) && !deleting.has(topicId)) continue;
    const states = { initialized: without(initialized, gone), deleting: without(deleting, gone) };
    change(
      shard,
      group.groupId,
      group,
      () => states,
      () => {},
    );
  }
}

/** The group may have changed while others were asked. */
function change(
  shard: ShardState,
  groupId: string,
  group: ShareGroup,
  next: (states: KeptStates) => KeptStates,
  done: (error: number) => void,
): void {
  const step = new ShareGroupChange(shard.shareGroups.get(groupId) ?? group);
  step.write({ type: 'states', states: next(step.group.states) });
  carryOut(shard, step, done);
}

/** A topic that the group knows has new partitions: nothing of them is to be missed (KIP-932). */
function missingStates(
  { topics }: ShardState,
  { groupId, states, topics: names }: ShareGroup,
): readonly Start[] {
  return [...names].flatMap((name) => {
    const topicId = topics.topicId(name);
    if (topicId === undefined) return [];
    const known = states.initialized.get(topicId);
    const begun = new Set(known?.partitions);
    const startOffset = known === undefined ? -1 : 0;
    return Array.from({ length: topics.partitionCount(name) }, (_, partition) => partition)
      .filter((partition) => !begun.has(partition))
      .map((partition) => ({ groupId, topicId, partition, startOffset }));
  });
}

function withStates(
  { topics }: ShardState,
  { initialized, deleting }: KeptStates,
  begun: readonly SharePartitionId[],
): KeptStates {
  const next = new Map(initialized);
  for (const { topicId, partition } of begun) {
    const partitions = new Set([...(next.get(topicId)?.partitions ?? []), partition]);
    const name = topics.topicName(topicId) ?? '';
    next.set(topicId, { name, partitions: [...partitions].sort((one, other) => one - other) });
  }
  return { initialized: next, deleting: without(deleting, new Set(next.keys())) };
}

function without<Value>(
  all: ReadonlyMap<string, Value>,
  gone: ReadonlySet<string>,
): ReadonlyMap<string, Value> {
  return new Map([...all].filter(([topicId]) => !gone.has(topicId)));
}
