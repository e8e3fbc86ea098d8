/**
 * Records: what was acknowledged with acks=all or read by a consumer is there for good, at its offset, on
 * every in-sync replica; nothing of an idempotent producer is there twice or out of order; replicas are
 * byte-identical. Compacted topics have a checker of their own.
 */
import { batchPositions, readBaseOffset, readLastOffset } from '../../../src/protocol/recordBatch.ts';
import type { ClusterInspector } from './clusterEye.ts';
import { dataRecords, decodeText } from './clusterEye.ts';
import type { DeletionTracker } from './removals.ts';
import { check } from './violation.ts';

/** Where a value of an idempotent producer belongs in that producer's order. */
export interface ProducedValue {
  readonly producer: string;
  readonly number: number;
}

/** The text of a record that its producer counts. */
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
  /** What anybody has been shown at an offset, by `topic-partition`. */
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

  /** A leader said of these records, with acks=all, that they are written. */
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

  /** A consumer was given records that follow each other. */
  onRead(topic: string, partition: number, baseOffset: number, values: readonly string[]): void {
    // What somebody was shown before was looked for then, and will be at the end.
    const isNew = values.map((value, index) =>
      this.#observe(topic, partition, baseOffset + index, value, 'read'),
    );
    if (isNew.includes(true)) this.#checkIsrHasValues(topic, partition, baseOffset, values);
  }

  /** A reader found that the log begins at `to`, beyond what it was to read. */
  onSkipped(topic: string, partition: number, from: number, to: number): void {
    const name = `${topic}-${partition}`;
    const isAllowed = this.removals.mayBeSkipped(topic, partition, to - 1);
    check(isAllowed, `${name} begins at ${to}, but the record at ${from} was never deleted`);
  }

  /** The offset after the last one that anybody was shown. */
  observedEndOffset(topic: string, partition: number): number {
    return Math.max(-1, ...(this.#committed.get(`${topic}-${partition}`)?.keys() ?? [])) + 1;
  }

  /** Everything of a topic that anybody was shown, and that nobody removed. */
  *observedValues(topic: string): Generator<string> {
    for (const [key, observed] of this.#committed) {
      const topicPartition = this.#topics.get(key);
      if (topicPartition?.topic !== topic) continue;
      for (const [offset, value] of observed) {
        if (!this.removals.mayBeSkipped(topic, topicPartition.partition, offset)) yield value;
      }
    }
  }

  /** Once the cluster is healthy and quiet: the logs themselves, record by record. */
  checkFinalState(): void {
    const image = this.#inspector.image;
    for (const topic of image?.topicsByName.values() ?? []) {
      if (this.#inspector.isCompacted(topic.name)) continue;
      topic.partitions.forEach((registration, partition) => {
        this.#checkReplicasIdentical(topic.name, partition, registration.replicas);
        if (!topic.name.startsWith('__')) this.#checkOrder(topic.name, partition, registration.leader);
      });
    }
    this.removals.checkFinalState();
    for (const [key, observed] of this.#committed) {
      const { topic, partition } = this.#topics.get(key) as { topic: string; partition: number };
      this.#checkFinalIsrHasValues(topic, partition, observed);
    }
  }

  /** @returns whether nobody had been shown it before */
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

  /** The first of these values that is not where it belongs on a node's disk, and that nobody removed. */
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

  /** Whether a power cut has taken them from a node since. */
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
   * Whether a reassignment has taken a replica away: it may have been one of those that had what clients hear
   * of only now.
   */
  #wasReassignedAway(nodeId: number, topic: string, partition: number): boolean {
    const replicas = this.#inspector.registration(topic, partition)?.replicas ?? [];
    return !replicas.includes(nodeId) && this.#inspector.log(nodeId, topic, partition) === undefined;
  }

  /** From where all of them begin: a replica that led before may have been the first to hear of a removal. */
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
      // The start may lie inside a batch.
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
