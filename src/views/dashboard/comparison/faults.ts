/**
 * Finds the brokers that were killed or isolated. Reconstructs the roles that each broker had before its
 * fault, by undoing the later cluster events.
 */
import type { ClusterInfo } from '../../../client/model.ts';
import type { ClusterEvent, NodeRequest } from '../../../cluster/server/control.ts';
import type { ComparedFault } from './comparisonProtocol.ts';
import type { BrokerLoss } from './zookeeperModel.ts';

const maxFaults = 20;

/**
 * Returns the faults, newest first. Skips a fault if its broker was already down or was the last one running.
 * @param events Sorted oldest first.
 */
export function listBrokerFaults(
  events: readonly ClusterEvent[],
  cluster: Pick<ClusterInfo, 'controllerId'>,
  brokers: number,
): readonly ComparedFault[] {
  let activeFaults: readonly BrokerFault[] = [];
  const faults: ComparedFault[] = [];
  for (const event of events) {
    if (event.type !== 'nodeAction') continue;
    const { at, request } = event;
    activeFaults = activeFaults.filter((fault) => !endsFault(request, fault));
    if (request.type !== 'killNode' && request.type !== 'isolateNode' && request.type !== 'stopNode')
      continue;
    const { type, nodeId: broker } = request;
    const kind = type === 'isolateNode' ? type : 'killNode';
    const wasDown = activeFaults.some((fault) => fault.broker === broker);
    activeFaults = [...activeFaults, { kind, broker }];
    const isLast = new Set(activeFaults.map((fault) => fault.broker)).size === brokers;
    if (type === 'stopNode' || wasDown || isLast) continue;
    faults.push({ at, kind, broker, wasController: findControllerAt(at, cluster, events) === broker });
  }
  return faults.slice(-maxFaults).reverse();
}

type BrokerFault = Pick<ComparedFault, 'kind' | 'broker'>;

/**
 * Returns true if the request ends the fault. A killed broker must be started, and an isolated one must have
 * its faults cleared.
 */
export function endsFault(request: NodeRequest, { kind, broker }: BrokerFault): boolean {
  if (kind === 'killNode') return request.type === 'startNode' && request.nodeId === broker;
  return request.type === 'healAll' || (request.type === 'healNode' && request.nodeId === broker);
}

function findControllerAt(
  at: number,
  cluster: Pick<ClusterInfo, 'controllerId'>,
  events: readonly ClusterEvent[],
): number {
  const elections = events.filter((event) => event.type === 'controller');
  const next = elections.find((election) => election.at >= at);
  return next?.before ?? elections.at(-1)?.nodeId ?? cluster.controllerId;
}

/**
 * Returns the roles that the broker had when the fault was injected.
 * @param cluster The current metadata.
 */
export function reconstructBrokerLoss(
  { at, broker, wasController }: ComparedFault,
  cluster: ClusterInfo,
  events: readonly ClusterEvent[],
): BrokerLoss {
  const laterEvents = events.filter((event) => event.at >= at);
  const pastCluster = new PastCluster(cluster);
  if (!laterEvents.some((event) => event.type === 'fenced' && event.nodeId === broker))
    pastCluster.restoreBroker(broker);
  for (const event of laterEvents.toReversed()) pastCluster.undo(event);
  const partitions = [...pastCluster.partitions.values()];
  const count = (predicate: (partition: PastPartition) => boolean): number =>
    partitions.filter(predicate).length;
  return {
    wasController,
    otherBrokers: [...pastCluster.brokers].filter((id) => id !== broker).length,
    topics: new Set(partitions.map(({ topic }) => topic)).size,
    partitions: partitions.length,
    replicas: count(({ replicas }) => replicas.includes(broker)),
    inSync: count(({ isr }) => isr.has(broker)),
    led: count(({ leader }) => leader === broker),
    movable: count(({ leader, isr }) => leader === broker && [...isr].some((id) => id !== broker)),
  };
}

interface PastPartition {
  readonly topic: string;
  readonly replicas: readonly number[];
  readonly isr: Set<number>;
  leader: number;
}

/**
 * Cluster metadata that can be rolled back event by event. Undoing an event that the metadata does not
 * reflect yet is harmless.
 */
class PastCluster {
  readonly brokers: Set<number>;
  /** Keyed by the partition name used in events, such as `orders-2`. */
  readonly partitions = new Map<string, PastPartition>();

  constructor({ brokers, topics }: ClusterInfo) {
    this.brokers = new Set(brokers.map(({ id }) => id));
    for (const { name, partitions } of topics) {
      for (const { partition, replicas, isr, leader } of partitions) {
        this.partitions.set(`${name}-${partition}`, { topic: name, replicas, isr: new Set(isr), leader });
      }
    }
  }

  /**
   * Makes the broker an in-sync replica again, and the leader of its leaderless partitions. Used if the
   * controller has not fenced the failed broker yet, so there is no event to undo.
   */
  restoreBroker(broker: number): void {
    for (const partition of this.partitions.values()) {
      if (!partition.replicas.includes(broker)) continue;
      partition.isr.add(broker);
      if (partition.leader < 0) partition.leader = broker;
    }
  }

  undo(event: ClusterEvent): void {
    switch (event.type) {
      case 'fenced':
        this.brokers.add(event.nodeId);
        break;
      case 'unfenced':
        this.brokers.delete(event.nodeId);
        break;
      case 'leader':
        for (const partition of this.#findPartitions(event.partitions)) partition.leader = event.before;
        break;
      case 'isr':
        for (const { isr } of this.#findPartitions(event.partitions)) {
          for (const id of event.replicas) {
            if (event.change === 'shrinks') isr.add(id);
            else isr.delete(id);
          }
        }
        break;
      case 'topic':
        if (event.change === 'created') this.#removeTopic(event.topic);
        break;
      default:
        break;
    }
  }

  #findPartitions(names: readonly string[]): readonly PastPartition[] {
    return names.flatMap((name) => this.partitions.get(name) ?? []);
  }

  #removeTopic(topic: string): void {
    for (const [name, partition] of this.partitions)
      if (partition.topic === topic) this.partitions.delete(name);
  }
}
