/** Builds the state of the quorum and the brokers for the Cluster view. */

import { partitionKey } from '../../../base/kafka/topicPartition.ts';
import type { PartitionReassignmentInfo, QuorumInfo, QuorumReplica } from '../../../client/adminService.ts';
import type { ClusterInfo, PartitionInfo } from '../../../client/model.ts';
import type { Fault, NodeStatus } from '../../../cluster/server/control.ts';
import { isIsolatedFromQuorum } from '../../../services/clusters/embedded/majority.ts';
import { listBrokerIds } from '../../../services/clusters/live/listBrokerIds.ts';
import type {
  BrokerSummary,
  BrokerTopic,
  ClusterView,
  PartitionCounts,
  ReplicaRole,
} from './clusterProtocol.ts';

/** If a topic has more replicas on a broker, the details show only their number. */
const maxListedPartitions = 12;
const maxTopics = 200;
/** A voter is unresponsive if it has not fetched for this long. */
const voterTimeoutMs = 5_000;

/** Information that only an Eddy cluster provides. */
export interface EmbeddedClusterInfo {
  /** True if another process runs the cluster. */
  readonly isAttached?: boolean;
  readonly nodes: readonly NodeStatus[];
  readonly isRegistryUnavailable?: true | undefined;
  /** Returns the request rate of the node at this index of `nodes`, or undefined if it is not known yet. */
  requestsPerSecond(index: number): number | undefined;
  formatFault(fault: Fault): string;
}

/**
 * @param quorum undefined if the quorum is unknown or the cluster has none.
 * @param embedded undefined unless the cluster is embedded, or is an attached Eddy.
 */
export function buildClusterView(
  cluster: ClusterInfo,
  quorum: QuorumInfo | undefined,
  embedded: EmbeddedClusterInfo | undefined,
  reassignments: readonly PartitionReassignmentInfo[] = [],
): ClusterView {
  const nodes = embedded?.nodes;
  const leader = quorum?.leader ?? cluster.controllerId;
  const brokers = listBrokerIds(cluster, nodes ?? []).map((id) =>
    buildBrokerSummary(id, cluster, quorum, embedded),
  );
  const runningBrokerIds = new Set(brokers.filter(({ state }) => state === 'running').map(({ id }) => id));
  return {
    embedded: embedded !== undefined && embedded.isAttached !== true,
    isControllable: embedded !== undefined,
    ...(embedded?.isRegistryUnavailable && { isRegistryUnavailable: true }),
    hasQuorum: cluster.hasQuorum !== false,
    leader: brokers.some((broker) => broker.id === leader && !isConnected(broker, brokers)) ? -1 : leader,
    isLeaderForbidden: quorum === undefined && cluster.isControllerAccessDenied === true,
    epoch: quorum?.epoch ?? -1,
    ...describeVoters(quorum, brokers, nodes),
    brokers,
    underReplicated: countPartitions(cluster, createUnderReplicatedTest(reassignments)),
    moving: reassignments.length,
    withoutLeader: countPartitions(cluster, (_topic, { leader }) => !runningBrokerIds.has(leader)),
  };
}

/** The target replicas of a reassignment do not count as out of sync. */
export function createUnderReplicatedTest(
  reassignments: readonly PartitionReassignmentInfo[],
): (topic: string, partition: PartitionInfo) => boolean {
  const targetReplicas = new Map(
    reassignments.map(({ topic, partition, to }) => [partitionKey(topic, partition), to]),
  );
  return (topic, { partition, replicas, isr }) =>
    replicas.some(
      (id) => !isr.includes(id) && targetReplicas.get(partitionKey(topic, partition))?.includes(id) !== true,
    );
}

function countPartitions(
  { topics }: ClusterInfo,
  matches: (topic: string, partition: PartitionInfo) => boolean,
): PartitionCounts {
  const counts = { user: 0, internal: 0 };
  for (const { name, internal, partitions } of topics)
    counts[internal ? 'internal' : 'user'] += partitions.filter((partition) =>
      matches(name, partition),
    ).length;
  return counts;
}

/**
 * Lists the voters. Every node of the embedded cluster is a voter, so its voters are known even without a
 * leader.
 */
function describeVoters(
  quorum: QuorumInfo | undefined,
  brokers: readonly BrokerSummary[],
  nodes: readonly NodeStatus[] | undefined,
): Pick<ClusterView, 'voters' | 'unresponsiveVoters'> {
  if (quorum !== undefined) {
    return {
      voters: quorum.voters.map(({ id }) => id),
      unresponsiveVoters: findUnresponsiveVoters(quorum, brokers),
    };
  }
  const unresponsive = brokers.filter((broker) => !isConnected(broker, brokers)).map(({ id }) => id);
  return nodes === undefined
    ? { voters: [], unresponsiveVoters: [] }
    : { voters: nodes.map(({ nodeId }) => nodeId), unresponsiveVoters: unresponsive };
}

function isConnected({ state, networkFault }: BrokerSummary, brokers: readonly BrokerSummary[]): boolean {
  return state === 'running' && !isIsolatedFromQuorum(networkFault, brokers.length);
}

/**
 * Returns the IDs of unresponsive voters. A dedicated controller is not a broker with a state, so the
 * function checks the time of its last fetch from the leader instead. Voters normally fetch every 500 ms.
 */
function findUnresponsiveVoters(
  { leader, voters }: QuorumInfo,
  brokers: readonly BrokerSummary[],
): readonly number[] {
  const now = voters.find(({ id }) => id === leader)?.lastFetchTimestamp;
  const isUnresponsive = ({ id, lastFetchTimestamp }: QuorumReplica): boolean => {
    const broker = brokers.find((candidate) => candidate.id === id);
    if (broker !== undefined) return !isConnected(broker, brokers);
    return now !== undefined && lastFetchTimestamp !== undefined && now - lastFetchTimestamp > voterTimeoutMs;
  };
  return voters.filter(isUnresponsive).map(({ id }) => id);
}

function buildBrokerSummary(
  id: number,
  cluster: ClusterInfo,
  quorum: QuorumInfo | undefined,
  embedded: EmbeddedClusterInfo | undefined,
): BrokerSummary {
  const broker = cluster.brokers.find((candidate) => candidate.id === id);
  const index = embedded?.nodes.findIndex(({ nodeId }) => nodeId === id) ?? -1;
  const node = embedded?.nodes[index];
  const isReachable = broker !== undefined && broker.unreachable !== true;
  const state = node?.state ?? (isReachable ? 'running' : 'unreachable');
  // Internal topics come last, because users rarely look for them.
  const topics = cluster.topics
    .toSorted((a, b) => Number(a.internal) - Number(b.internal))
    .map((topic) => buildBrokerTopic(topic.name, topic.internal, topic.partitions, id, state === 'running'))
    .filter((topic) => topic !== undefined);
  const internalNames = new Set(cluster.topics.filter(({ internal }) => internal).map(({ name }) => name));
  const userTopics = topics.filter(({ name }) => !internalNames.has(name));
  const sum = (count: (topic: BrokerTopic) => number): number =>
    userTopics.reduce((total, topic) => total + count(topic), 0);
  const leads = sum(({ counts }) => counts.leads);
  const follows = sum(({ counts }) => counts.follows);
  return {
    id,
    address: broker === undefined ? formatAddress(node) : `${broker.host}:${broker.port}`,
    state,
    controller:
      state === 'running' &&
      (quorum?.leader ?? cluster.controllerId) === id &&
      !isIsolatedFromQuorum(node?.networkFault, embedded?.nodes.length ?? 0),
    networkFault: node?.networkFault ?? null,
    faults: node?.faults?.map((fault) => embedded?.formatFault(fault) ?? fault.api) ?? [],
    requestsPerSecond: embedded?.requestsPerSecond(index) ?? null,
    quorumLag: quorum?.voters.find((voter) => voter.id === id)?.lag ?? null,
    replicas: leads + follows + sum(({ counts }) => counts.out),
    leads,
    inSync: leads + follows,
    topics: topics.slice(0, maxTopics),
  };
}

function formatAddress(node: NodeStatus | undefined): string {
  return node === undefined ? '' : `127.0.0.1:${node.port}`;
}

function buildBrokerTopic(
  name: string,
  internal: boolean,
  partitions: readonly PartitionInfo[],
  id: number,
  isRunning: boolean,
): BrokerTopic | undefined {
  const localReplicas = partitions
    .filter(({ replicas }) => replicas.includes(id))
    .map((info) => ({ partition: info.partition, role: getReplicaRole(info, id, isRunning) }));
  if (localReplicas.length === 0) return undefined;
  const count = (...roles: readonly ReplicaRole[]): number =>
    localReplicas.filter(({ role }) => roles.includes(role)).length;
  return {
    name,
    partitions: internal || localReplicas.length > maxListedPartitions ? [] : localReplicas,
    counts: { leads: count('leads'), follows: count('follows'), out: count('out', 'off') },
  };
}

function getReplicaRole({ leader, isr }: PartitionInfo, id: number, isRunning: boolean): ReplicaRole {
  if (!isRunning) return 'off';
  if (leader === id) return 'leads';
  return isr.includes(id) ? 'follows' : 'out';
}
