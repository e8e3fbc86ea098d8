/**
 * Groups whose state is what their records tell: all but the classic ones. A change is the next state and the
 * records that lead there. Until the records are in the log, the group that everybody sees is the one before:
 * a step that is refused halfway leaves nothing behind.
 */
import type { CoordinatorLog, CoordinatorRecord } from './coordinatorLog.ts';
import type { RebalanceReason } from './groupEvents.ts';
import type { ShardState } from './shardState.ts';

export interface RecordedGroup<Group, Fact> {
  readonly groupId: string;
  copy(): Group;
  apply(fact: Fact): void;
  encode(fact: Fact): CoordinatorRecord;
  /** A fact that holds already: written, it changes nothing. */
  readonly known: Fact;
}

export class RecordedChange<Group extends RecordedGroup<Group, Fact>, Fact> {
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

  write(fact: Fact): void {
    if (!this.#isCopy) this.#group = this.#group.copy();
    this.#isCopy = true;
    this.#group.apply(fact);
    this.records.push(this.#group.encode(fact));
  }
}

/**
 * Writes the records of a change.
 * @param keep puts the next state in place: called as soon as the records are in the log, so that the next
 * request goes on from there
 * @param done called when they are committed, or with the log's error
 */
export function writeChange<Group extends RecordedGroup<Group, Fact>, Fact>(
  log: CoordinatorLog,
  { group, records }: RecordedChange<Group, Fact>,
  keep: () => void,
  done: (error: number) => void,
): void {
  if (records.length === 0 && !log.isInDoubt) {
    // The present state counts once it is committed, too.
    log.whenSettled(done);
    return;
  }
  if (records.length === 0) records.push(group.encode(group.known));
  log.write(records, keep, done);
}

/**
 * Applies one record of the log to the group that it is about.
 * @param decoded undefined: the record is about something else
 * @param isTombstone what the record's key says holds no longer
 */
export function replayRecorded<
  Group extends RecordedGroup<Group, Fact>,
  Fact extends { readonly type: string },
>(
  shard: ShardState,
  groups: Map<string, Group>,
  decoded: { readonly groupId: string; readonly record: Fact } | undefined,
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
