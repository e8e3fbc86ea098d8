/**
 * Everything that views show of a cluster, as read at one moment, and how it is read. No VS Code, no drawing.
 */
import type { AdminService, PartitionReassignmentInfo } from '../../client/adminService.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { ClusterInfo, GroupDetail, PartitionOffsets } from '../../client/model.ts';
import { readTransactions, type TransactionSnapshot } from './transactionReading.ts';

export interface ClusterSnapshot {
  /** When brokers and topics were told, in milliseconds since the epoch. */
  readonly at: number;
  /** No leader can be elected, and nothing that is said of leaders will change. */
  readonly withoutMajority: boolean;
  readonly cluster: ClusterInfo;
  readonly offsets: readonly PartitionOffsets[];
  readonly groups: readonly GroupSnapshot[];
  /** Partitions on their way to other brokers. */
  readonly moves?: readonly PartitionReassignmentInfo[];
  readonly transactions?: TransactionSnapshot;
}

export interface GroupSnapshot extends GroupDetail {
  /** When its coordinator told of it, in milliseconds since the epoch. */
  readonly at?: number;
  /** It is as it was read earlier: whether it is still there nobody can say until its coordinator answers. */
  readonly lastKnown?: boolean;
}

/** Groups asked for by name in one reading; the others keep until the next. */
const maxGroupLookups = 20;

/** All but brokers and topics, which say whom to ask. */
export type ClusterDetails = Pick<ClusterSnapshot, 'offsets' | 'groups' | 'moves' | 'transactions'>;

export type ReadableCluster = Pick<
  ClusterService,
  'metadata' | 'offsets' | 'describeGroups' | 'describeGroup'
> & { readonly admin: Pick<AdminService, 'listReassignments' | 'describeOpenTransactions'> };

/**
 * @param visibleTopics topics whose offsets are wanted
 * @param previousGroups the groups of the last reading of the same cluster
 * @param transactions those of the last reading
 * @throws {KafkaError} when nobody answers
 */
export async function readClusterDetails(
  service: ReadableCluster,
  cluster: ClusterInfo,
  visibleTopics: readonly string[],
  previousGroups: readonly GroupSnapshot[],
  transactions?: TransactionSnapshot,
): Promise<ClusterDetails> {
  const [offsets, groups, moves, open] = await Promise.all([
    visibleTopics.length === 0 ? [] : service.offsets(visibleTopics),
    readGroups(service, previousGroups),
    mayHaveReassignments(cluster) && hasController(cluster)
      ? service.admin.listReassignments().catch(() => [])
      : [],
    readTransactions(service, transactions),
  ]);
  return { offsets, groups, moves, transactions: open };
}

/**
 * Only a replica that is not in sync may be on its way: nobody is asked otherwise. One whose broker is down
 * may be, too: such a move waits, and somebody will want to cancel it.
 */
function mayHaveReassignments({ topics }: ClusterInfo): boolean {
  return topics.some(({ partitions }) =>
    partitions.some(({ replicas, isr }) => replicas.some((id) => !isr.includes(id))),
  );
}

/** Without a controller, a request to it is retried for seconds, and would delay the whole reading. */
function hasController({ brokers, controllerId, controllerRefused }: ClusterInfo): boolean {
  if (controllerId === -1) return controllerRefused === true;
  return !brokers.some(({ id, unreachable }) => id === controllerId && unreachable);
}

/**
 * A group is listed by its coordinator, and by nobody while that moves to another broker: one that is missing
 * is gone only when its coordinator says so. One that cannot be described now may be known from earlier.
 */
async function readGroups(
  service: ReadableCluster,
  previousGroups: readonly GroupSnapshot[],
): Promise<readonly GroupSnapshot[]> {
  const at = Date.now();
  const described = (await service.describeGroups()).map((group) => ({ ...group, at }));
  const listed = described.filter(({ failure }) => failure?.retriable !== true);
  const names = new Set(listed.map(({ groupId }) => groupId));
  const groupsById = new Map([...described, ...previousGroups].map((group) => [group.groupId, group]));
  const missing = [...groupsById.values()].filter(({ groupId }) => !names.has(groupId));
  const lookups = await Promise.all(
    missing.map((group, index) =>
      index < maxGroupLookups ? lookUpGroup(service, group) : asLastKnown(group),
    ),
  );
  const remaining = lookups.filter(({ state }) => state !== 'Dead');
  return [...listed, ...remaining].toSorted((a, b) => (a.groupId < b.groupId ? -1 : 1));
}

async function lookUpGroup(service: ReadableCluster, group: GroupSnapshot): Promise<GroupSnapshot> {
  try {
    return await service.describeGroup(group.groupId);
  } catch {
    return asLastKnown(group);
  }
}

function asLastKnown(group: GroupSnapshot): GroupSnapshot {
  return group.failure === undefined ? { ...group, lastKnown: true } : group;
}
