/** Decides whether a consumer group receives new messages, and whether it has committed all of them. */
import { englishFormatter } from '../../../base/formattingLocalizer.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import type { ClusterInspector } from '../../broker/clusterInspector.ts';
import {
  formatMember,
  formatPartition,
  type GroupState,
  isSamePartition,
} from '../../diagnosis/clusterState.ts';
import type { ConnectionIndex } from '../../diagnosis/connections/connectionIndex.ts';
import { checkAssignment, checkCaughtUp, formatList } from '../../diagnosis/progress/findObstacle.ts';
import type { GroupProgress } from '../../diagnosis/progress/groupProgress.ts';
import type { MemberIndex } from '../../diagnosis/progress/memberIndex.ts';
import type { GroupCondition } from '../control.ts';
import type { FetchIndex } from './fetchIndex.ts';

interface GroupSources {
  readonly inspector: ClusterInspector;
  readonly fetches: FetchIndex;
  readonly connections: ConnectionIndex;
  readonly members: MemberIndex;
  readonly groups: readonly GroupState[];
  readProgress(group: GroupState): GroupProgress;
}

/**
 * Returns a description of the group's state, or undefined if the group meets the condition.
 * @throws RangeError if the lag of a share group is requested
 */
export function findGroupObstacle(sources: GroupSources, condition: GroupCondition): string | undefined {
  const group = sources.groups.find(({ groupId }) => groupId === condition.groupId);
  if (group === undefined)
    return "It does not exist, or its coordinator is down. Check the consumer's group ID and bootstrap servers.";
  if (condition.isCaughtUp && group.kind === 'share')
    throw new RangeError(`"${group.groupId}" is a share group, which commits no offsets. Omit lag.`);
  return (
    checkAssignment(group) ??
    checkConnected(sources, group) ??
    checkFetching(sources, group) ??
    (condition.isCaughtUp ? checkCaughtUp(group, sources.readProgress(group), englishFormatter) : undefined)
  );
}

/** A process that ends without leaving its group remains a member until its session expires. */
function checkConnected({ members }: GroupSources, group: GroupState): string | undefined {
  const member = group.members.find(
    ({ memberId, assignment }) => assignment.length > 0 && members.hasLeft(memberId),
  );
  if (member === undefined) return undefined;
  return `Its state is Stable, but the member ${formatMember(member)} has disconnected without leaving. Check that its process is running. It keeps its partitions until its session timeout.`;
}

function checkFetching(
  { inspector, fetches, connections, groups }: GroupSources,
  group: GroupState,
): string | undefined {
  const allMembers = groups.flatMap(({ groupId, members }) =>
    members.map((member) => ({ ...member, groupId })),
  );
  const isPositioned = (clientId: string, assigned: TopicPartition): boolean => {
    const leader = inspector.findLeader(assigned);
    if (leader === undefined) return false;
    // A committed offset already determines where the consumer starts.
    const committed = group.offsets.find((item) => isSamePartition(item, assigned))?.offset ?? -1;
    if (committed >= leader.log.logStartOffset && committed <= leader.highWatermark) return true;
    const ownerGroupIds = allMembers
      .filter((member) => member.clientId === clientId)
      .filter(({ assignment }) => assignment.some((other) => isSamePartition(other, assigned)))
      .map(({ groupId }) => groupId);
    const latest = fetches.listFetches(clientId, leader.topic, assigned.partition);
    const fetchedAt = connections.findFetchTime(group.groupId, latest, ownerGroupIds);
    return fetchedAt !== undefined && fetchedAt >= fetches.getRebalanceTime(group.groupId);
  };
  const waiting = group.members.flatMap(({ clientId, assignment }) =>
    assignment.filter((assigned) => !isPositioned(clientId, assigned)),
  );
  if (waiting.length === 0) return undefined;
  const names = formatList(waiting.map(formatPartition));
  return `Its state is Stable, but it has not started fetching ${names}. Check that the consumer polls and is not paused.`;
}
