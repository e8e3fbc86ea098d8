/**
 * The cluster's brokers as cards that compare as columns: the same rows for each, whether it runs or not.
 * Pure.
 */
import type { PartitionReassignmentInfo, QuorumInfo, QuorumReplica } from '../../client/adminService.ts';
import type { ClusterInfo, PartitionInfo } from '../../client/model.ts';
import { brokerIds } from '../../clusters/live/brokerIds.ts';
import type { Fault, NodeStatus } from '../../server/control.ts';
import type { BrokerCard, ClusterView, ReplicaRole, TopicChips } from './clusterProtocol.ts';

/** A topic with more has counts in place of chips. */
const maxChips = 12;
const maxTopics = 200;
/** Milliseconds without a word from a voter. */
const voterTimeoutMs = 5_000;

/** What only the embedded cluster tells. */
export interface EmbeddedClusterInfo {
  readonly nodes: readonly NodeStatus[];
  /** Requests a second by the order of the nodes; undefined while nobody can say. */
  requestsPerSecond(index: number): number | undefined;
  /** A fault in words. */
  formatFault(fault: Fault): string;
}

/**
 * @param quorum undefined where nobody says, or where there is none
 * @param embedded undefined for any cluster but the embedded one
 */
export function buildClusterView(
  cluster: ClusterInfo,
  quorum: QuorumInfo | undefined,
  embedded: EmbeddedClusterInfo | undefined,
  moves: readonly PartitionReassignmentInfo[] = [],
): ClusterView {
  const nodes = embedded?.nodes;
  const leader = quorum?.leader ?? cluster.controllerId;
  const partitions = cluster.topics.flatMap((topic) => topic.partitions);
  const targetReplicas = new Map(moves.map(({ topic, partition, to }) => [`${topic}/${partition}`, to]));
  const isUnderReplicated = (topic: string, { partition, replicas, isr }: PartitionInfo): boolean =>
    replicas.some(
      (id) => !isr.includes(id) && targetReplicas.get(`${topic}/${partition}`)?.includes(id) !== true,
    );
  const brokers = brokerIds(cluster, nodes ?? []).map((id) => buildBrokerCard(id, cluster, quorum, embedded));
  const alive = new Set(brokers.filter(({ state }) => state === 'running').map(({ id }) => id));
  return {
    embedded: nodes !== undefined,
    hasQuorum: cluster.hasQuorum !== false,
    leader: brokers.some((card) => card.id === leader && !isConnected(card)) ? -1 : leader,
    isLeaderForbidden: quorum === undefined && cluster.controllerRefused === true,
    epoch: quorum?.epoch ?? -1,
    ...describeVoters(quorum, brokers, nodes),
    brokers,
    underReplicated: cluster.topics.flatMap(({ name, partitions: all }) =>
      all.filter((partition) => isUnderReplicated(name, partition)),
    ).length,
    moving: moves.length,
    withoutLeader: partitions.filter(({ leader }) => !alive.has(leader)).length,
  };
}

/** The embedded cluster is known to let every node vote, also while there is no leader who could tell. */
function describeVoters(
  quorum: QuorumInfo | undefined,
  brokers: readonly BrokerCard[],
  nodes: readonly NodeStatus[] | undefined,
): Pick<ClusterView, 'voters' | 'silentVoters'> {
  if (quorum !== undefined) {
    return {
      voters: quorum.voters.map(({ id }) => id),
      unresponsiveVoters: findUnresponsiveVoters(quorum, brokers),
    };
  }
  const unresponsive = brokers.filter((card) => !isConnected(card)).map(({ id }) => id);
  return nodes === undefined
    ? { voters: [], unresponsiveVoters: [] }
    : { voters: nodes.map(({ nodeId }) => nodeId), unresponsiveVoters: unresponsive };
}

function isConnected({ state, networkFault }: BrokerCard): boolean {
  return state === 'running' && networkFault?.kind !== 'isolated';
}

/**
 * Controllers may be nodes of their own: of those only the leader knows, who hears from each voter every half
 * second.
 */
function findUnresponsiveVoters(
  { leader, voters }: QuorumInfo,
  brokers: readonly BrokerCard[],
): readonly number[] {
  const now = voters.find(({ id }) => id === leader)?.lastFetchTimestamp;
  const isUnresponsive = ({ id, lastFetchTimestamp }: QuorumReplica): boolean => {
    const broker = brokers.find((card) => card.id === id);
    if (broker !== undefined) return !isConnected(broker);
    return now !== undefined && lastFetchTimestamp !== undefined && now - lastFetchTimestamp > voterTimeoutMs;
  };
  return voters.filter(isUnresponsive).map(({ id }) => id);
}

function buildBrokerCard(
  id: number,
  cluster: ClusterInfo,
  quorum: QuorumInfo | undefined,
  embedded: EmbeddedClusterInfo | undefined,
): BrokerCard {
  const broker = cluster.brokers.find((candidate) => candidate.id === id);
  const index = embedded?.nodes.findIndex(({ nodeId }) => nodeId === id) ?? -1;
  const node = embedded?.nodes[index];
  const isReachable = broker !== undefined && broker.unreachable !== true;
  const state = node?.state ?? (isReachable ? 'running' : 'unreachable');
  // Kafka's own topics come last: they are not what one looks for.
  const topics = cluster.topics
    .toSorted((a, b) => Number(a.internal) - Number(b.internal))
    .map((topic) => buildTopicChips(topic.name, topic.internal, topic.partitions, id, state === 'running'))
    .filter((chips) => chips !== undefined);
  const sum = (count: (chips: TopicChips) => number): number =>
    topics.reduce((total, chips) => total + count(chips), 0);
  const leads = sum(({ counts }) => counts.leads);
  const follows = sum(({ counts }) => counts.follows);
  return {
    id,
    address: broker === undefined ? formatAddress(node) : `${broker.host}:${broker.port}`,
    state,
    controller:
      state === 'running' &&
      (quorum?.leader ?? cluster.controllerId) === id &&
      node?.drill?.kind !== 'isolated',
    networkFault: node?.drill ?? null,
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

function buildTopicChips(
  name: string,
  internal: boolean,
  partitions: readonly PartitionInfo[],
  id: number,
  isRunning: boolean,
): TopicChips | undefined {
  const localReplicas = partitions
    .filter(({ replicas }) => replicas.includes(id))
    .map((info) => ({ partition: info.partition, role: getReplicaRole(info, id, isRunning) }));
  if (localReplicas.length === 0) return undefined;
  const count = (...roles: readonly ReplicaRole[]): number =>
    localReplicas.filter(({ role }) => roles.includes(role)).length;
  return {
    name,
    partitions: internal || localReplicas.length > maxChips ? [] : localReplicas,
    counts: { leads: count('leads'), follows: count('follows'), out: count('out', 'off') },
  };
}

function getReplicaRole({ leader, isr }: PartitionInfo, id: number, isRunning: boolean): ReplicaRole {
  if (!isRunning) return 'off';
  if (leader === id) return 'leads';
  return isr.includes(id) ? 'follows' : 'out';
}
