/**
 * Stores the committed offsets of the groups in one coordinator shard. An offset changes only after its
 * record is committed to the log. The store also tracks the offset commits that are still being written, so
 * that their group or offset is not deleted in the meantime.
 */

export interface CommittedOffset {
  readonly offset: number;
  /** -1 if the client did not send it. */
  readonly leaderEpoch: number;
  readonly metadata: string;
  readonly commitTimestamp: number;
  /** In epoch milliseconds. -1 unless the commit specified a retention time (versions 2 to 4). */
  readonly expireTimestamp: number;
  /** The topic ID at the time of the commit, or the zero UUID if the record has none. */
  readonly topicId: string;
}

/** Values by topic name and partition. */
type ByPartition<T> = Map<string, Map<number, T>>;

export class OffsetStore {
  readonly #committed = new Map<string, ByPartition<CommittedOffset>>();
  /** The number of pending commits per partition. */
  readonly #pending = new Map<string, ByPartition<number>>();
  /** Increases with each change of a committed offset. */
  #revision = 0;
  readonly #revisions = new Map<string, number>();

  /** Returns a number that changes with the group's committed offsets, or 0 if it has none. */
  getRevision(groupId: string): number {
    return this.#revisions.get(groupId) ?? 0;
  }

  get(groupId: string, topic: string, partition: number): CommittedOffset | undefined {
    return this.#committed.get(groupId)?.get(topic)?.get(partition);
  }

  /** Returns a group's committed offsets by topic and partition. */
  getGroupOffsets(groupId: string): ReadonlyMap<string, ReadonlyMap<number, CommittedOffset>> {
    return this.#committed.get(groupId) ?? new Map();
  }

  set(groupId: string, topic: string, partition: number, offset: CommittedOffset): void {
    setIn(this.#committed, groupId, topic, partition, offset);
    this.#revisions.set(groupId, ++this.#revision);
  }

  delete(groupId: string, topic: string, partition: number): void {
    deleteIn(this.#committed, groupId, topic, partition);
    if (this.#committed.has(groupId)) this.#revisions.set(groupId, ++this.#revision);
    else this.#revisions.delete(groupId);
  }

  /** Registers a commit that is being appended to the log. */
  addPending(groupId: string, topic: string, partition: number): void {
    setIn(this.#pending, groupId, topic, partition, this.#pendingCount(groupId, topic, partition) + 1);
  }

  /** Unregisters a commit that succeeded or failed. */
  removePending(groupId: string, topic: string, partition: number): void {
    const count = this.#pendingCount(groupId, topic, partition) - 1;
    if (count > 0) setIn(this.#pending, groupId, topic, partition, count);
    else deleteIn(this.#pending, groupId, topic, partition);
  }

  isPending(groupId: string, topic: string, partition: number): boolean {
    return this.#pendingCount(groupId, topic, partition) > 0;
  }

  /** Yields every partition that has a committed or pending offset. */
  *partitions(groupId: string): Generator<{ readonly topic: string; readonly partition: number }> {
    for (const [topic, partitions] of this.#committed.get(groupId) ?? []) {
      for (const partition of partitions.keys()) yield { topic, partition };
    }
    for (const [topic, partitions] of this.#pending.get(groupId) ?? []) {
      for (const partition of partitions.keys()) {
        if (this.get(groupId, topic, partition) === undefined) yield { topic, partition };
      }
    }
  }

  /** Returns the IDs of the groups that have committed offsets. */
  groupIds(): IterableIterator<string> {
    return this.#committed.keys();
  }

  #pendingCount(groupId: string, topic: string, partition: number): number {
    return this.#pending.get(groupId)?.get(topic)?.get(partition) ?? 0;
  }
}

function setIn<T>(
  map: Map<string, ByPartition<T>>,
  groupId: string,
  topic: string,
  partition: number,
  value: T,
): void {
  let topics = map.get(groupId);
  if (topics === undefined) {
    topics = new Map();
    map.set(groupId, topics);
  }
  const partitions = topics.get(topic);
  if (partitions === undefined) topics.set(topic, new Map([[partition, value]]));
  else partitions.set(partition, value);
}

function deleteIn<T>(
  map: Map<string, ByPartition<T>>,
  groupId: string,
  topic: string,
  partition: number,
): void {
  const topics = map.get(groupId);
  const partitions = topics?.get(topic);
  partitions?.delete(partition);
  if (partitions?.size === 0) topics?.delete(topic);
  if (topics?.size === 0) map.delete(groupId);
}
