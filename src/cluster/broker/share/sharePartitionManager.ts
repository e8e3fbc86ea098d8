/** Manages the share partitions that this broker leads and the share sessions of their members. */

import { resolveGroupConfig } from '../config/resolveGroupConfig.ts';
import type { ClientHold } from '../hold/clientHold.ts';
import { partitionKey } from '../partitionKey.ts';
import type { Peers } from '../peers.ts';
import type { Purgatory } from '../purgatory.ts';
import type { Partition } from '../replica/partition.ts';
import { DeadLetterWriter, type DeadLetterWriterHost } from './deadLetterWriter.ts';
import { LeaderSharePartition, type LeaderSharePartitionHost } from './leaderSharePartition.ts';
import { shareGroupConfigs } from './shareGroupConfigs.ts';
import { type ShareSession, ShareSessions } from './shareSessions.ts';
import type { ShareStateClient } from './shareStateClient.ts';

export interface SharePartitionManagerHost extends DeadLetterWriterHost {
  readonly hold: ClientHold;
  readonly purgatory: Purgatory;
}

export class SharePartitionManager {
  readonly sessions = new ShareSessions();
  readonly #host: LeaderSharePartitionHost;
  /** The share partitions by group ID and partition key. */
  readonly #groups = new Map<string, Map<string, LeaderSharePartition>>();

  constructor(host: SharePartitionManagerHost, states: ShareStateClient, peers: Peers) {
    const { timers, hold, purgatory } = host;
    this.#host = {
      timers,
      hold,
      purgatory,
      states,
      getConfigs: (groupId) => shareGroupConfigs(host, groupId),
      getAutoOffsetReset: (groupId) => resolveGroupConfig(host, groupId, 'share.auto.offset.reset') ?? '',
      createDeadLetterWriter: (source) => new DeadLetterWriter(host, peers, source),
    };
  }

  /**
   * Returns a group's share partition, or undefined if no member has fetched from it since this broker became
   * the leader.
   */
  find(groupId: string, topicId: string, index: number): LeaderSharePartition | undefined {
    return this.#groups.get(groupId)?.get(partitionKey(topicId, index));
  }

  /** Returns a group's share partition, and creates and loads it on first use. */
  open(groupId: string, partition: Partition): LeaderSharePartition {
    const group = this.#groups.get(groupId) ?? new Map<string, LeaderSharePartition>();
    this.#groups.set(groupId, group);
    const existing = group.get(partition.key);
    if (existing?.isRetired === false) return existing;
    // The offsets may have been reset since it retired. Its successor loads the unwritten dead letters.
    existing?.close();
    const sharePartition = new LeaderSharePartition(this.#host, groupId, partition, () =>
      this.#close(sharePartition),
    );
    group.set(partition.key, sharePartition);
    sharePartition.load();
    return sharePartition;
  }

  /**
   * Closes the affected share partitions when a local replica changes its role or leader epoch, or is
   * removed.
   */
  partitionChanged(partition: Partition, removed: boolean): void {
    for (const group of [...this.#groups.values()]) {
      const sharePartition = group.get(partition.key);
      const isStillLeader =
        !removed && partition.role === 'leader' && partition.leaderEpoch === sharePartition?.leaderEpoch;
      if (sharePartition !== undefined && !isStillLeader) this.#close(sharePartition);
    }
  }

  /** Ends a member's session and releases its records. */
  closeSession(session: ShareSession): void {
    if (!this.sessions.end(session)) return;
    const { groupId, memberId, partitions } = session;
    // The count starts one too high, so that it cannot reach 0 before all releases have been started.
    let pending = partitions.size + 1;
    const onReleased = (): void => {
      pending -= 1;
      if (pending > 0 || this.sessions.hasGroup(groupId)) return;
      // The group's last session on this broker has ended. Drop the cached state, because an administrator
      // can reset the offsets before the next member joins.
      for (const sharePartition of [...(this.#groups.get(groupId)?.values() ?? [])]) sharePartition.retire();
    };
    for (const { topicId, partition } of partitions.values()) {
      const sharePartition = this.find(groupId, topicId, partition);
      if (sharePartition === undefined) onReleased();
      else sharePartition.release(memberId, onReleased);
    }
    onReleased();
  }

  /** Closes all share partitions without further writes when the broker stops. */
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
