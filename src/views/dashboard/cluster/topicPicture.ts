/** Builds the picture of a topic from one reading of the cluster. Pure. */
import { listIsrShortages } from '../../../client/admin/minInsyncReplicas.ts';
import type { PartitionReassignmentInfo } from '../../../client/adminService.ts';
import type { PartitionOffsets, TopicInfo } from '../../../client/model.ts';
import type { PartitionReplicas, ReplicaOffset } from '../../../cluster/server/control.ts';
import type { GroupTopicSnapshot } from '../groups/groupsProtocol.ts';
import { createUnderReplicatedTest } from './clusterView.ts';
import { buildPictureGroup } from './pictureGroup.ts';
import type { PicturePartition, PictureReplica, TopicPicture, TopicProblems } from './pictureProtocol.ts';

export interface PictureInput extends Pick<TopicPicture, 'publishers' | 'groups' | 'successor' | 'asOf'> {
  readonly topic: TopicInfo;
  /** The shown partitions. */
  readonly replicas: readonly PartitionReplicas[];
  readonly runningBrokers: ReadonlySet<number>;
  readonly reassignments: readonly PartitionReassignmentInfo[];
  readonly minInsyncReplicas?: number | undefined;
  readonly growingPartitions: ReadonlySet<number>;
  /** The only source of lag, rates and status, so that the picture agrees with Groups. */
  readonly group: GroupTopicSnapshot | null;
  readonly isGroupStale: boolean;
}

/** There are as many partition styles, so that no colour repeats on a page. */
const pageSize = 6;
const minSpan = 100;

export function buildTopicPicture(input: PictureInput): TopicPicture {
  const { topic, group, publishers, groups, successor, asOf } = input;
  const partitions = input.replicas.map((replicas) => buildPartition(replicas, input));
  const shown = partitions.map(({ partition }) => partition);
  const isStale = input.isGroupStale || !input.runningBrokers.has(group?.coordinator ?? -1);
  return {
    topic: topic.name,
    partitionCount: topic.partitions.length,
    pageSize,
    partitions,
    span: roundUpSpan(Math.max(0, ...partitions.map(measureLargestGap))),
    publishers,
    groups,
    group: group && buildPictureGroup(group, shown, isStale),
    successor,
    problems: countProblems(input),
    asOf,
  };
}

function countProblems(input: PictureInput): TopicProblems {
  const { name, partitions } = input.topic;
  const isUnderReplicated = createUnderReplicatedTest(input.reassignments);
  const underReplicated = partitions.filter((partition) => isUnderReplicated(name, partition));
  return {
    withoutLeader: partitions.filter(({ leader }) => !input.runningBrokers.has(leader)).length,
    belowMinIsr: listIsrShortages(underReplicated, input.minInsyncReplicas).length,
    underReplicated: underReplicated.length,
  };
}

/** Lists the page that contains the partition, or the last page if the topic has fewer partitions. */
export function listPagePartitions({ partitions }: TopicInfo, partition: number): readonly number[] {
  const last = Math.max(0, partitions.length - 1);
  const first = Math.floor(Math.min(partition, last) / pageSize) * pageSize;
  return Array.from({ length: Math.min(pageSize, partitions.length - first) }, (_, index) => first + index);
}

/** Returns the replicas as any Kafka reports them. Only the leader has an offset, its high watermark. */
export function toReportedReplicas(
  topic: TopicInfo,
  page: readonly number[],
  offsets: readonly PartitionOffsets[],
): readonly PartitionReplicas[] {
  return page
    .flatMap((id) => topic.partitions.find(({ partition }) => partition === id) ?? [])
    .map(({ partition, leader, isr, replicas }) => {
      const high = offsets.find((offset) => offset.partition === partition)?.high ?? null;
      const toReplica = (nodeId: number): ReplicaOffset => {
        const isLeading = nodeId === leader;
        return { nodeId, isLeading, endOffset: isLeading ? high : null };
      };
      return { partition, leader, isr, replicas: replicas.map(toReplica) };
    });
}

export function findLeaderEnd({ leader, replicas }: PartitionReplicas): number | null {
  return replicas.find(({ nodeId }) => nodeId === leader)?.endOffset ?? null;
}

function buildPartition(state: PartitionReplicas, input: PictureInput): PicturePartition {
  const { partition } = state;
  const row = input.group?.partitions.find((candidate) => candidate.partition === partition);
  const hasLeader = input.runningBrokers.has(state.leader);
  const leaderEnd = hasLeader ? findLeaderEnd(state) : null;
  return {
    partition,
    isGrowing: hasLeader && input.growingPartitions.has(partition),
    lag: row?.lag ?? null,
    isApproximate: row?.isApproximate ?? false,
    replicas: state.replicas.map((replica) => ({
      broker: replica.nodeId,
      role: getRole(replica, state, input),
      endOffset: replica.endOffset,
      behind: leaderEnd === null || replica.endOffset === null ? null : leaderEnd - replica.endOffset,
    })),
  };
}

function getRole(
  { nodeId, isLeading }: ReplicaOffset,
  { partition, leader, isr }: PartitionReplicas,
  { topic, runningBrokers, reassignments }: PictureInput,
): PictureReplica['role'] {
  if (!runningBrokers.has(nodeId)) return 'offline';
  if (nodeId === leader) return 'leader';
  if (isLeading) return 'oldLeader';
  if (isr.includes(nodeId)) return 'follower';
  const move = reassignments.find((move) => move.topic === topic.name && move.partition === partition);
  return move?.to.includes(nodeId) ? 'adding' : 'outOfSync';
}

/** Omits the replicas outside the ISR. Their gap can be the whole log, which would make the lag invisible. */
function measureLargestGap({ replicas, lag }: PicturePartition): number {
  const ahead = Math.max(0, ...replicas.map(({ behind }) => -(behind ?? 0)));
  const gaps = replicas.filter(({ role }) => role === 'follower').map(({ behind }) => behind ?? 0);
  return ahead + Math.max(lag ?? 0, ...gaps);
}

/** Returns 100, 200, 500, 1,000 and so on. With a continuous scale, a growing lag would look constant. */
function roundUpSpan(gap: number): number {
  const magnitude = 10 ** Math.floor(Math.log10(Math.max(gap, minSpan)));
  return magnitude * ([1, 2, 5].find((step) => step * magnitude > gap) ?? 10);
}
