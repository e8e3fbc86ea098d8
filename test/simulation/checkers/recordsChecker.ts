/**
 * Checks records. A record that was acknowledged with acks=all or read by a consumer stays at its offset on
 * every in-sync replica. Records of an idempotent producer are never duplicated or reordered, and replicas
 * are byte-identical. `CompactionChecker` covers compacted topics.
 */
import { batchPositions, readBaseOffset, readLastOffset } from '../../../src/formats/protocol/recordBatch.ts';
import type { ClusterInspector } from './clusterInspector.ts';
import { dataRecords, decodeText } from './clusterInspector.ts';
import type { DeletionTracker } from './deletionTracker.ts';
import { check } from './safetyViolation.ts';

/** The position of a value in an idempotent producer's sequence. */
export interface ProducedValue {
  readonly producer: string;
  readonly number: number;
}

/** Formats a record value that identifies its producer and position. */
export function formatProducedValue({ producer, number }: ProducedValue): string {
  return `${producer}#${number}`;
}

function parseValue(value: string): ProducedValue | undefined {
  const [producer, number] = value.split('#');
  return producer === undefined || number === undefined ? undefined : { producer, number: Number(number) };
}

export class RecordsChecker {
  readonly removals: DeletionTracker;
  readonly #inspector: ClusterInspector;
  readonly #minInsyncReplicas: (topic: string) => number;
  /** The value that clients have observed at each offset, by `topic-partition`. */
  readonly #committed = new Map<string, Map<number, string>>();
  readonly #topics = new Map<string, { readonly topic: string; readonly partition: number }>();
  #acknowledged = 0;

  constructor(
    inspector: ClusterInspector,
    removals: DeletionTracker,
    minInsyncReplicas: (topic: string) => number,
  ) {
    this.#inspector = inspector;
    this.removals = removals;
    this.#minInsyncReplicas = minInsyncReplicas;
  }

  get acknowledgedRecords(): number {
    return this.#acknowledged;
  }

  /** Checks records that a leader acknowledged with acks=all. */
  onAcknowledged(topic: string, partition: number, baseOffset: number, values: readonly string[]): void {
    this.#acknowledged += values.length;
    values.forEach((value, index) => {
      this.#observe(topic, partition, baseOffset + index, value, 'acknowledged');
    });
    const holders = this.#inspector.cluster.nodeIds.filter(
      (nodeId) =>
        this.#findMissing(nodeId, topic, partition, baseOffset, values) === undefined ||
        this.#lostInPowerCut(nodeId, topic, partition, baseOffset, values) ||
        this.#wasReassignedAway(nodeId, topic, partition),
    );
    const minIsr = this.#minInsyncReplicas(topic);
    if (holders.length < minIsr) {
      check(
        false,
        `${values} was acknowledged at ${topic}-${partition}@${baseOffset} and is on [${holders}], not on ${minIsr}`,
      );
    }
    this.#checkIsrHasValues(topic, partition, baseOffset, values);
  }

  /** Checks consecutive records that a consumer received. */
  onRead(topic: string, partition: number, baseOffset: number, values: readonly string[]): void {
    // Values observed earlier were checked then, and are checked again at the end.
    const isNew = values.map((value, index) =>
      this.#observe(topic, partition, baseOffset + index, value, 'read'),
    );
    if (isNew.includes(true)) this.#checkIsrHasValues(topic, partition, baseOffset, values);
  }

  /** Checks that a reader was allowed to skip from `from` to the log start offset `to`. */
  onSkipped(topic: string, partition: number, from: number, to: number): void {
    const name = `${topic}-${partition}`;
    const isAllowed = this.removals.mayBeSkipped(topic, partition, to - 1);
    check(isAllowed, `${name} begins at ${to}, but the record at ${from} was never deleted`);
  }

  /** Returns the offset after the last one that any client has observed. */
  observedEndOffset(topic: string, partition: number): number {
    return Math.max(-1, ...(this.#committed.get(`${topic}-${partition}`)?.keys() ?? [])) + 1;
  }

  /** Yields all values of a topic that clients have observed, except those that may have been deleted. */
  *observedValues(topic: string): Generator<string> {
    for (const [key, observed] of this.#committed) {
      const topicPartition = this.#topics.get(key);
      if (topicPartition?.topic !== topic) continue;
      for (const [offset, value] of observed) {
        if (!this.removals.mayBeSkipped(topic, topicPartition.partition, offset)) yield value;
      }
    }
  }

  /** Checks the logs record by record after the cluster has recovered. */
  checkFinalState(): void {
    const image = this.#inspector.image;
    for (const topic of image?.topicsByName.values() ?? []) {
      if (this.#inspector.isCompacted(topic.name)) continue;
      topic.partitions.forEach((registration, partition) => {
        this.#checkReplicasIdentical(topic.name, partition, registration.replicas);
        // Dead letters are in the order of their failures, and may repeat.
        if (!/^(?:__|dlq\.)/.test(topic.name)) this.#checkOrder(topic.name, partition, registration.leader);
      });
    }
    this.removals.checkFinalState();
    for (const [key, observed] of this.#committed) {
      const { topic, partition } = this.#topics.get(key) as { topic: string; partition: number };
      this.#checkFinalIsrHasValues(topic, partition, observed);
    }
  }

  /** Records an observed value, and returns true if no client had observed it before. */
  #observe(topic: string, partition: number, offset: number, value: string, action: string): boolean {
    const key = `${topic}-${partition}`;
    const observed = this.#committed.get(key) ?? new Map<number, string>();
    this.#committed.set(key, observed);
    this.#topics.set(key, { topic, partition });
    const before = observed.get(offset);
    if (before === value) return false;
    check(before === undefined, `${value} was ${action} at ${key}@${offset}, where ${before} was before`);
    observed.set(offset, value);
    return true;
  }

  #checkIsrHasValues(topic: string, partition: number, baseOffset: number, values: readonly string[]): void {
    const registration = this.#inspector.registration(topic, partition);
    for (const nodeId of this.#inspector.electableIsr(registration)) {
      const missing = this.#findMissing(nodeId, topic, partition, baseOffset, values);
      if (missing === undefined) continue;
      check(
        false,
        `in-sync replica ${nodeId} of ${topic}-${partition} has ${missing.found} at ${missing.offset}, ` +
          `not ${missing.value}`,
      );
    }
  }

  #checkFinalIsrHasValues(topic: string, partition: number, observed: ReadonlyMap<number, string>): void {
    for (const nodeId of this.#inspector.registration(topic, partition)?.isr ?? []) {
      const log = this.#inspector.log(nodeId, topic, partition);
      const records =
        log === undefined ? [] : dataRecords([this.#inspector.bytesBefore(log, log.logEndOffset)]);
      const found = new Map([...records].map((record) => [record.offset, decodeText(record.value)]));
      for (const [offset, value] of observed) {
        if (found.get(offset) === value || this.removals.mayBeDeleted(nodeId, topic, partition, offset))
          continue;
        const name = `${topic}-${partition}`;
        check(
          false,
          `in-sync replica ${nodeId} of ${name} has ${found.get(offset)} at ${offset}, not ${value}`,
        );
      }
    }
  }

  /** Returns the first value that is neither at its offset on the node's disk nor allowed to be deleted. */
  #findMissing(
    nodeId: number,
    topic: string,
    partition: number,
    baseOffset: number,
    values: readonly string[],
  ) {
    const found = this.#inspector.valuesAt(nodeId, topic, partition, baseOffset, values.length);
    for (const [index, value] of values.entries()) {
      const offset = baseOffset + index;
      if (found[index] === value || this.removals.mayBeDeleted(nodeId, topic, partition, offset)) continue;
      return { offset, value, found: found[index] };
    }
    return undefined;
  }

  /** Returns true if the node had these records and lost them in a power cut. */
  #lostInPowerCut(
    nodeId: number,
    topic: string,
    partition: number,
    baseOffset: number,
    values: readonly string[],
  ) {
    const topicId = this.#inspector.image?.topicsByName.get(topic)?.id ?? '';
    const last = baseOffset + values.length - 1;
    return this.#inspector.powerCuts.hasLost(nodeId, topicId, partition, last);
  }

  /**
   * Returns true if a reassignment has removed the node's replica. It may have held the records when the
   * leader acknowledged them.
   */
  #wasReassignedAway(nodeId: number, topic: string, partition: number): boolean {
    const replicas = this.#inspector.registration(topic, partition)?.replicas ?? [];
    return !replicas.includes(nodeId) && this.#inspector.log(nodeId, topic, partition) === undefined;
  }

  /**
   * Compares the replicas from their highest log start offset, because a former leader may have applied a
   * deletion before the others.
   */
  #checkReplicasIdentical(topic: string, partition: number, replicas: readonly number[]): void {
    const logs = replicas.map((nodeId) => this.#inspector.log(nodeId, topic, partition));
    const start = Math.max(...logs.map((log) => log?.logStartOffset ?? 0));
    const all = logs.map((log) =>
      log === undefined ? Buffer.alloc(0) : this.#inspector.bytesBefore(log, log.logEndOffset, start),
    );
    all.forEach((bytes, index) => {
      const same = bytes.equals(all[0] ?? bytes);
      check(same, `replicas ${replicas[0]} and ${replicas[index]} of ${topic}-${partition} differ`);
    });
  }

  #checkOrder(topic: string, partition: number, leader: number): void {
    const log = this.#inspector.log(leader, topic, partition);
    if (log === undefined) return;
    const last = new Map<string, number>();
    const bytes = this.#inspector.bytesBefore(log, log.logEndOffset);
    let next = bytes.length === 0 ? 0 : readBaseOffset(bytes, 0);
    for (const position of batchPositions(bytes)) {
      const first = readBaseOffset(bytes, position);
      check(first === next, `${topic}-${partition} goes from ${next} to ${first}`);
      next = readLastOffset(bytes, position) + 1;
    }
    for (const record of dataRecords([bytes])) {
      // The log start offset can be inside a batch.
      if (record.offset < log.logStartOffset) continue;
      const produced = parseValue(decodeText(record.value));
      if (produced === undefined) continue;
      const before = last.get(produced.producer) ?? -1;
      const order = produced.number === before ? 'twice' : `after ${before}`;
      check(
        produced.number > before,
        `${topic}-${partition}@${record.offset} has ${decodeText(record.value)} ${order}`,
      );
      last.set(produced.producer, produced.number);
    }
  }
}
