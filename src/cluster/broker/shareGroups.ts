/**
 * A node's components for share groups (KIP-932), apart from the group coordinator. They deliver records from
 * the partitions that the node leads, and store the delivery state.
 */

import type { TopicImage } from './controller/metadataImage.ts';
import type { CoordinatorRuntimeHost } from './coordinatorRuntime.ts';
import type { Peers } from './peers.ts';
import type { Partition } from './replica/partition.ts';
import { ShareOffsets } from './share/shareOffsets.ts';
import { SharePartitionManager, type SharePartitionManagerHost } from './share/sharePartitionManager.ts';
import { ShareStateClient, type ShareStateClientHost } from './share/shareStateClient.ts';
import { ShareCoordinator } from './shareCoordinator.ts';

type ShareGroupsHost = CoordinatorRuntimeHost & ShareStateClientHost & SharePartitionManagerHost;

export class ShareGroups {
  /** Reads and writes the state of a share group through the share coordinator that is responsible for it. */
  readonly states: ShareStateClient;
  /** This node's share coordinator. */
  readonly coordinator: ShareCoordinator;
  readonly partitions: SharePartitionManager;
  readonly offsets: ShareOffsets;

  constructor(host: ShareGroupsHost, peers: Peers) {
    this.states = new ShareStateClient(host, peers);
    this.coordinator = new ShareCoordinator(host);
    this.partitions = new SharePartitionManager(host, this.states, peers);
    this.offsets = new ShareOffsets(host.image, this.states, peers, host.messageReset);
  }

  /** Called after a local replica has changed its role or was removed. */
  partitionChanged(partition: Partition, removed: boolean): void {
    this.coordinator.partitionChanged(partition, removed);
    this.partitions.partitionChanged(partition, removed);
  }

  topicRemoved(topic: TopicImage): void {
    this.coordinator.topicRemoved(topic);
  }
}
