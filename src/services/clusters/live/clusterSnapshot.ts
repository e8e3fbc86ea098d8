/** A snapshot of the cluster data that the views show, and the requests that read it. */

import type { AdminService, PartitionReassignmentInfo } from '../../../client/adminService.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import type { ProgressReader } from '../../../client/diagnosis/progressReader.ts';
import type { ClusterInfo, GroupDetail, PartitionOffsets, TopicInfo } from '../../../client/model.ts';
import type { PartitionMessageCount } from '../../../cluster/diagnosis/clusterState.ts';
import { needsAttention } from '../../../cluster/diagnosis/progress/needsAttention.ts';
import { type OpenTransactions, readTransactions } from './openTransactions.ts';
import type { TopicDetails, TopicDetailsAdmin } from './topicDetails.ts';

export interface ClusterSnapshot {
  /** The time of the last poll, in milliseconds since the epoch. */
  readonly at: number;
  /**
   * True if the controller quorum has no majority. No leader can be elected, so the leaders in the metadata
   * will not change.
   */
  readonly withoutMajority: boolean;
  readonly cluster: ClusterInfo;
  readonly offsets: readonly PartitionOffsets[];
  /** The number of messages in the partitions of `offsets`. A partition is missing if it is unknown. */
  readonly messageCounts?: readonly PartitionMessageCount[];
  readonly groups: readonly PolledGroup[];
  /** True if a broker failed to list its groups. */
  readonly isGroupListPartial?: boolean;
  /** The partition reassignments in progress. */
  readonly reassignments?: readonly PartitionReassignmentInfo[];
  readonly transactions?: OpenTransactions;
  /** The time of each topic's `offsets`. Undefined on a local cluster, where every poll reads all of them. */
  readonly offsetsAt?: ReadonlyMap<string, number>;
  /** The time of the complete topic list. Undefined on a local cluster. */
  readonly topicsAt?: number;
  /** The size and retention of the `detailedTopics` that have been read. */
  readonly topicDetails?: ReadonlyMap<string, TopicDetails>;
}

export interface PolledGroup extends GroupDetail {
  /** The time of the coordinator's response (ms since the epoch). Unset if each poll confirms the group. */
  readonly at?: number;
  /** The time at which the time lag was exact. `advanceTimeLag` returns it for a later time. */
  readonly timeLagAt?: number;
  /** True if the group is listed but has not been read yet. It has a `failure`, which is not an error. */
  readonly isPending?: boolean;
  /** True if the data is from an earlier snapshot, because the coordinator is not responding. */
  readonly lastKnown?: boolean;
  /** The last progress of such a group, if it needed attention. An outage does not fix its problem. */
  readonly lastWarning?: GroupDetail['progress'];
}

const maxFreshAgeMs = 30_000;

/** Returns true if data from the time `at` is so old that a view must show its age. */
export function isStale(snapshot: Pick<ClusterSnapshot, 'at'>, at: number | undefined): at is number {
  return at !== undefined && snapshot.at - at > maxFreshAgeMs;
}

/** Omits old offsets, which would distort the rates. */
export function listFreshOffsets(
  snapshot: ClusterSnapshot,
  topics: readonly string[],
): readonly PartitionOffsets[] {
  const fresh = topics.filter((topic) => !isStale(snapshot, snapshot.offsetsAt?.get(topic)));
  return snapshot.offsets.filter(({ topic }) => fresh.includes(topic));
}

/**
 * A group that is missing from the group list is described with a separate request. This is the maximum
 * number of such requests per snapshot. The other missing groups keep their last known state.
 */
const maxGroupLookups = 1_000;
const lookupBatchSize = 20;

/** The parts of a snapshot that are read after the metadata. */
export type ClusterDetails = Pick<
  ClusterSnapshot,
  'offsets' | 'messageCounts' | 'groups' | 'reassignments' | 'transactions' | 'offsetsAt' | 'topicsAt'
>;

export type ReadableCluster = Pick<
  ClusterService,
  | 'profile'
  | 'eddy'
  | 'metadata'
  | 'offsets'
  | 'read'
  | 'describeGroups'
  | 'describeGroup'
  | 'isGroupListPartial'
> & {
  readonly admin: Pick<AdminService, 'listDeniedTopics' | 'listReassignments' | 'describeOpenTransactions'> &
    TopicDetailsAdmin;
};

/**
 * Reads the offsets, groups, reassignments and transactions.
 * @param visibleTopics the topics whose offsets are read
 * @param previousGroups the groups of this cluster's previous snapshot
 * @param previousTransactions the transactions of the previous snapshot
 * @throws {KafkaError} if no broker responds
 */
export async function readClusterDetails(
  service: ReadableCluster,
  cluster: ClusterInfo,
  visibleTopics: readonly string[],
  previousGroups: readonly PolledGroup[],
  previousTransactions?: OpenTransactions,
): Promise<ClusterDetails> {
  const [offsets, groups, reassignments, transactions] = await Promise.all([
    // One dead broker can lead all visible partitions. Their offsets are then unknown, but the cluster is up.
    visibleTopics.length === 0 ? [] : service.offsets(visibleTopics).catch(() => []),
    readGroups(service, previousGroups),
    readReassignments(service, cluster),
    readTransactions(service, previousTransactions),
  ]);
  return { offsets, groups, reassignments, transactions };
}

/**
 * Adds the progress of the groups and the message counts. After an error they are missing, so that the views
 * show them as unknown.
 */
export async function addProgress(reader: ProgressReader, details: ClusterDetails): Promise<ClusterDetails> {
  const current = details.groups.filter(({ lastKnown }) => lastKnown !== true);
  const [measured, messageCounts] = await Promise.all([
    reader.addProgress(current).catch(() => current),
    reader.countMessages(details.offsets).catch(() => []),
  ]);
  const measuredById = new Map(measured.map((group) => [group.groupId, group]));
  const groups = details.groups.map((group) => measuredById.get(group.groupId) ?? group);
  return { ...details, groups, messageCounts };
}

/**
 * Requests the reassignments only if a replica is out of sync. Replicas on a broker that is down count too,
 * because the user may need to cancel a reassignment that is stalled on that broker.
 */
export async function readReassignments(
  service: ReadableCluster,
  cluster: ClusterInfo,
): Promise<readonly PartitionReassignmentInfo[]> {
  if (!cluster.topics.some(hasLaggingReplica) || !hasController(cluster)) return [];
  return await service.admin.listReassignments().catch(() => []);
}

export function hasLaggingReplica({ partitions }: TopicInfo): boolean {
  return partitions.some(({ replicas, isr }) => replicas.some((id) => !isr.includes(id)));
}

/**
 * Returns false if the controller is known to be unavailable. A request to the controller would then be
 * retried for seconds, and would delay the whole snapshot.
 */
function hasController({ brokers, controllerId, isControllerAccessDenied }: ClusterInfo): boolean {
  if (controllerId === -1) return isControllerAccessDenied === true;
  return !brokers.some(({ id, unreachable }) => id === controllerId && unreachable);
}

/**
 * Reads all groups. While a group moves to another coordinator, it is missing from the group list. A missing
 * group is therefore removed only if its coordinator reports the state Dead. A group that cannot be described
 * keeps its last known state.
 */
async function readGroups(
  service: ReadableCluster,
  previousGroups: readonly PolledGroup[],
): Promise<readonly PolledGroup[]> {
  const at = Date.now();
  const describedGroups = (await service.describeGroups()).map((group) => ({ ...group, at }));
  const currentGroups = describedGroups.filter(({ failure }) => failure?.retriable !== true);
  const currentGroupIds = new Set(currentGroups.map(({ groupId }) => groupId));
  const groupsById = new Map([...describedGroups, ...previousGroups].map((group) => [group.groupId, group]));
  const missingGroups = [...groupsById.values()].filter(({ groupId }) => !currentGroupIds.has(groupId));
  const lookups = await lookUpGroups(service, missingGroups);
  const remainingGroups = lookups.filter(({ state }) => state !== 'Dead');
  return [...currentGroups, ...remainingGroups].toSorted((a, b) => (a.groupId < b.groupId ? -1 : 1));
}

/** Continues only while all groups were deleted, so that an outage costs one batch of requests. */
async function lookUpGroups(
  service: ReadableCluster,
  groups: readonly PolledGroup[],
): Promise<readonly PolledGroup[]> {
  const results: PolledGroup[] = [];
  const maxCount = Math.min(groups.length, maxGroupLookups);
  while (results.length < maxCount && results.every(({ state }) => state === 'Dead')) {
    const batch = groups.slice(results.length, results.length + lookupBatchSize);
    results.push(...(await Promise.all(batch.map((group) => lookUpGroup(service, group)))));
  }
  return [...results, ...groups.slice(results.length).map(asLastKnown)];
}

async function lookUpGroup(service: ReadableCluster, group: PolledGroup): Promise<PolledGroup> {
  try {
    return await service.describeGroup(group.groupId);
  } catch {
    return asLastKnown(group);
  }
}

/** Returns the group as the views show it: without a coordinator, its last warning replaces its progress. */
export function withLastWarning(group: PolledGroup): PolledGroup {
  return group.lastWarning === undefined ? group : { ...group, progress: group.lastWarning };
}

export function asLastKnown(group: PolledGroup): PolledGroup {
  if (group.failure !== undefined) return group;
  const lastWarning = needsAttention(group.progress) ? group.progress : group.lastWarning;
  return { ...group, lastKnown: true, progress: undefined, lastWarning };
}
