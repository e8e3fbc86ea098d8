/**
 * Merges the messages of several partitions into one stream while they are being read. It compares the next
 * message of each partition and takes the oldest one. The offset order within a partition is preserved, even
 * if its timestamps are out of order.
 */
import type { StoredRecord } from './message.ts';

interface PartitionQueue {
  /** The pending records start at index `next`. */
  records: readonly StoredRecord[];
  next: number;
  /** The size of the pending records. */
  bytes: number;
}

/** The approximate memory use of a message in addition to its data. */
const recordOverheadBytes = 300;

export class TimeMerge {
  readonly #queues: Map<number, PartitionQueue>;
  /**
   * The non-empty queues, sorted by the timestamp of their next message. The queue with the oldest message is
   * last.
   */
  readonly #ready: PartitionQueue[] = [];
  /** The number of unfinished partitions whose queue is empty. */
  #emptyCount: number;

  constructor(partitions: readonly number[]) {
    this.#queues = new Map(partitions.map((partition) => [partition, { records: [], next: 0, bytes: 0 }]));
    this.#emptyCount = this.#queues.size;
  }

  /** The records must be in offset order within each partition. */
  add(records: readonly StoredRecord[]): void {
    const byPartition = new Map<number, StoredRecord[]>();
    for (const record of records) {
      const partitionRecords = byPartition.get(record.partition);
      if (partitionRecords === undefined) byPartition.set(record.partition, [record]);
      else partitionRecords.push(record);
    }
    for (const [partition, added] of byPartition) {
      const queue = this.#queues.get(partition);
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
  end(partition: number): void {
    const queue = this.#queues.get(partition);
    this.#queues.delete(partition);
    if (queue !== undefined && queue.next === queue.records.length) this.#emptyCount -= 1;
  }

  /**
   * Returns the size of the partition's buffered records while the merge waits for other partitions. Returns
   * 0 if `take` can make progress.
   */
  blockedBytes(partition: number): number {
    return this.#emptyCount === 0 ? 0 : (this.#queues.get(partition)?.bytes ?? 0);
  }

  /**
   * Removes and returns records, oldest first. It stops when the queue of an unfinished partition is empty,
   * because the next record of that partition could be the oldest one.
   */
  take(): readonly StoredRecord[] {
    const taken: StoredRecord[] = [];
    while (this.#emptyCount === 0) {
      const queue = this.#ready.pop();
      if (queue === undefined) break;
      const record = queue.records[queue.next] as StoredRecord;
      taken.push(record);
      queue.next += 1;
      queue.bytes -= record.size + recordOverheadBytes;
      if (queue.next < queue.records.length) this.#insert(queue);
      else if (this.#isOpen(queue)) this.#emptyCount += 1;
    }
    return taken;
  }

  #isOpen(queue: PartitionQueue): boolean {
    const partition = queue.records[0]?.partition;
    return partition !== undefined && this.#queues.has(partition);
  }

  #insert(queue: PartitionQueue): void {
    const next = queue.records[queue.next] as StoredRecord;
    let index = this.#ready.length;
    while (index > 0 && isOlder(this.#ready[index - 1] as PartitionQueue, next)) index -= 1;
    this.#ready.splice(index, 0, queue);
  }
}

/** Ties go to the lower partition, so that the order is deterministic. */
function isOlder(queue: PartitionQueue, { timestamp, partition }: StoredRecord): boolean {
  const next = queue.records[queue.next] as StoredRecord;
  return next.timestamp < timestamp || (next.timestamp === timestamp && next.partition < partition);
}
