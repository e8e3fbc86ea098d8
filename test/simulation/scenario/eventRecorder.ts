/**
 * Records the changes in a cluster with their times, for a transcript: controllers, fenced brokers, leaders,
 * epochs, in-sync replicas, truncations and high watermarks.
 */
import type {
  BrokerRegistration,
  PartitionRegistration,
} from '../../../src/cluster/broker/controller/metadataImage.ts';
import type { Partition } from '../../../src/cluster/broker/replica/partition.ts';
import type { ClusterInspector } from '../checkers/clusterInspector.ts';
import type { ReplicaObserver, ReplicaState } from '../checkers/replicaWatcher.ts';

export class EventRecorder implements ReplicaObserver {
  readonly #inspector: ClusterInspector;
  readonly #now: () => number;
  readonly #controllers = new Map<number, number>();
  readonly #brokers = new Map<number, BrokerRegistration>();
  readonly #partitions = new Map<string, PartitionRegistration>();
  #events: string[] = [];
  #since = 0;
  #imageOffset = -1;

  constructor(inspector: ClusterInspector, now: () => number) {
    this.#inspector = inspector;
    this.#now = now;
  }

  note(event: string): void {
    // Round to tenths of a second, so that one extra message does not change every transcript.
    const seconds = (this.#now() - this.#since) / 1000;
    this.#events.push(`+${seconds.toFixed(1)} s  ${event}`);
  }

  /** Returns the events since the last call, and restarts the relative time. */
  drain(): readonly string[] {
    const events = this.#events;
    this.#events = [];
    this.#since = this.#now();
    return events;
  }

  poll(): void {
    for (const nodeId of this.#inspector.cluster.nodeIds) this.#pollController(nodeId);
    const { image } = this.#inspector;
    if (image === undefined || image.offset === this.#imageOffset) return;
    this.#imageOffset = image.offset;
    for (const broker of image.brokers.values()) this.#pollBroker(broker);
    for (const topic of image.topicsById.values()) {
      topic.partitions.forEach((registration, index) => {
        this.#pollPartition(`${topic.name}-${index}`, registration);
      });
    }
  }

  replicaChanged(nodeId: number, partition: Partition, before: ReplicaState | undefined): void {
    if (before === undefined || partition.topic.name.startsWith('__')) return;
    const { role, highWatermark, log } = partition;
    const name = `${partition.topic.name}-${partition.index}`;
    if (log.logEndOffset < before.logEndOffset) {
      this.note(`${nodeId} truncates ${name} from ${before.logEndOffset} to ${log.logEndOffset}`);
    }
    if (role === 'leader' && highWatermark !== before.highWatermark) {
      this.note(`${name}: high watermark ${highWatermark}`);
    }
  }

  #pollController(nodeId: number): void {
    const broker = this.#inspector.cluster.broker(nodeId);
    const previousEpoch = this.#controllers.get(nodeId);
    const epoch = broker?.controller === undefined ? undefined : broker.quorum.epoch;
    if (epoch === previousEpoch) return;
    if (epoch === undefined) {
      this.#controllers.delete(nodeId);
      if (broker !== undefined) this.note(`${nodeId} is no longer the controller`);
    } else {
      this.#controllers.set(nodeId, epoch);
      this.note(`${nodeId} is the controller, epoch ${epoch}`);
    }
  }

  #pollBroker(broker: BrokerRegistration): void {
    const before = this.#brokers.get(broker.id);
    this.#brokers.set(broker.id, broker);
    const isShuttingDown = broker.inControlledShutdown && !broker.fenced;
    if (before === undefined || before.epoch !== broker.epoch) {
      this.note(`broker ${broker.id} registers, broker epoch ${broker.epoch}`);
    } else if (before.fenced !== broker.fenced) {
      this.note(`broker ${broker.id} is ${broker.fenced ? 'fenced' : 'unfenced'}`);
    } else if (isShuttingDown && !before.inControlledShutdown)
      this.note(`broker ${broker.id} is about to stop`);
  }

  #pollPartition(name: string, current: PartitionRegistration): void {
    const before = this.#partitions.get(name);
    if (before === current) return;
    this.#partitions.set(name, current);
    this.note(
      `${name}: ${formatLeader(current)}, leader epoch ${current.leaderEpoch}, ${formatIsr(current)}`,
    );
  }
}

/**
 * Formats the leader. For a leaderless partition, it shows the last known leader (`lastKnownElr`), if any.
 */
export function formatLeader({ leader, lastKnownElr: [last] }: PartitionRegistration): string {
  if (leader !== -1) return `leader ${leader}`;
  return last === undefined ? 'no leader' : `no leader, the last one was ${last}`;
}

/** Formats the ISR and the eligible leader replicas (KIP-966). */
export function formatIsr({ isr, elr }: PartitionRegistration): string {
  return `ISR [${isr}]${elr.length > 0 ? `, eligible [${elr}]` : ''}`;
}
