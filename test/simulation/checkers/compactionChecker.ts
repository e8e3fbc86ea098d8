/**
 * Checks compacted topics. A client that reads one from the start must find the last acknowledged value of
 * each key, or a newer one. At the end, all replicas must have the same value for each key, and the same
 * record at each offset that they share.
 */
import type { Log } from '../../../src/cluster/broker/log/log.ts';
import type { Partition } from '../../../src/cluster/broker/replica/partition.ts';
import type { DecodedRecord } from '../../../src/formats/protocol/records.ts';
import { type ClusterInspector, committedRecords, decodeText } from './clusterInspector.ts';
import type { ReplicaObserver } from './replicaWatcher.ts';
import { check } from './safetyViolation.ts';

/** The last value (a counter) of each key, or undefined if the last record is a tombstone. */
export type KeyState = ReadonlyMap<string, number | undefined>;

interface AcknowledgedRecord {
  readonly partition: number;
  readonly offset: number;
  readonly number: number;
}

export interface ReplayExpectation {
  readonly numbers: ReadonlyMap<string, number>;
  /**
   * The offset that a replay must reach to be checked. It is past the acknowledged records and all records
   * that compaction may have used. A new leader's high watermark can still be lower.
   */
  readonly endOffset: number;
}

export class CompactionChecker implements ReplicaObserver {
  readonly #inspector: ClusterInspector;
  /** The counter values of each key's tombstones. */
  readonly #tombstones = new Map<string, number[]>();
  readonly #acknowledged = new Map<string, AcknowledgedRecord>();
  /** The highest high watermark of any replica so far, by partition. */
  readonly #committed = new Map<number, number>();
  #replays = 0;

  constructor(inspector: ClusterInspector) {
    this.#inspector = inspector;
  }

  replicaChanged(_nodeId: number, { topic, index, highWatermark }: Partition): void {
    if (topic.name.startsWith('__') || !this.#inspector.isCompacted(topic.name)) return;
    this.#committed.set(index, Math.max(this.#committed.get(index) ?? 0, highWatermark));
  }

  /** The number of replays that read a log from start to end. */
  get replays(): number {
    return this.#replays;
  }

  /** The number of offsets without a record in the leaders' logs of compacted topics. */
  get removedRecords(): number {
    let removed = 0;
    for (const { topic, partition, leader } of this.#partitions()) {
      const log = this.#inspector.log(leader, topic, partition);
      if (log !== undefined)
        removed += log.logEndOffset - log.logStartOffset - readCommittedRecords(this.#inspector, log).length;
    }
    return removed;
  }

  onSent(key: string, number: number, isTombstone: boolean): void {
    if (!isTombstone) return;
    const numbers = this.#tombstones.get(key) ?? [];
    this.#tombstones.set(key, numbers);
    numbers.push(number);
  }

  onAcknowledged(key: string, partition: number, offset: number, number: number): void {
    const previous = this.#acknowledged.get(key);
    if (previous === undefined || previous.number < number)
      this.#acknowledged.set(key, { partition, offset, number });
  }

  /**
   * Returns the minimum that a replay starting now must find: the last acknowledged record of each key in the
   * partition.
   */
  acknowledgedSoFar(partition: number): ReplayExpectation {
    const entries = [...this.#acknowledged].filter(
      ([, acknowledged]) => acknowledged.partition === partition,
    );
    return {
      numbers: new Map(entries.map(([key, { number }]) => [key, number])),
      endOffset: entries.reduce(
        (end, [, { offset }]) => Math.max(end, offset + 1),
        this.#committed.get(partition) ?? 0,
      ),
    };
  }

  /**
   * Checks the state that a client built by reading a partition from the start.
   * @param upTo The offset at which it stopped. A new leader may not yet expose all that its predecessor
   * acknowledged.
   * @param expected The result of `acknowledgedSoFar` when the replay started.
   */
  onReplayed(reader: string, state: KeyState, upTo: number, expected: ReplayExpectation): void {
    if (upTo < expected.endOffset) return;
    this.#replays += 1;
    for (const [key, number] of expected.numbers) {
      const actual = state.get(key);
      if (actual !== undefined && actual >= number) continue;
      const deleted = this.#tombstones.get(key)?.some((tombstone) => tombstone >= number) === true;
      check(
        actual === undefined && deleted,
        `${reader} finds ${actual} for ${key}, and ${number} was acknowledged`,
      );
    }
  }

  /** Compares the replicas after the cluster has recovered. */
  checkFinalState(): void {
    for (const { topic, partition, replicas } of this.#partitions()) {
      const logs = replicas.map((nodeId) => this.#inspector.log(nodeId, topic, partition));
      const [first = [], ...others] = logs.map((log) =>
        log === undefined ? [] : readCommittedRecords(this.#inspector, log),
      );
      const name = `${topic}-${partition}`;
      others.forEach((records, index) => {
        checkSameState(`replicas ${replicas[0]} and ${replicas[index + 1]} of ${name}`, first, records);
      });
      if (!topic.startsWith('__')) {
        this.onReplayed(`a look at ${name}`, toKeyState(first), Infinity, this.acknowledgedSoFar(partition));
      }
    }
  }

  *#partitions() {
    for (const topic of this.#inspector.image?.topicsByName.values() ?? []) {
      if (!this.#inspector.isCompacted(topic.name)) continue;
      for (const [partition, { leader, replicas }] of topic.partitions.entries()) {
        yield { topic: topic.name, partition, leader, replicas };
      }
    }
  }
}

/** Builds the key state from records in log order. */
export function toKeyState(records: readonly DecodedRecord[]): KeyState {
  return new Map(
    records.map(({ key, value }) => [
      decodeText(key),
      value === null ? undefined : Number(decodeText(value)),
    ]),
  );
}

function checkSameState(reader: string, a: readonly DecodedRecord[], b: readonly DecodedRecord[]): void {
  const [lastOfA, lastOfB] = [lastValues(a), lastValues(b)];
  for (const key of new Set([...lastOfA.keys(), ...lastOfB.keys()])) {
    check(lastOfA.get(key) === lastOfB.get(key), `${reader} have different values for ${key}`);
  }
  const byOffset = new Map(a.map((record) => [record.offset, record]));
  for (const record of b) {
    const other = byOffset.get(record.offset);
    const isSame =
      other === undefined ||
      (toLatin1(other.key) === toLatin1(record.key) && toLatin1(other.value) === toLatin1(record.value));
    check(isSame, `${reader} differ at offset ${record.offset}`);
  }
}

/** Returns the last value of each key. A tombstone is equivalent to an absent key. */
function lastValues(records: readonly DecodedRecord[]): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  for (const { key, value } of records) {
    if (value === null) values.delete(toLatin1(key));
    else values.set(toLatin1(key), toLatin1(value));
  }
  return values;
}

function toLatin1(bytes: Buffer | null): string {
  return bytes === null ? 'null' : bytes.toString('latin1');
}

function readCommittedRecords(inspector: ClusterInspector, log: Log): readonly DecodedRecord[] {
  return committedRecords(inspector.bytesBefore(log, log.logEndOffset));
}
