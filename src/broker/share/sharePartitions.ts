/**
 * What share groups read from this node: their deliveries from the partitions that it leads, and the sessions
 * of their members.
 */
import type { BrokerConfigs } from '../config/configs.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import { partitionKey } from '../partitionKey.ts';
import type { Purgatory } from '../purgatory.ts';
import type { Partition } from '../replica/partition.ts';
import type { Timers } from '../timers.ts';
import { LeaderSharePartition, type LeaderSharePartitionHost } from './ledSharePartition.ts';
import { shareGroupConfigs } from './shareGroupConfigs.ts';
import { type ShareSession, ShareSessions } from './shareSessions.ts';
import type { ShareStateClient } from './shareStateClient.ts';

interface SharePartitionManagerHost {
  readonly configs: BrokerConfigs;
  readonly image: MetadataImage;
  readonly timers: Timers;
  readonly purgatory: Purgatory;
}

export class SharePartitionManager {
  readonly sessions = new ShareSessions();
  readonly #host: LeaderSharePartitionHost;
  /** By group, then by the partition's key. */
  readonly #groups = new Map<string, Map<string, LeaderSharePartition>>();

  constructor(host: SharePartitionManagerHost, states: ShareStateClient) {
    const { timers, purgatory } = host;
    this.#host = { timers, purgatory, states, getConfigs: (groupId) => shareGroupConfigs(host, groupId) };
  }

  /** Undefined unless a member has fetched from it since this node leads the partition. */
  find(groupId: string, topicId: string, index: number): LeaderSharePartition | undefined {
    return this.#groups.get(groupId)?.get(partitionKey(topicId, index));
  }

  /** A group's deliveries from a partition that this node leads. */
  open(groupId: string, partition: Partition): LeaderSharePartition {
    const group = this.#groups.get(groupId) ?? new Map<string, LeaderSharePartition>();
    this.#groups.set(groupId, group);
    const existing = group.get(partition.key);
    if (existing !== undefined) return existing;
    const opened = new LeaderSharePartition(this.#host, groupId, partition, () => this.#close(opened));
    group.set(partition.key, opened);
    opened.load();
    return opened;
  }

  /** A replica of this node began or ceased to lead, or is gone. */
  partitionChanged(partition: Partition, removed: boolean): void {
    for (const group of [...this.#groups.values()]) {
      const sharePartition = group.get(partition.key);
      const isStillLeader =
        !removed && partition.role === 'leader' && partition.leaderEpoch === sharePartition?.leaderEpoch;
      if (sharePartition !== undefined && !isStillLeader) this.#close(sharePartition);
    }
  }

  /** A member ends its session, or is gone: others get what it has. */
  closeSession(session: ShareSession): void {
    if (!this.sessions.end(session)) return;
    const { groupId, memberId, partitions } = session;
    // One more than there are, so that the group is not forgotten before all are asked.
    let pending = partitions.size + 1;
    const onReleased = (): void => {
      pending -= 1;
      if (pending > 0 || this.sessions.hasGroup(groupId)) return;
      // Somebody may say where the group goes on before the next member comes.
      for (const sharePartition of [...(this.#groups.get(groupId)?.values() ?? [])])
        this.#close(sharePartition);
    };
    for (const { topicId, partition } of partitions.values()) {
      const sharePartition = this.find(groupId, topicId, partition);
      if (sharePartition === undefined) onReleased();
      else sharePartition.release(memberId, onReleased);
    }
    onReleased();
  }

  /** The node is killed: nothing more is written. */
  close(): void {
    for (const group of [...this.#groups.values()])
      for (const sharePartition of [...group.values()]) this.#close(sharePartition);
  }

  #close(sharePartition: LeaderSharePartition): void {
    const group = this.#groups.get(sharePartition.groupId);
    if (group?.get(sharePartition.partition.key) === sharePartition)
      group.delete(sharePartition.partition.key);
    if (group?.size === 0) this.#groups.delete(sharePartition.groupId);
    sharePartition.close();
  }
}
