/**
 * Reports which replicas have changed since the last poll. Most steps change at most one replica, so this
 * keeps it cheap to run the checkers after every step.
 */
import type { Broker } from '../../../src/cluster/broker/broker.ts';
import type { Partition, ReplicaRole } from '../../../src/cluster/broker/replica/partition.ts';
import type { ClusterInspector } from './clusterInspector.ts';

/** The state of a replica at the last poll. */
export interface ReplicaState {
  readonly role: ReplicaRole;
  readonly leaderEpoch: number;
  readonly isr: readonly number[];
  readonly highWatermark: number;
  readonly logStartOffset: number;
  readonly logEndOffset: number;
}

export interface ReplicaObserver {
  /** @param before Undefined for a replica that the node has just opened. */
  replicaChanged(nodeId: number, partition: Partition, before: ReplicaState | undefined): void;
}

interface WatchedReplica {
  readonly partition: Partition;
  before: ReplicaState | undefined;
}

interface WatchedNode {
  readonly broker: Broker;
  /** The metadata offset at which `replicas` was built. Only metadata records add or remove replicas. */
  imageOffset: number;
  replicas: readonly WatchedReplica[];
}

export class ReplicaWatcher {
  readonly #inspector: ClusterInspector;
  readonly #observers: readonly ReplicaObserver[];
  readonly #nodes = new Map<number, WatchedNode>();

  constructor(inspector: ClusterInspector, observers: readonly ReplicaObserver[]) {
    this.#inspector = inspector;
    this.#observers = observers;
  }

  poll(): void {
    for (const nodeId of this.#inspector.cluster.nodeIds) {
      const broker = this.#inspector.cluster.broker(nodeId);
      if (broker === undefined) continue;
      for (const watched of this.#getReplicas(broker)) {
        const { partition, before } = watched;
        if (before !== undefined && !hasChanged(before, partition)) continue;
        for (const observer of this.#observers) observer.replicaChanged(nodeId, partition, before);
        watched.before = captureState(partition);
      }
    }
  }

  #getReplicas(broker: Broker): readonly WatchedReplica[] {
    const cached = this.#nodes.get(broker.nodeId);
    const isSameBroker = cached?.broker === broker;
    if (isSameBroker && cached.imageOffset === broker.image.offset) return cached.replicas;
    const before = new Map(
      isSameBroker ? cached.replicas.map((watched) => [watched.partition, watched]) : [],
    );
    const replicas = [...broker.replicas.all()].map(
      (partition) => before.get(partition) ?? { partition, before: undefined },
    );
    this.#nodes.set(broker.nodeId, { broker, imageOffset: broker.image.offset, replicas });
    return replicas;
  }
}

function hasChanged(before: ReplicaState, partition: Partition): boolean {
  const { log } = partition;
  return (
    before.logEndOffset !== log.logEndOffset ||
    before.highWatermark !== partition.highWatermark ||
    before.leaderEpoch !== partition.leaderEpoch ||
    before.isr !== partition.isr ||
    before.role !== partition.role ||
    before.logStartOffset !== log.logStartOffset
  );
}

function captureState({ role, leaderEpoch, isr, highWatermark, log }: Partition): ReplicaState {
  const { logStartOffset, logEndOffset } = log;
  return { role, leaderEpoch, isr, highWatermark, logStartOffset, logEndOffset };
}
