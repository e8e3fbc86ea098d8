/**
 * Groups whose state is what their records tell: all but the classic ones. A change is the next state and the
 * records that lead there. Until the records are in the log, the group that everybody sees is the one before:
 * a step that is refused halfway leaves nothing behind.
 */
import type { CoordinatorLog, CoordinatorRecord } from './coordinatorLog.ts';
import type { RebalanceReason } from './groupEvents.ts';
import type { ShardState } from './shardState.ts';

export interface ModernGroupState<Group, GroupRecord> {
  readonly groupId: string;
  copy(): Group;
  apply(record: GroupRecord): void;
  encode(record: GroupRecord): CoordinatorRecord;
  /** A fact that holds already: written, it changes nothing. */
  readonly epochRecord: GroupRecord;
}

export class ModernGroupChange<Group extends ModernGroupState<Group, GroupRecord>, GroupRecord> {
  readonly records: CoordinatorRecord[];
  readonly before: Group;
  #group: Group;
  #isCopy = false;
  /** Why another assignment is due, where the change itself does not show it. */
  reason: RebalanceReason | undefined;

  /** @param before records that make room for the group: the end of an empty one of another kind */
  constructor(group: Group, initialRecords: readonly CoordinatorRecord[] = []) {
    this.#group = group;
    this.before = group;
    this.records = [...initialRecords];
  }

  /** As it is with the records written so far. */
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
 * @param apply puts the next state in place: called as soon as the records are in the log, so that the next
 * request goes on from there
 * @param done called when they are committed, or with the log's error
 */
export function writeChange<Group extends ModernGroupState<Group, GroupRecord>, GroupRecord>(
  log: CoordinatorLog,
  { group, records }: ModernGroupChange<Group, GroupRecord>,
  apply: () => void,
  done: (error: number) => void,
): void {
  if (records.length === 0 && !log.hasUnconfirmedWrites) {
    // The present state counts once it is committed, too.
    log.whenSettled(done);
    return;
  }
  if (records.length === 0) records.push(group.encode(group.epochRecord));
  log.write(records, apply, done);
}

/**
 * Applies one record of the log to the group that it is about.
 * @param decoded undefined: the record is about something else
 * @param isTombstone what the record's key says holds no longer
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
    // An end without a beginning: compaction has left it.
    if (isTombstone) return;
    group = create(groupId);
    // Offsets that were read before have made a group without members.
    shard.groups.delete(groupId);
    groups.set(groupId, group);
  }
  group.apply(record);
}
