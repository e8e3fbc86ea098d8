/**
 * Checks leadership after every step. Each leader epoch of a partition has one leader, each quorum epoch has
 * one controller, and epochs never decrease. Every in-sync replica holds all records that any leader has
 * committed.
 */
import type { Partition } from '../../../src/cluster/broker/replica/partition.ts';
import type { ClusterInspector } from './clusterInspector.ts';
import type { ReplicaObserver, ReplicaState } from './replicaWatcher.ts';
import { check } from './safetyViolation.ts';

export interface LeadershipEvents {
  /** Reports an election for the trace. */
  elected(topic: string, partition: number, nodeId: number, leaderEpoch: number): void;
  controller(nodeId: number, epoch: number): void;
  /** Reports a commit, so that a fault can be injected at the worst moment. */
  committed(nodeId: number): void;
  truncated(leaderId: number): void;
}

export class LeadershipChecker implements ReplicaObserver {
  readonly #inspector: ClusterInspector;
  readonly #events: LeadershipEvents;
  /** The leader of each `topicId:partition:leaderEpoch`. */
  readonly #leaders = new Map<string, number>();
  readonly #controllers = new Map<number, number>();
  /** The highest high watermark of any leader so far, by partition. */
  readonly #committed = new Map<string, number>();
  readonly #quorumEpochs = new Map<number, number>();
  /** Nodes that are about to start from damaged files. */
  readonly #damaged = new Set<number>();

  constructor(inspector: ClusterInspector, events: LeadershipEvents) {
    this.#inspector = inspector;
    this.#events = events;
  }

  get elections(): number {
    return this.#leaders.size;
  }

  get controllerEpochs(): number {
    return this.#controllers.size;
  }

  get #newestControllerEpoch(): number {
    return Math.max(0, ...this.#controllers.keys());
  }

  /**
   * Records that a node's files were damaged while all nodes were down. The node may then forget an epoch
   * that no other node has seen, but never one in which a controller was elected.
   */
  markDamaged(nodeId: number): void {
    this.#damaged.add(nodeId);
  }

  /** Checks each node's quorum epoch, and that each epoch has one controller. */
  poll(): void {
    for (const nodeId of this.#inspector.cluster.nodeIds) {
      const broker = this.#inspector.cluster.broker(nodeId);
      if (broker === undefined) continue;
      const { epoch } = broker.quorum;
      const before = this.#quorumEpochs.get(nodeId) ?? 0;
      if (epoch !== before) {
        const isForgotten = this.#damaged.has(nodeId) && epoch >= this.#newestControllerEpoch;
        check(epoch > before || isForgotten, `node ${nodeId} went from epoch ${before} to ${epoch}`);
        this.#quorumEpochs.set(nodeId, epoch);
      }
      this.#damaged.delete(nodeId);
      if (broker.controller !== undefined) this.#checkController(nodeId, epoch);
    }
  }

  replicaChanged(nodeId: number, partition: Partition, before: ReplicaState | undefined): void {
    const { leaderEpoch, role, log } = partition;
    if (before !== undefined && leaderEpoch < before.leaderEpoch) {
      check(
        false,
        `${formatReplica(partition, nodeId)}: leader epoch ${before.leaderEpoch}, then ${leaderEpoch}`,
      );
    }
    if (role === 'leader') this.#checkLeader(nodeId, partition);
    const isShorter = before !== undefined && log.logEndOffset < before.logEndOffset;
    if (role === 'leader' || isShorter) this.#checkIsrHasCommitted(partition);
    if (before === undefined) return;
    if (role === 'leader' && partition.highWatermark > before.highWatermark) this.#events.committed(nodeId);
    if (role === 'follower' && isShorter) this.#events.truncated(partition.leader);
  }

  #checkController(nodeId: number, epoch: number): void {
    const other = this.#controllers.get(epoch);
    if (other === nodeId) return;
    check(other === undefined, `${other} and ${nodeId} are both controller of epoch ${epoch}`);
    this.#controllers.set(epoch, nodeId);
    this.#events.controller(nodeId, epoch);
  }

  #checkLeader(nodeId: number, { key, leaderEpoch, topic, index }: Partition): void {
    const term = `${key}:${leaderEpoch}`;
    const other = this.#leaders.get(term);
    if (other === nodeId) return;
    check(other === undefined, `${topic.name}-${index} is led by ${other} and ${nodeId} in ${leaderEpoch}`);
    this.#leaders.set(term, nodeId);
    this.#events.elected(topic.name, index, nodeId, leaderEpoch);
  }

  /**
   * Checks that every replica in the latest ISR has all committed records, because any of them can become
   * leader at any moment.
   */
  #checkIsrHasCommitted({ key, role, highWatermark, topic, index }: Partition): void {
    const before = this.#committed.get(key) ?? 0;
    const committed = role === 'leader' ? Math.max(before, highWatermark) : before;
    this.#committed.set(key, committed);
    for (const replica of this.#inspector.electableIsr(this.#inspector.image?.partition(topic.id, index))) {
      const end = this.#inspector.cluster.disk(replica).log(topic.id, index)?.logEndOffset ?? 0;
      if (end >= committed) continue;
      check(false, `${topic.name}-${index}: committed up to ${committed}, in-sync ${replica} ends at ${end}`);
    }
  }
}

export function formatReplica({ topic, index }: Partition, nodeId: number): string {
  return `${topic.name}-${index} on ${nodeId}`;
}
