/** Decides whether a consumer group receives new messages, and whether it has committed all of them. */
import { type ClusterInspector, hasMessagesFrom } from '../../broker/clusterInspector.ts';
import type { GroupSnapshot, NamedPartition } from '../../broker/group/groupSnapshot.ts';
import { checkAssignment } from '../../diagnosis/checkAssignment.ts';
import { formatPartition, isSamePartition } from '../../diagnosis/clusterState.ts';
import type { GroupCondition } from '../control.ts';
import type { FetchIndex } from './fetchIndex.ts';

const maxListedPartitions = 10;

interface GroupSources {
  readonly inspector: ClusterInspector;
  readonly fetches: FetchIndex;
}

/**
 * Returns a description of the group's state, or undefined if the group meets the condition.
 * @throws RangeError if the lag of a share group is requested
 */
export function findGroupObstacle(state: GroupSources, condition: GroupCondition): string | undefined {
  const groups = state.inspector.listGroups();
  const group = groups.find(({ groupId }) => groupId === condition.groupId);
  if (group === undefined)
    return "It does not exist, or its coordinator is down. Check the consumer's group ID and bootstrap servers.";
  if (condition.isCaughtUp && group.kind === 'share')
    throw new RangeError(`"${group.groupId}" is a share group, which commits no offsets. Omit lag.`);
  const hasPartitions = group.members.some(({ assignment }) => assignment.length > 0);
  return (
    checkAssignment(group.state, group.members.length, hasPartitions) ??
    checkFetching(state, group, groups) ??
    (condition.isCaughtUp ? checkLag(state.inspector, group) : undefined)
  );
}

function checkFetching(
  { inspector, fetches }: GroupSources,
  group: GroupSnapshot,
  groups: readonly GroupSnapshot[],
): string | undefined {
  const allMembers = groups.flatMap(({ members }) => members);
  const isPositioned = (clientId: string, assigned: NamedPartition): boolean => {
    const leader = inspector.findLeader(assigned);
    if (leader === undefined) return false;
    // A committed offset already determines where the consumer starts.
    const committed = findCommitted(group, assigned) ?? -1;
    if (committed >= leader.log.logStartOffset && committed <= leader.highWatermark) return true;
    // A fetch does not name its group. If several groups use the client ID, each of them must fetch.
    const owners = allMembers
      .filter((member) => member.clientId === clientId)
      .filter(({ assignment }) => assignment.some((other) => isSamePartition(other, assigned)));
    const times = fetches.listFetchTimes(clientId, leader.topic, assigned.partition);
    return times.length >= owners.length && Math.max(...times) >= fetches.getRebalanceTime(group.groupId);
  };
  const waiting = group.members.flatMap(({ clientId, assignment }) =>
    assignment.filter((assigned) => !isPositioned(clientId, assigned)),
  );
  if (waiting.length === 0) return undefined;
  const names = formatList(waiting.map(formatPartition));
  return `Its state is Stable, but it has not started fetching ${names}. Check that the consumer polls and is not paused.`;
}

function checkLag(inspector: ClusterInspector, group: GroupSnapshot): string | undefined {
  const behind = group.members
    .flatMap(({ assignment }) => assignment)
    .flatMap((assigned) => {
      const leader = inspector.findLeader(assigned);
      if (leader === undefined) return `${formatPartition(assigned)} (no leader)`;
      const committed = findCommitted(group, assigned);
      if (!hasMessagesFrom(leader, committed ?? 0)) return [];
      const lag = committed === undefined ? 'no committed offset' : `lag ${leader.highWatermark - committed}`;
      return `${formatPartition(assigned)} (${lag})`;
    });
  if (behind.length === 0) return undefined;
  return `Its state is Stable, but it has not committed all messages of ${formatList(behind)}.`;
}

function findCommitted({ offsets }: GroupSnapshot, partition: NamedPartition): number | undefined {
  return offsets.find((committed) => isSamePartition(committed, partition))?.offset;
}

function formatList(items: readonly string[]): string {
  const omitted = items.length - maxListedPartitions;
  return `${items.slice(0, maxListedPartitions).join(', ')}${omitted > 0 ? ` and ${omitted} more` : ''}`;
}
