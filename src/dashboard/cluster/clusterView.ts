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
const mostChips = 12;
const mostTopics = 200;
/** Milliseconds without a word from a voter. */
const silence = 5_000;

/** What only the embedded cluster tells. */
export interface OwnFacts {
  readonly nodes: readonly NodeStatus[];
  /** Requests a second by the order of the nodes; undefined while nobody can say. */
  requestsPerSecond(index: number): number | undefined;
  /** A fault in words. */
  faultWords(fault: Fault): string;
}

/**
 * @param quorum undefined where nobody says, or where there is none
 * @param own undefined for any cluster but the embedded one
 */
export function clusterView(
  cluster: ClusterInfo,
  quorum: QuorumInfo | undefined,
  own: OwnFacts | undefined,
  moves: readonly PartitionReassignmentInfo[] = [],
): ClusterView {
  const nodes = own?.nodes;
  const leader = quorum?.leader ?? cluster.controllerId;
  const partitions = cluster.topics.flatMap((topic) => topic.partitions);
  const goals = new Map(moves.map(({ topic, partition, to }) => [`${topic}/${partition}`, to]));
  const isBehind = (topic: string, { partition, replicas, isr }: PartitionInfo): boolean =>
    replicas.some((id) => !isr.includes(id) && goals.get(`${topic}/${partition}`)?.includes(id) !== true);
  const brokers = brokerIds(cluster, nodes ?? []).map((id) => cardOf(id, cluster, quorum, own));
  const alive = new Set(brokers.filter(({ state }) => state === 'running').map(({ id }) => id));
  return {
    embedded: nodes !== undefined,
    hasQuorum: cluster.hasQuorum !== false,
    leader: brokers.some((card) => card.id === leader && !isInTouch(card)) ? -1 : leader,
    leaderRefused: quorum === undefined && cluster.controllerRefused === true,
    epoch: quorum?.epoch ?? -1,
    ...votersOf(quorum, brokers, nodes),
    brokers,
    underReplicated: cluster.topics.flatMap(({ name, partitions: all }) =>
      all.filter((one) => isBehind(name, one)),
    ).length,
    moving: moves.length,
    withoutLeader: partitions.filter(({ leader }) => !alive.has(leader)).length,
  };
}

/** The embedded cluster is known to let every node vote, also while there is no leader who could tell. */
function votersOf(
  quorum: QuorumInfo | undefined,
  brokers: readonly BrokerCard[],
  nodes: readonly NodeStatus[] | undefined,
): Pick<ClusterView, 'voters' | 'silentVoters'> {
  if (quorum !== undefined) {
    return { voters: quorum.voters.map(({ id }) => id), silentVoters: silentVoters(quorum, brokers) };
  }
  const silent = brokers.filter((card) => !isInTouch(card)).map(({ id }) => id);
  return nodes === undefined
    ? { voters: [], silentVoters: [] }
    : { voters: nodes.map(({ nodeId }) => nodeId), silentVoters: silent };
}

function isInTouch({ state, drill }: BrokerCard): boolean {
  return state === 'running' && drill?.kind !== 'isolated';
}

/**
 * Controllers may be nodes of their own: of those only the leader knows, who hears from each voter every half
 * second.
 */
function silentVoters({ leader, voters }: QuorumInfo, brokers: readonly BrokerCard[]): readonly number[] {
  const now = voters.find(({ id }) => id === leader)?.lastFetchTimestamp;
  const isSilent = ({ id, lastFetchTimestamp }: QuorumReplica): boolean => {
    const broker = brokers.find((card) => card.id === id);
    if (broker !== undefined) return !isInTouch(broker);
    return now !== undefined && lastFetchTimestamp !== undefined && now - lastFetchTimestamp > silence;
  };
  return voters.filter(isSilent).map(({ id }) => id);
}

function cardOf(
  id: number,
  cluster: ClusterInfo,
  quorum: QuorumInfo | undefined,
  own: OwnFacts | undefined,
): BrokerCard {
  const broker = cluster.brokers.find((one) => one.id === id);
  const index = own?.nodes.findIndex(({ nodeId }) => nodeId === id) ?? -1;
  const node = own?.nodes[index];
  const isThere = broker !== undefined && broker.unreachable !== true;
  const state = node?.state ?? (isThere ? 'running' : 'unreachable');
  // Kafka's own topics come last: they are not what one looks for.
  const topics = cluster.topics
    .toSorted((one, other) => Number(one.internal) - Number(other.internal))
    .map((topic) => chipsOf(topic.name, topic.internal, topic.partitions, id, state === 'running'))
    .filter((chips) => chips !== undefined);
  const sum = (count: (chips: TopicChips) => number): number =>
    topics.reduce((total, chips) => total + count(chips), 0);
  const leads = sum(({ counts }) => counts.leads);
  const follows = sum(({ counts }) => counts.follows);
  return {
    id,
    address: broker === undefined ? addressOf(node) : `${broker.host}:${broker.port}`,
    state,
    controller:
      state === 'running' &&
      (quorum?.leader ?? cluster.controllerId) === id &&
      node?.drill?.kind !== 'isolated',
    drill: node?.drill ?? null,
    faults: node?.faults?.map((fault) => own?.faultWords(fault) ?? fault.api) ?? [],
    requestsPerSecond: own?.requestsPerSecond(index) ?? null,
    quorumLag: quorum?.voters.find((voter) => voter.id === id)?.lag ?? null,
    replicas: leads + follows + sum(({ counts }) => counts.out),
    leads,
    inSync: leads + follows,
    topics: topics.slice(0, mostTopics),
  };
}

function addressOf(node: NodeStatus | undefined): string {
  return node === undefined ? '' : `127.0.0.1:${node.port}`;
}

function chipsOf(
  name: string,
  internal: boolean,
  partitions: readonly PartitionInfo[],
  id: number,
  runs: boolean,
): TopicChips | undefined {
  const here = partitions
    .filter(({ replicas }) => replicas.includes(id))
    .map((info) => ({ partition: info.partition, role: roleOf(info, id, runs) }));
  if (here.length === 0) return undefined;
  const count = (...roles: readonly ReplicaRole[]): number =>
    here.filter(({ role }) => roles.includes(role)).length;
  return {
    name,
    partitions: internal || here.length > mostChips ? [] : here,
    counts: { leads: count('leads'), follows: count('follows'), out: count('out', 'off') },
  };
}

function roleOf({ leader, isr }: PartitionInfo, id: number, runs: boolean): ReplicaRole {
  if (!runs) return 'off';
  if (leader === id) return 'leads';
  return isr.includes(id) ? 'follows' : 'out';
}
