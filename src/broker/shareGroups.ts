/**
 * What one node does for share groups (KIP-932) beside coordinating them: it gives their members records of
 * the partitions that it leads, and keeps how far some of them are.
 */
import type { BrokerConfigs } from './config/configs.ts';
import type { TopicImage } from './controller/metadataImage.ts';
import type { CoordinatorRuntimeHost } from './coordinatedTopic.ts';
import type { Peers } from './peers.ts';
import type { Partition } from './replica/partition.ts';
import { ShareOffsets } from './share/shareOffsets.ts';
import { SharePartitions } from './share/sharePartitions.ts';
import { ShareStateClient, type ShareStateClientHost } from './share/shareStateClient.ts';
import { ShareCoordinator } from './shareCoordinator.ts';

interface ShareGroupsHost extends CoordinatorRuntimeHost, ShareStateClientHost {
  readonly configs: BrokerConfigs;
}

export class ShareGroups {
  /** The way to whoever keeps how far a group is. */
  readonly states: ShareStateClient;
  /** What this node keeps of that. */
  readonly coordinator: ShareCoordinator;
  readonly partitions: SharePartitions;
  readonly offsets: ShareOffsets;

  constructor(host: ShareGroupsHost, peers: Peers) {
    this.states = new ShareStateClient(host, peers);
    this.coordinator = new ShareCoordinator(host);
    this.partitions = new SharePartitions(host, this.states);
    this.offsets = new ShareOffsets(host.image, this.states, peers);
  }

  /** A replica of this node began or ceased to lead, or is gone. */
  partitionChanged(partition: Partition, removed: boolean): void {
    this.coordinator.partitionChanged(partition, removed);
    this.partitions.partitionChanged(partition, removed);
  }

  topicRemoved(topic: TopicImage): void {
    this.coordinator.topicRemoved(topic);
  }
}
