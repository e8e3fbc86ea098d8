/** Infers the possible groups of a connection from its first fetch of a partition. */
import type { Fetched, OffsetRead } from '../events.ts';
import type { Connection } from './connection.ts';
import type { GroupCandidates } from './connectionIndex.ts';

/** The earlier activity in the partition, with the client ID of the fetch. */
interface PartitionActivity {
  /** The OffsetFetch requests that no fetch has followed yet. */
  readonly offsetReads: readonly OffsetRead[];
  /** The connections that have read up to the offset of the fetch, unless their member was removed. */
  readonly predecessors: readonly Connection[];
  /** Returns the groups that own the partition without a reader. It can be slow. */
  listIdleOwners(): readonly string[];
}

/** The longest time from an OffsetFetch request to the consumer's first fetch. */
const maxStartDelayMs = 30_000;

/** Yields the most reliable candidates first. */
export function* listGroupCandidates(fetch: Fetched, activity: PartitionActivity): Iterable<GroupCandidates> {
  const starting = activity.offsetReads.filter(({ at }) => fetch.at - at <= maxStartDelayMs);
  const atOffset = starting.filter(({ offset = fetch.offset }) => offset === fetch.offset);
  yield { evidence: 'start', groupIds: atOffset.map(({ groupId }) => groupId) };
  yield { evidence: 'start', groupIds: starting.map(({ groupId }) => groupId) };
  yield { evidence: 'position', groupIds: listContinuedGroups(fetch, activity.predecessors) };
  // A request for all offsets of a group does not name the partitions without a commit.
  yield { evidence: 'start', groupIds: activity.listIdleOwners() };
}

/**
 * A consumer continues on another connection after a disconnect or a leader change. It never reads a
 * partition on two connections to one broker, so the second one belongs to another program, such as kcat.
 */
function listContinuedGroups({ client }: Fetched, predecessors: readonly Connection[]): readonly string[] {
  const parallel = predecessors.filter(
    (other) => !other.isClosed && client.brokerId !== undefined && other.client.brokerId === client.brokerId,
  );
  const isStillReading = (groupId: string): boolean => {
    const possible = parallel.filter(({ groupIds }) => groupIds.includes(groupId));
    // Groups that cannot be distinguished need one connection each.
    return possible.some(({ groupIds }) => groupIds.length <= possible.length);
  };
  return predecessors.flatMap(({ groupIds }) => groupIds).filter((groupId) => !isStillReading(groupId));
}
