/** Records when applications append to retry and dead-letter topics. A producer can set any timestamp. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { AppendedBatch } from '../../broker/clusterObserver.ts';
import { formatPartition } from '../../diagnosis/clusterState.ts';
import type { TimedCopy, UnreadCopy } from '../../diagnosis/history/deadLetterLinks.ts';
import type { MessagePosition } from '../control.ts';

export class CopyTimes {
  readonly #maxCopies: number;
  readonly #byPosition: BoundedMap<string, number>;
  readonly #newestByPartition: BoundedMap<string, TimedCopy>;

  constructor(maxCopies: number) {
    this.#maxCopies = maxCopies;
    this.#byPosition = new BoundedMap(maxCopies);
    this.#newestByPartition = new BoundedMap(maxCopies);
  }

  add({ topic, partition, firstOffset, lastOffset }: AppendedBatch): void {
    const newest = { topic, partition, offset: lastOffset, at: Date.now() };
    this.#newestByPartition.set(formatPartition(newest), newest);
    for (let offset = Math.max(firstOffset, lastOffset - this.#maxCopies); offset <= lastOffset; offset++)
      this.#byPosition.set(formatPosition({ topic, partition, offset }), newest.at);
  }

  /** Returns 0 for an old copy, and for one that Eddy has published. */
  get(copy: MessagePosition): number {
    return this.#byPosition.get(formatPosition(copy)) ?? 0;
  }

  /** @param findScanEnd returns the first offset of a partition that was not read */
  listUnread(findScanEnd: (partitionName: string) => number): readonly UnreadCopy[] {
    return [...this.#newestByPartition].flatMap(([name, newest]) => {
      const offset = findScanEnd(name);
      return offset > newest.offset ? [] : { ...newest, oldestAt: this.get({ ...newest, offset }) };
    });
  }
}

export function formatPosition(position: MessagePosition): string {
  return `${formatPartition(position)} ${position.offset}`;
}
