/**
 * Checks the progress of groups. Committed offsets never decrease, either in the log or in the responses of
 * the current coordinator, and all records before them were processed.
 */
import { decodeClassicGroupRecord } from '../../../src/cluster/broker/group/records.ts';
import { type ClusterInspector, committedRecords } from './clusterInspector.ts';
import { check } from './safetyViolation.ts';

export class OffsetsChecker {
  readonly #inspector: ClusterInspector;
  /** The highest offset whose commit was acknowledged, by `group topic-partition`. */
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

  /** Returns the highest acknowledged offset. An OffsetFetch request sent now must not return less. */
  committedSoFar(group: string, partition: string): number {
    return this.#committed.get(`${group} ${partition}`) ?? -1;
  }

  /**
   * Checks a committed offset that a coordinator returned.
   * @param minOffset The result of `committedSoFar` when the request was sent.
   */
  onFetched(group: string, partition: string, offset: number, minOffset: number): void {
    const key = `${group} ${partition}`;
    check(offset >= minOffset, `${key}: ${offset} is committed, after ${minOffset}`);
    // An offset that was returned must not decrease either, even if its commit was never acknowledged.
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

  /** Checks the order of all commits in __consumer_offsets after the cluster has recovered. */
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
