/**
 * Finds the messages that one group has skipped with `auto.offset.reset=latest`, in a topic that it already
 * read. The setting applies in an added partition, and at each start in a partition in which the group has
 * never committed. It also applies if a purge or the retention has moved the log start offset past the
 * commit.
 */
import type { GroupState, PartitionRange } from '../clusterState.ts';
import { isSkipIntended } from '../isSkipIntended.ts';
import type { LateStart, PartitionProgress } from './groupProgress.ts';
import { countUnreceived, lossNoteMs } from './judgePartition.ts';
import { listUnreceived } from './listRedeliveries.ts';
import type { Measurement, PartitionView } from './measurePartition.ts';

/** A move to the end is a deliberate seek if it follows the request for the offset later than this. */
const maxStartDelayMs = 10_000;

export class SkipTracker {
  /** The number of partitions that each topic had when the group was first seen to read it. */
  readonly #initialCounts = new Map<string, number>();
  /** The time since which every update has seen a commit of the group. */
  #committedSince: number | undefined;

  deleteTopic(topic: string): void {
    this.#initialCounts.delete(topic);
  }

  /** Call it before the group's partitions are marked. */
  updateGroup({ members, offsets }: GroupState, now: number): void {
    const hasCommit = offsets.some(({ offset }) => offset >= 0);
    this.#committedSince = hasCommit ? (this.#committedSince ?? now) : undefined;
    // A group without members and offsets starts again like a new one.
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
    const fact = { type: 'startedLate', offset, count, ...getCause(skipped) } as const;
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
    if (!isRemoved)
      history.skipped = findRestartSkip(view, measurement, range, this.#committedSince) ?? history.skipped;
    if (committed !== undefined) history.firstStart = undefined;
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

/**
 * Returns undefined until a consumer starts again after messages that have arrived since the group's first
 * start. A group without any commit starts like a new one each time.
 * @param committedSince the time since which the group has had a commit in any partition
 */
function findRestartSkip(
  view: PartitionView,
  { start, isAmbiguous }: Measurement,
  range: PartitionRange,
  committedSince = Infinity,
): LateStart | undefined {
  const { source, group, history, readers } = view;
  const { uncommittedReadAt: readAt, firstStart, skipped } = history;
  if (readAt === undefined || start === undefined || isAmbiguous) return undefined;
  if (firstStart === undefined || firstStart.readAt === readAt || committedSince > readAt) {
    history.firstStart = { offset: start, readAt };
    return undefined;
  }
  const from = Math.max(firstStart.offset, skipped?.offset ?? 0, range.start);
  if (start <= from || start > range.end) return undefined;
  const { recorder, firstOffsetAt = Infinity } =
    readers.findLast((reader) => reader.firstOffset === start) ?? {};
  if (firstOffsetAt > readAt + maxStartDelayMs) return undefined;
  if (recorder?.owner !== group.groupId || isSkipIntended(group.groupId, history.topic)) return undefined;
  const known = { start: Math.max(from, recorder.log.knownFrom), end: start };
  const missed = listUnreceived(readers, known).find((span) => countBefore(view, span, span.end) > 0);
  if (missed === undefined) return undefined;
  const count = (skipped?.count ?? 0) + countBefore(view, missed, start);
  // An earlier skip in the partition keeps its cause, and its place for a reset.
  if (skipped?.count) return { ...skipped, offset: start, count, at: source.now };
  return { offset: start, count, at: source.now, firstOffset: missed.start, isAfterRestart: true };
}

function getCause({ isAfterRemoval, isAfterRestart }: LateStart) {
  if (isAfterRemoval) return { isAfterRemoval };
  return isAfterRestart ? { isAfterRestart } : ({ isInAddedPartition: true } as const);
}

function recount(view: PartitionView, range: PartitionRange, known: LateStart): LateStart {
  if (known.count === 0) return known;
  const { committed = -1, consumer } = view.history;
  // After an offset reset, the messages are waiting again.
  const offset = committed < range.start ? known.offset : Math.min(known.offset, committed);
  const start = Math.max(range.start, known.firstOffset ?? 0);
  // The history drops old deliveries, which must not raise the count.
  const count = Math.min(countBefore(view, { start }, offset), known.count);
  const firstOffset = known.firstOffset === undefined ? undefined : start;
  const client = consumer && { clientId: consumer.clientId, family: consumer.family };
  return { ...known, offset, count, firstOffset, client: client ?? known.client };
}

function countBefore(view: PartitionView, { start }: Pick<PartitionRange, 'start'>, offset: number): number {
  return offset <= start ? 0 : countUnreceived(view, start, offset);
}

function isReadingNormally({ status, isFine, fact }: PartitionProgress): boolean {
  if (status !== 'reading' && status !== 'caught-up') return false;
  if (isFine || fact === undefined || fact.type === 'skippedAhead') return true;
  return fact.type === 'received' && !fact.isSilent;
}
