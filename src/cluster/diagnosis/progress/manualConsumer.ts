/** Recognizes a consumer that assigns its partitions itself, and commits without being a member. */
import type { ProgressSource } from '../clusterState.ts';
import type { Reader } from '../history/reader.ts';
import type { PartitionView } from './measurePartition.ts';
import type { PartitionHistory } from './partitionHistory.ts';
import type { ReaderIndex } from './readerIndex.ts';

interface EmptyGroup {
  /** The time of the first update without members. */
  readonly emptySince: number;
  /** The end of the last membership, or 0 if none was observed. */
  readonly endedAt: number;
  readonly committerId: string | undefined;
}

const maxCommitAgeMs = 30_000;

export function hasManualConsumer({ source, group, history, readers }: PartitionView): boolean {
  if (history.consumer !== undefined) return false;
  // A single change of the commit can be an offset reset.
  if (!source.reportsFetches) return source.now - (history.previousAdvancedAt ?? 0) <= maxCommitAgeMs;
  return readers.some((reader) => isFetchingFor(reader, group.groupId, source.now));
}

/**
 * Returns the consumer that has taken over a partition since the group became empty. Fetches alone do not
 * prove one, because the connections of a former member can stay open.
 */
export function findManualConsumer(
  { now, reportsFetches }: ProgressSource,
  readers: ReaderIndex,
  history: PartitionHistory,
  { emptySince, endedAt, committerId }: EmptyGroup,
): { readonly clientId: string | undefined } | undefined {
  const { groupId, nonMemberRead, previousAdvancedAt = 0 } = history;
  const isCommitting = previousAdvancedAt > emptySince;
  if (!reportsFetches) return isCommitting ? { clientId: undefined } : undefined;
  const listFetching = (clientId: string): readonly Reader[] =>
    readers.list(history, clientId, groupId).filter((reader) => isFetchingFor(reader, groupId, now));
  if (isCommitting && committerId !== undefined && listFetching(committerId).length > 0)
    return { clientId: committerId };
  if (nonMemberRead === undefined || nonMemberRead.at < endedAt) return undefined;
  const hasStarted = listFetching(nonMemberRead.clientId).some(
    ({ startedAt, connection }) => startedAt >= endedAt && connection.groupIds.length === 1,
  );
  return hasStarted ? nonMemberRead : undefined;
}

function isFetchingFor(reader: Reader, groupId: string, now: number): boolean {
  return reader.isFetching(now) && reader.connection.groupIds.includes(groupId);
}
