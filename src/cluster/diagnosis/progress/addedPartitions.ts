/**
 * Finds the messages that one group has skipped in added partitions. The group has no offsets there, so
 * `auto.offset.reset=latest` skips everything that was published before the group's next rebalance.
 */
import type { GroupState } from '../clusterState.ts';
import type { LateStart, PartitionProgress } from './groupProgress.ts';
import { countUnreceived, lossNoteMs } from './judgePartition.ts';
import type { Measurement, PartitionView } from './measurePartition.ts';
import type { PartitionHistory } from './partitionHistory.ts';

export class AddedPartitions {
  /** The number of partitions that each topic had when the group was first seen to read it. */
  readonly #initialCounts = new Map<string, number>();
  readonly #starts = new WeakMap<PartitionHistory, LateStart>();

  deleteTopic(topic: string): void {
    this.#initialCounts.delete(topic);
  }

  /** A group without members and offsets starts again like a new one. */
  resetIfUnused({ members, offsets }: GroupState): void {
    if (members.length === 0 && offsets.length === 0) this.#initialCounts.clear();
  }

  /** Adds the skipped messages to the progress. A current problem of the consumer keeps its fact. */
  markSkip(view: PartitionView, measurement: Measurement, progress: PartitionProgress): PartitionProgress {
    if (!view.source.reportsFetches || !this.#isAdded(view)) return progress;
    const skipped = this.#updateStart(view, measurement);
    if (skipped === undefined || skipped.count === 0) return progress;
    // A later restart ends the warning, so that the user does not have to replay the messages.
    if ((view.history.takeover?.at ?? 0) > skipped.at + lossNoteMs) return progress;
    if (!isReadingNormally(progress)) return { ...progress, skipped };
    const { offset, count } = skipped;
    const fact = { type: 'startedLate', offset, count, isInAddedPartition: true } as const;
    return { ...progress, skipped, isFine: false, fact };
  }

  #isAdded({ source, history: { topic, partition } }: PartitionView): boolean {
    const initialCount = this.#initialCounts.get(topic);
    if (initialCount !== undefined) return partition >= initialCount;
    const count = source.countPartitions(topic);
    if (count > 0) this.#initialCounts.set(topic, count);
    return false;
  }

  #updateStart(view: PartitionView, { range, start }: Measurement): LateStart | undefined {
    const { source, history, readers } = view;
    const known = this.#starts.get(history);
    if (known?.count === 0 || range === undefined || !history.hasStartedWithoutCommit) return known;
    const startOffset = known?.offset ?? start;
    if (startOffset === undefined) return undefined;
    // After an offset reset, the messages are waiting again.
    const offset = Math.min(startOffset, history.committed ?? startOffset);
    if (readers.length === 0 && offset === startOffset) return known;
    const unreceived = offset <= range.start ? 0 : countUnreceived(view, range.start, offset);
    // The history drops old deliveries, which must not raise the count.
    const count = Math.min(unreceived, known?.count ?? unreceived);
    const updated = { offset, count, at: known?.at ?? source.now };
    this.#starts.set(history, updated);
    return updated;
  }
}

function isReadingNormally({ status, isFine, fact }: PartitionProgress): boolean {
  if (status !== 'reading' && status !== 'caught-up') return false;
  return isFine || fact === undefined || (fact.type === 'received' && !fact.isSilent);
}
