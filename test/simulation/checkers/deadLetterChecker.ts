/**
 * Checks that every record of a share group was processed or has a dead letter, and that each dead letter
 * matches its original. A dead letter may repeat.
 */
import { type ClusterInspector, dataRecords, decodeText } from './clusterInspector.ts';
import { check } from './safetyViolation.ts';

export interface DeadLetterCheckerOptions {
  readonly group: string;
  readonly topic: string;
  readonly deadLetterTopic: string;
}

export class DeadLetterChecker {
  readonly #inspector: ClusterInspector;
  readonly #options: DeadLetterCheckerOptions;
  /** The group's highest start offset by partition. A leader unloads it when the last session ends. */
  #startOffsets: readonly number[] = [];

  constructor(inspector: ClusterInspector, options: DeadLetterCheckerOptions) {
    this.#inspector = inspector;
    this.#options = options;
  }

  /** Returns true if the group has completed a record. */
  pollProgress(): boolean {
    return this.#pollStartOffsets().some((startOffset) => startOffset > 0);
  }

  /**
   * Returns true if the leaders regard every record as completed. This only ends the wait, so that a lost dead
   * letter is reported as such and not as a timeout. `checkFinalState` verifies it from the logs.
   */
  pollCompletion(): boolean {
    return this.#pollStartOffsets().every(
      (startOffset, partition) =>
        startOffset === this.#inspector.leaderReplica(this.#options.topic, partition)?.highWatermark,
    );
  }

  checkFinalState(isProcessed: (value: string) => boolean): void {
    const { topic, deadLetterTopic } = this.#options;
    const originals = new Map<string, string>();
    for (const { record, partition } of this.#read(topic))
      originals.set(`${topic}-${partition}@${record.offset}`, decodeText(record.value));

    const origins = new Set<string>();
    for (const { record, partition, partitionCount } of this.#read(deadLetterTopic)) {
      const [sourceTopic, sourcePartition, offset] = record.headers.map(({ value }) => decodeText(value));
      const origin = `${sourceTopic}-${sourcePartition}@${offset}`;
      const isInPlace = Number(sourcePartition) % partitionCount === partition;
      check(isInPlace, `the dead letter of ${origin} is in ${deadLetterTopic}-${partition}`);
      const copy = decodeText(record.value);
      const original = originals.get(origin);
      check(copy === original, `the dead letter of ${origin} has ${copy} instead of ${original}`);
      origins.add(origin);
    }

    for (const [origin, value] of originals)
      check(isProcessed(value) || origins.has(origin), `${origin} was not processed and has no dead letter`);
  }

  #pollStartOffsets(): readonly number[] {
    const { group, topic } = this.#options;
    const { id = '', partitions = [] } = this.#inspector.image?.topicsByName.get(topic) ?? {};
    this.#startOffsets = partitions.map(({ leader }, partition) => {
      const current = this.#inspector.cluster
        .broker(leader)
        ?.shareGroups.partitions.find(group, id, partition);
      return Math.max(current?.startOffset ?? 0, this.#startOffsets[partition] ?? 0);
    });
    return this.#startOffsets;
  }

  /** Yields the committed records of a topic. */
  *#read(topic: string) {
    const partitionCount = this.#inspector.image?.topicsByName.get(topic)?.partitions.length ?? 0;
    for (let partition = 0; partition < partitionCount; partition++) {
      const leader = this.#inspector.leaderReplica(topic, partition);
      if (leader === undefined) continue;
      for (const record of dataRecords([this.#inspector.bytesBefore(leader.log, leader.highWatermark)]))
        yield { record, partition, partitionCount };
    }
  }
}
