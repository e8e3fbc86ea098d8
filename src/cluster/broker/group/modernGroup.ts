/**
 * Common code for consumer, share and streams groups. The state of these groups is derived entirely from
 * their records. A `ModernGroupChange` holds the next state of a group and the records that produce it.
 * Requests see the previous state until the records are in the log, so a change that fails halfway has no
 * effect.
 */
import type { CoordinatorLog, CoordinatorRecord } from './coordinatorLog.ts';
import type { RebalanceReason } from './groupEvents.ts';
import type { ShardState } from './shardState.ts';

export interface ModernGroupState<Group, GroupRecord> {
  readonly groupId: string;
  copy(): Group;
  apply(record: GroupRecord): void;
  encode(record: GroupRecord): CoordinatorRecord;
  /** A record with the current group epoch. Writing it does not change the state. */
  readonly epochRecord: GroupRecord;
}

export class ModernGroupChange<Group extends ModernGroupState<Group, GroupRecord>, GroupRecord> {
  readonly records: CoordinatorRecord[];
  readonly before: Group;
  #group: Group;
  #isCopy = false;
  /** The cause of the rebalance, if it cannot be derived from the change. */
  reason: RebalanceReason | undefined;

  /**
   * @param initialRecords records to write first, such as the tombstones of an empty group that this group
   * replaces
   */
  constructor(group: Group, initialRecords: readonly CoordinatorRecord[] = []) {
    this.#group = group;
    this.before = group;
    this.records = [...initialRecords];
  }

  /** The group with the records of this change applied. */
  get group(): Group {
    return this.#group;
  }

  write(record: GroupRecord): void {
    if (!this.#isCopy) this.#group = this.#group.copy();
    this.#isCopy = true;
    this.#group.apply(record);
    this.records.push(this.#group.encode(record));
  }
}

/**
 * Writes the records of a change.
 * @param apply installs the next state. It is called as soon as the records are in the log, so that the next
 * request sees that state.
 * @param done called when the records are committed or the write fails
 */
export function writeChange<Group extends ModernGroupState<Group, GroupRecord>, GroupRecord>(
  log: CoordinatorLog,
  { group, records }: ModernGroupChange<Group, GroupRecord>,
  apply: () => void,
  done: (error: number) => void,
): void {
  if (records.length === 0 && !log.hasUnconfirmedWrites) {
    // There is nothing to write, but the response must still wait until the current state is committed.
    log.whenSettled(done);
    return;
  }
  if (records.length === 0) records.push(group.encode(group.epochRecord));
  log.write(records, apply, done);
}

/**
 * Applies a record from the log to its group.
 * @param decoded undefined if the record belongs to another group type
 */
export function replayGroupRecord<
  Group extends ModernGroupState<Group, GroupRecord>,
  GroupRecord extends { readonly type: string },
>(
  shard: ShardState,
  groups: Map<string, Group>,
  decoded: { readonly groupId: string; readonly record: GroupRecord } | undefined,
  isTombstone: boolean,
  create: (groupId: string) => Group,
): void {
  if (decoded === undefined) return;
  const { groupId, record } = decoded;
  if (record.type === 'group' && isTombstone) {
    groups.delete(groupId);
    return;
  }
  let group = groups.get(groupId);
  if (group === undefined) {
    // Compaction can leave a tombstone without the records that preceded it.
    if (isTombstone) return;
    group = create(groupId);
    // When offset records were replayed earlier, they may have created a classic group without members under
    // this ID. Remove that group.
    shard.groups.delete(groupId);
    groups.set(groupId, group);
  }
  group.apply(record);
}
