/**
 * Brings the messages of several partitions into one order while they are read: the one comes next that is
 * the oldest of those that each partition has next. So a partition keeps its own order, whatever its
 * timestamps say. Pure.
 */
import type { StoredRecord } from './message.ts';

interface PartitionQueue {
  /** What came and was not taken yet begins at `next`. */
  records: readonly StoredRecord[];
  next: number;
  /** Of those. */
  bytes: number;
}

/** What a message takes in memory beside its bytes, about. */
const recordOverheadBytes = 300;

export class TimeMerge {
  readonly #queues: Map<number, PartitionQueue>;
  /** Those that have a next message, the oldest last. */
  readonly #ready: PartitionQueue[] = [];
  /** How many have none, though there will be more of them. */
  #emptyCount: number;

  constructor(partitions: readonly number[]) {
    this.#queues = new Map(partitions.map((partition) => [partition, { records: [], next: 0, bytes: 0 }]));
    this.#emptyCount = this.#queues.size;
  }

  /** In order within each partition. */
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

  /** Nothing more will come of a partition. */
  end(partition: number): void {
    const queue = this.#queues.get(partition);
    this.#queues.delete(partition);
    if (queue !== undefined && queue.next === queue.records.length) this.#emptyCount -= 1;
  }

  /** Bytes of a partition that wait for messages of others; 0 when there is something to take. */
  blockedBytes(partition: number): number {
    return this.#emptyCount === 0 ? 0 : (this.#queues.get(partition)?.bytes ?? 0);
  }

  /** What can be told now, the oldest first. */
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

/** Of one moment the lower partition comes first, so that the same messages always come in the same order. */
function isOlder(queue: PartitionQueue, { timestamp, partition }: StoredRecord): boolean {
  const next = queue.records[queue.next] as StoredRecord;
  return next.timestamp < timestamp || (next.timestamp === timestamp && next.partition < partition);
}
