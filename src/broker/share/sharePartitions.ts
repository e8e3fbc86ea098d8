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
import { LedSharePartition, type LedSharePartitionHost } from './ledSharePartition.ts';
import { shareGroupConfigs } from './shareGroupConfigs.ts';
import { type ShareSession, ShareSessions } from './shareSessions.ts';
import type { ShareStateClient } from './shareStateClient.ts';

interface SharePartitionsHost {
  readonly configs: BrokerConfigs;
  readonly image: MetadataImage;
  readonly timers: Timers;
  readonly purgatory: Purgatory;
}

export class SharePartitions {
  readonly sessions = new ShareSessions();
  readonly #host: LedSharePartitionHost;
  /** By group, then by the partition's key. */
  readonly #groups = new Map<string, Map<string, LedSharePartition>>();

  constructor(host: SharePartitionsHost, states: ShareStateClient) {
    const { timers, purgatory } = host;
    this.#host = { timers, purgatory, states, configsOf: (groupId) => shareGroupConfigs(host, groupId) };
  }

  /** Undefined unless a member has fetched from it since this node leads the partition. */
  find(groupId: string, topicId: string, index: number): LedSharePartition | undefined {
    return this.#groups.get(groupId)?.get(partitionKey(topicId, index));
  }

  /** A group's deliveries from a partition that this node leads. */
  open(groupId: string, partition: Partition): LedSharePartition {
    const group = this.#groups.get(groupId) ?? new Map<string, LedSharePartition>();
    this.#groups.set(groupId, group);
    const known = group.get(partition.key);
    if (known !== undefined) return known;
    const opened = new LedSharePartition(this.#host, groupId, partition, () => this.#close(opened));
    group.set(partition.key, opened);
    opened.load();
    return opened;
  }

  /** A replica of this node began or ceased to lead, or is gone. */
  partitionChanged(partition: Partition, removed: boolean): void {
    for (const group of [...this.#groups.values()]) {
      const led = group.get(partition.key);
      const goesOn = !removed && partition.role === 'leader' && partition.leaderEpoch === led?.leaderEpoch;
      if (led !== undefined && !goesOn) this.#close(led);
    }
  }

  /** A member ends its session, or is gone: others get what it has. */
  leave(session: ShareSession): void {
    if (!this.sessions.end(session)) return;
    const { groupId, memberId, partitions } = session;
    // One more than there are, so that the group is not forgotten before all are asked.
    let waiting = partitions.size + 1;
    const settled = (): void => {
      waiting -= 1;
      if (waiting > 0 || this.sessions.hasGroup(groupId)) return;
      // Somebody may say where the group goes on before the next member comes.
      for (const led of [...(this.#groups.get(groupId)?.values() ?? [])]) this.#close(led);
    };
    for (const { topicId, partition } of partitions.values()) {
      const led = this.find(groupId, topicId, partition);
      if (led === undefined) settled();
      else led.release(memberId, settled);
    }
    settled();
  }

  /** The node is killed: nothing more is written. */
  close(): void {
    for (const group of [...this.#groups.values()]) for (const led of [...group.values()]) this.#close(led);
  }

  #close(led: LedSharePartition): void {
    const group = this.#groups.get(led.groupId);
    if (group?.get(led.partition.key) === led) group.delete(led.partition.key);
    if (group?.size === 0) this.#groups.delete(led.groupId);
    led.close();
  }
}
