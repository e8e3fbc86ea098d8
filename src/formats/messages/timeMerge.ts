/**
 * Merges the messages of several partitions into one stream while they are being read. It compares the next
 * message of each partition and takes the oldest one. The offset order within a partition is preserved, even
 * if its timestamps are out of order.
 */
import { toPartitionKey } from '../../base/kafka/topicPartition.ts';
import type { StoredRecord } from './message.ts';

type MergedPartition = Pick<StoredRecord, 'topic' | 'partition'>;

export type MergeItem = Pick<StoredRecord, 'topic' | 'partition' | 'timestamp' | 'size'>;

interface PartitionQueue<Item> {
  /** The pending records start at index `next`. */
  records: readonly Item[];
  next: number;
  /** The size of the pending records. */
  bytes: number;
  isFinished: boolean;
}

/** The approximate memory use of a message in addition to its data. */
const recordOverheadBytes = 300;

export class TimeMerge<Item extends MergeItem = StoredRecord> {
  /** The queues by topic and partition. */
  readonly #queues = new Map<string, Map<number, PartitionQueue<Item>>>();
  /**
   * The non-empty queues, sorted by the timestamp of their next message. The queue with the oldest message is
   * last.
   */
  readonly #ready: PartitionQueue<Item>[] = [];
  /** The number of unfinished partitions whose queue is empty. */
  #emptyCount: number;

  constructor(partitions: readonly MergedPartition[]) {
    for (const { topic, partition } of partitions) {
      const queues = this.#queues.get(topic) ?? new Map<number, PartitionQueue<Item>>();
      this.#queues.set(topic, queues.set(partition, { records: [], next: 0, bytes: 0, isFinished: false }));
    }
    this.#emptyCount = partitions.length;
  }

  /** The records must be in offset order within each partition. */
  add(records: readonly Item[]): void {
    const byQueue = Map.groupBy(records, (record) => this.#findOpenQueue(record));
    for (const [queue, added] of byQueue) {
      if (queue === undefined) continue;
      const remaining = queue.records.slice(queue.next);
      queue.records = remaining.length === 0 ? added : remaining.concat(added);
      queue.next = 0;
      for (const { size } of added) queue.bytes += size + recordOverheadBytes;
      if (remaining.length > 0) continue;
      this.#emptyCount -= 1;
      this.#insert(queue);
    }
  }

  /** Marks a partition as finished. */
  end(partition: MergedPartition): void {
    const queue = this.#findOpenQueue(partition);
    if (queue === undefined) return;
    queue.isFinished = true;
    if (queue.next === queue.records.length) this.#emptyCount -= 1;
  }

  /**
   * Returns the size of the partition's buffered records while the merge waits for other partitions. Returns
   * 0 if `take` can make progress.
   */
  blockedBytes(partition: MergedPartition): number {
    return this.#emptyCount === 0 ? 0 : (this.#findOpenQueue(partition)?.bytes ?? 0);
  }

  /**
   * Removes and returns records, oldest first. It stops when the queue of an unfinished partition is empty,
   * because the next record of that partition could be the oldest one.
   */
  take(): readonly Item[] {
    const taken: Item[] = [];
    while (this.#emptyCount === 0) {
      const queue = this.#ready.pop();
      if (queue === undefined) break;
      const record = queue.records[queue.next] as Item;
      taken.push(record);
      queue.next += 1;
      queue.bytes -= record.size + recordOverheadBytes;
      if (queue.next < queue.records.length) this.#insert(queue);
      else if (!queue.isFinished) this.#emptyCount += 1;
    }
    return taken;
  }

  #findOpenQueue({ topic, partition }: MergedPartition): PartitionQueue<Item> | undefined {
    const queue = this.#queues.get(topic)?.get(partition);
    return queue?.isFinished ? undefined : queue;
  }

  #insert(queue: PartitionQueue<Item>): void {
    const next = queue.records[queue.next] as Item;
    let index = this.#ready.length;
    while (index > 0 && isOlder(this.#ready[index - 1] as PartitionQueue<Item>, next)) index -= 1;
    this.#ready.splice(index, 0, queue);
  }
}

/** Sorts messages as a `TimeMerge` does. */
export function mergeByTime(records: readonly StoredRecord[]): readonly StoredRecord[] {
  const byPartition = new Map(records.map((record) => [toPartitionKey(record), record]));
  const merge = new TimeMerge([...byPartition.values()]);
  merge.add(records.toSorted((a, b) => a.offset - b.offset));
  for (const partition of byPartition.values()) merge.end(partition);
  return merge.take();
}

/** Ties go to the first topic by name and then to the lower partition, so that the order is deterministic. */
function isOlder(queue: PartitionQueue<MergeItem>, { timestamp, topic, partition }: MergeItem): boolean {
  const next = queue.records[queue.next] as MergeItem;
  if (next.timestamp !== timestamp) return next.timestamp < timestamp;
  return next.topic === topic ? next.partition < partition : next.topic < topic;
}
