/**
 * Brings the messages of several partitions into one order while they are read: the one comes next that is
 * the oldest of those that each partition has next. So a partition keeps its own order, whatever its
 * timestamps say. Pure.
 */
import type { StoredRecord } from './message.ts';

interface Lane {
  /** What came and was not taken yet begins at `next`. */
  records: readonly StoredRecord[];
  next: number;
  /** Of those. */
  bytes: number;
}

/** What a message takes in memory beside its bytes, about. */
const overhead = 300;

export class TimeMerge {
  readonly #lanes: Map<number, Lane>;
  /** Those that have a next message, the oldest last. */
  readonly #order: Lane[] = [];
  /** How many have none, though there will be more of them. */
  #awaited: number;

  constructor(partitions: readonly number[]) {
    this.#lanes = new Map(partitions.map((partition) => [partition, { records: [], next: 0, bytes: 0 }]));
    this.#awaited = this.#lanes.size;
  }

  /** In order within each partition. */
  add(records: readonly StoredRecord[]): void {
    const byPartition = new Map<number, StoredRecord[]>();
    for (const record of records) {
      const own = byPartition.get(record.partition);
      if (own === undefined) byPartition.set(record.partition, [record]);
      else own.push(record);
    }
    for (const [partition, more] of byPartition) {
      const lane = this.#lanes.get(partition);
      if (lane === undefined) continue;
      const left = lane.records.slice(lane.next);
      lane.records = left.length === 0 ? more : left.concat(more);
      lane.next = 0;
      for (const { size } of more) lane.bytes += size + overhead;
      if (left.length > 0) continue;
      this.#awaited -= 1;
      this.#insert(lane);
    }
  }

  /** Nothing more will come of a partition. */
  end(partition: number): void {
    const lane = this.#lanes.get(partition);
    this.#lanes.delete(partition);
    if (lane !== undefined && lane.next === lane.records.length) this.#awaited -= 1;
  }

  /** Bytes of a partition that wait for messages of others; 0 when there is something to take. */
  waiting(partition: number): number {
    return this.#awaited === 0 ? 0 : (this.#lanes.get(partition)?.bytes ?? 0);
  }

  /** What can be told now, the oldest first. */
  take(): readonly StoredRecord[] {
    const taken: StoredRecord[] = [];
    while (this.#awaited === 0) {
      const lane = this.#order.pop();
      if (lane === undefined) break;
      const record = lane.records[lane.next] as StoredRecord;
      taken.push(record);
      lane.next += 1;
      lane.bytes -= record.size + overhead;
      if (lane.next < lane.records.length) this.#insert(lane);
      else if (this.#isOpen(lane)) this.#awaited += 1;
    }
    return taken;
  }

  #isOpen(lane: Lane): boolean {
    const partition = lane.records[0]?.partition;
    return partition !== undefined && this.#lanes.has(partition);
  }

  #insert(lane: Lane): void {
    const next = lane.records[lane.next] as StoredRecord;
    let at = this.#order.length;
    while (at > 0 && isOlder(this.#order[at - 1] as Lane, next)) at -= 1;
    this.#order.splice(at, 0, lane);
  }
}

/** Of one moment the lower partition comes first, so that the same messages always come in the same order. */
function isOlder(lane: Lane, { timestamp, partition }: StoredRecord): boolean {
  const next = lane.records[lane.next] as StoredRecord;
  return next.timestamp < timestamp || (next.timestamp === timestamp && next.partition < partition);
}
