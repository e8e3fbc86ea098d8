/**
 * Everything that views show of a cluster, as read at one moment, and how it is read. No VS Code, no drawing.
 */
import type { AdminService, PartitionReassignmentInfo } from '../../client/adminService.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { ClusterInfo, GroupDetail, PartitionOffsets } from '../../client/model.ts';
import { type KnownTransactions, readTransactions } from './transactionReading.ts';

export interface ClusterReading {
  /** When brokers and topics were told, in milliseconds since the epoch. */
  readonly at: number;
  /** No leader can be elected, and nothing that is said of leaders will change. */
  readonly withoutMajority: boolean;
  readonly cluster: ClusterInfo;
  readonly offsets: readonly PartitionOffsets[];
  readonly groups: readonly KnownGroup[];
  /** Partitions on their way to other brokers. */
  readonly moves?: readonly PartitionReassignmentInfo[];
  readonly transactions?: KnownTransactions;
}

export interface KnownGroup extends GroupDetail {
  /** When its coordinator told of it, in milliseconds since the epoch. */
  readonly at?: number;
  /** It is as it was read earlier: whether it is still there nobody can say until its coordinator answers. */
  readonly lastKnown?: boolean;
}

/** Groups asked for by name in one reading; the others keep until the next. */
const mostAsked = 20;

/** All but brokers and topics, which say whom to ask. */
export type ClusterParts = Pick<ClusterReading, 'offsets' | 'groups' | 'moves' | 'transactions'>;

export type ReadableCluster = Pick<
  ClusterService,
  'metadata' | 'offsets' | 'describeGroups' | 'describeGroup'
> & { readonly admin: Pick<AdminService, 'listReassignments' | 'describeOpenTransactions'> };

/**
 * @param shown topics whose offsets are wanted
 * @param before the groups of the last reading of the same cluster
 * @param transactions those of the last reading
 * @throws {KafkaError} when nobody answers
 */
export async function readParts(
  service: ReadableCluster,
  cluster: ClusterInfo,
  shown: readonly string[],
  before: readonly KnownGroup[],
  transactions?: KnownTransactions,
): Promise<ClusterParts> {
  const [offsets, groups, moves, open] = await Promise.all([
    shown.length === 0 ? [] : service.offsets(shown),
    readGroups(service, before),
    mayMove(cluster) && hasController(cluster) ? service.admin.listReassignments().catch(() => []) : [],
    readTransactions(service, transactions),
  ]);
  return { offsets, groups, moves, transactions: open };
}

/**
 * Only a replica that is not in sync may be on its way: nobody is asked otherwise. One whose broker is down
 * may be, too: such a move waits, and somebody will want to cancel it.
 */
function mayMove({ topics }: ClusterInfo): boolean {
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
  before: readonly KnownGroup[],
): Promise<readonly KnownGroup[]> {
  const at = Date.now();
  const answered = (await service.describeGroups()).map((group) => ({ ...group, at }));
  const listed = answered.filter(({ failure }) => failure?.retriable !== true);
  const names = new Set(listed.map(({ groupId }) => groupId));
  const known = new Map([...answered, ...before].map((group) => [group.groupId, group]));
  const missing = [...known.values()].filter(({ groupId }) => !names.has(groupId));
  const answers = await Promise.all(
    missing.map((group, index) => (index < mostAsked ? askFor(service, group) : asLastKnown(group))),
  );
  const others = answers.filter(({ state }) => state !== 'Dead');
  return [...listed, ...others].toSorted((one, other) => (one.groupId < other.groupId ? -1 : 1));
}

async function askFor(service: ReadableCluster, group: KnownGroup): Promise<KnownGroup> {
  try {
    return await service.describeGroup(group.groupId);
  } catch {
    return asLastKnown(group);
  }
}

function asLastKnown(group: KnownGroup): KnownGroup {
  return group.failure === undefined ? { ...group, lastKnown: true } : group;
}
