/** Reads the dead letters of a share group from the logs, and checks each against its original. */
import { type ClusterInspector, dataRecords, decodeText } from './clusterInspector.ts';
import { check } from './safetyViolation.ts';

export class DeadLetterChecker {
  readonly #inspector: ClusterInspector;
  readonly #topic: string;

  constructor(inspector: ClusterInspector, deadLetterTopic: string) {
    this.#inspector = inspector;
    this.#topic = deadLetterTopic;
  }

  /** Returns the values of the replicated dead letters. A dead letter may repeat. */
  readValues(): ReadonlySet<string> {
    return new Set(Array.from(this.#read(), ({ record }) => decodeText(record.value)));
  }

  /** Checks that each dead letter is in the right partition, and is a copy of the record that it names. */
  checkOrigins(): void {
    for (const { record, partition, partitionCount } of this.#read()) {
      const [topic = '', sourcePartition, offset] = record.headers.map(({ value }) => decodeText(value));
      const origin = `${topic}-${sourcePartition}@${offset}`;
      const isInPlace = Number(sourcePartition) % partitionCount === partition;
      check(isInPlace, `the dead letter of ${origin} is in ${this.#topic}-${partition}`);
      const leader = this.#inspector.registration(topic, Number(sourcePartition))?.leader ?? -1;
      const [original] = this.#inspector.valuesAt(leader, topic, Number(sourcePartition), Number(offset), 1);
      const copy = decodeText(record.value);
      check(copy === original, `the dead letter of ${origin} has ${copy} instead of ${original}`);
    }
  }

  *#read() {
    const partitionCount = this.#inspector.image?.topicsByName.get(this.#topic)?.partitions.length ?? 0;
    for (let partition = 0; partition < partitionCount; partition++) {
      const leader = this.#inspector.leaderReplica(this.#topic, partition);
      if (leader === undefined) continue;
      for (const record of dataRecords([this.#inspector.bytesBefore(leader.log, leader.highWatermark)]))
        yield { record, partition, partitionCount };
    }
  }
}
