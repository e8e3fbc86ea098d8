/**
 * How far groups have come: committed offsets never go back, neither in the log nor in what the present
 * coordinator tells, and what is before them was processed.
 */
import { decodeClassicGroupRecord } from '../../../src/broker/group/records.ts';
import { type ClusterInspector, committedRecords } from './clusterEye.ts';
import { check } from './violation.ts';

export class OffsetsChecker {
  readonly #inspector: ClusterInspector;
  /** The largest offset whose commit was acknowledged, by `group topic-partition`. */
  readonly #committed = new Map<string, number>();
  /** Values that members have processed, by group. */
  readonly #processed = new Map<string, Set<string>>();

  constructor(inspector: ClusterInspector) {
    this.#inspector = inspector;
  }

  onCommitted(group: string, partition: string, offset: number): void {
    const key = `${group} ${partition}`;
    this.#committed.set(key, Math.max(offset, this.#committed.get(key) ?? -1));
  }

  /** What was acknowledged when a request is sent is what its answer may not fall short of. */
  committedSoFar(group: string, partition: string): number {
    return this.#committed.get(`${group} ${partition}`) ?? -1;
  }

  /**
   * A coordinator told a committed offset.
   * @param minOffset `committedSoFar` when it was asked
   */
  onFetched(group: string, partition: string, offset: number, minOffset: number): void {
    const key = `${group} ${partition}`;
    check(offset >= minOffset, `${key}: ${offset} is committed, after ${minOffset}`);
    // What was told must not go back either, acknowledged or not.
    if (offset >= 0) this.onCommitted(group, partition, offset);
  }

  onProcessed(group: string, value: string): void {
    const values = this.#processed.get(group) ?? new Set();
    this.#processed.set(group, values);
    values.add(value);
  }

  hasProcessed(group: string, value: string): boolean {
    return this.#processed.get(group)?.has(value) === true;
  }

  /** Once all is quiet: every commit in the log of __consumer_offsets, in its order. */
  checkFinalState(): void {
    const topic = this.#inspector.image?.topicsByName.get('__consumer_offsets');
    const last = new Map<string, number>();
    topic?.partitions.forEach(({ leader }, index) => {
      const log = this.#inspector.log(leader, topic.name, index);
      if (log === undefined) return;
      for (const { key, value } of committedRecords(this.#inspector.bytesBefore(log, log.logEndOffset))) {
        if (key === null) continue;
        const record = decodeClassicGroupRecord(key, value);
        if (record.type !== 'offset' || record.offset === null) continue;
        const name = `${record.groupId} ${record.topic}-${record.partition}`;
        const before = last.get(name) ?? -1;
        check(
          record.offset.offset >= before,
          `${name}: ${record.offset.offset} is committed after ${before}`,
        );
        last.set(name, record.offset.offset);
      }
    });
    for (const [name, offset] of this.#committed) {
      check(
        (last.get(name) ?? -1) >= offset,
        `${name}: the log has ${last.get(name)}, acknowledged ${offset}`,
      );
    }
  }
}
