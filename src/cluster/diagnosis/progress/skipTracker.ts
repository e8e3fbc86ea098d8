/**
 * Finds the messages that one group has skipped with `auto.offset.reset=latest`, in a topic that it already
 * read. The setting applies in an added partition, which has no commit. It also applies if a purge or the
 * retention has moved the log start offset past the commit.
 */
import type { GroupState, PartitionRange } from '../clusterState.ts';
import type { LateStart, PartitionProgress } from './groupProgress.ts';
import { countUnreceived, lossNoteMs } from './judgePartition.ts';
import type { Measurement, PartitionView } from './measurePartition.ts';

export class SkipTracker {
  /** The number of partitions that each topic had when the group was first seen to read it. */
  readonly #initialCounts = new Map<string, number>();

  deleteTopic(topic: string): void {
    this.#initialCounts.delete(topic);
  }

  /** A group without members and offsets starts again like a new one. */
  resetIfUnused({ members, offsets }: GroupState): void {
    if (members.length === 0 && offsets.length === 0) this.#initialCounts.clear();
  }

  /** Adds the skipped messages to the progress. A current problem of the consumer keeps its fact. */
  markSkip(view: PartitionView, measurement: Measurement, progress: PartitionProgress): PartitionProgress {
    if (!view.source.reportsFetches) return progress;
    this.#update(view, measurement);
    const { skipped } = view.history;
    if (skipped === undefined || skipped.count === 0) return progress;
    // A later restart ends the warning, so that the user does not have to replay the messages.
    if ((view.history.takeover?.at ?? 0) > skipped.at + lossNoteMs) return progress;
    if (!isReadingNormally(progress)) return { ...progress, skipped };
    const { offset, count } = skipped;
    const cause = skipped.isAfterRemoval
      ? ({ isAfterRemoval: true } as const)
      : ({ isInAddedPartition: true } as const);
    const fact = { type: 'startedLate', offset, count, ...cause } as const;
    return { ...progress, skipped, isFine: false, fact };
  }

  #isAdded({ source, history: { topic, partition } }: PartitionView): boolean {
    const initialCount = this.#initialCounts.get(topic);
    if (initialCount !== undefined) return partition >= initialCount;
    const count = source.countPartitions(topic);
    if (count > 0) this.#initialCounts.set(topic, count);
    return false;
  }

  #update(view: PartitionView, measurement: Measurement): void {
    const { source, history } = view;
    const { range, start, position = -1 } = measurement;
    const isAdded = this.#isAdded(view);
    if (range === undefined) return;
    // KafkaJS clears a commit by committing a negative offset.
    const committed = (history.committed ?? -1) < 0 ? undefined : history.committed;
    history.resumeOffset ??= committed;
    const isRemoved = (history.resumeOffset ?? range.start) < range.start;
    if (isRemoved) history.skipped = findStartAfterRemoval(view, measurement, range) ?? history.skipped;
    else if (isAdded && history.hasStartedWithoutCommit && start !== undefined)
      history.skipped ??= { offset: start, count: countBefore(view, range, start), at: source.now };
    history.skipped &&= recount(view, range, history.skipped);
    // A consumer can commit its new position before it fetches from there.
    const isResuming = isRemoved && view.owner !== undefined && position < range.start;
    if (!isResuming) history.resumeOffset = committed;
  }
}

/** Returns undefined until a consumer continues at a new offset inside the log. */
function findStartAfterRemoval(
  view: PartitionView,
  { start, isAmbiguous }: Measurement,
  range: PartitionRange,
): LateStart | undefined {
  const { source, history, readers } = view;
  if (isAmbiguous || start === undefined || start < range.start || start > range.end) return undefined;
  if (start === history.skipped?.offset) return undefined;
  const reader = readers.findLast(({ firstOffset }) => firstOffset === start);
  if (reader === undefined || reader.activeAt < history.nonMemberCommitAt) return undefined;
  // After a restart of the cluster, a consumer retains its position, and its earlier deliveries are unknown.
  if (history.takeover === undefined && reader.startOffset >= range.start) return undefined;
  const from = Math.max(range.start, reader.recorder?.log.knownFrom ?? 0);
  const count = countBefore(view, { start: from }, start);
  return { offset: start, count, at: source.now, isAfterRemoval: true };
}

function recount(view: PartitionView, range: PartitionRange, known: LateStart): LateStart {
  if (known.count === 0) return known;
  const { committed = -1 } = view.history;
  // After an offset reset, the messages are waiting again.
  const offset = committed < range.start ? known.offset : Math.min(known.offset, committed);
  // The history drops old deliveries, which must not raise the count.
  return { ...known, offset, count: Math.min(countBefore(view, range, offset), known.count) };
}

function countBefore(view: PartitionView, { start }: Pick<PartitionRange, 'start'>, offset: number): number {
  return offset <= start ? 0 : countUnreceived(view, start, offset);
}

function isReadingNormally({ status, isFine, fact }: PartitionProgress): boolean {
  if (status !== 'reading' && status !== 'caught-up') return false;
  if (isFine || fact === undefined || fact.type === 'skippedAhead') return true;
  return fact.type === 'received' && !fact.isSilent;
}
