/**
 * Recreates topics whose metadata is lost, using the name, ID and partitions from their directories. Their
 * configs cannot be recovered, so retention is set to unlimited. The metadata log of every broker is then
 * replaced with a snapshot that includes these topics.
 */
import { bootstrapFeatures } from '../controller/features.ts';
import { imageRecords } from '../controller/imageRecords.ts';
import { type MetadataImage, topicResource } from '../controller/metadataImage.ts';
import { encodeMetadataRecord } from '../controller/metadataRecord.ts';
import { leaderRecovered, noLeader } from '../controller/partitionChange.ts';
import type { Disk } from '../disk.ts';
import { offsetsTopicConfigs, offsetsTopicName } from '../group/coordinatorPartition.ts';
import { MetadataLog } from '../quorum/metadataLog.ts';
import { encodeSnapshot } from '../quorum/snapshot.ts';

interface OrphanedPartition {
  readonly replicas: number[];
  leaderEpoch: number;
}

interface OrphanedTopic {
  readonly id: string;
  readonly name: string;
  /** By partition index. */
  readonly partitions: Map<number, OrphanedPartition>;
}

const unlimitedRetention = ['retention.ms', 'retention.bytes'].map((name) => ({ name, value: '-1' }));

/** Returns the names of the restored topics. */
export function restoreOrphanedTopics(
  disks: ReadonlyMap<number, Disk>,
  image: MetadataImage,
): readonly string[] {
  const orphans = findOrphanedTopics(disks, image);
  if (orphans.length === 0) return [];
  const offset = image.offset + 1;
  // Add the initial feature levels here, so that the controller does not bootstrap the cluster later.
  // Bootstrapping would clear the eligible leaders of the restored partitions.
  for (const [name, featureLevel] of bootstrapFeatures)
    if (!image.featureLevels.has(name))
      image.replay({ type: 'FeatureLevel', value: { name, featureLevel } }, offset);
  for (const topic of orphans) registerTopic(topic, image, offset);
  installImage([...disks.values()], image, offset);
  return orphans.map(({ name }) => name);
}

/**
 * Replaces the metadata log of every broker with a snapshot of the image.
 * @param offset the offset of the image's last change
 */
export function installImage(disks: readonly Disk[], image: MetadataImage, offset: number): void {
  const logs = disks.map((disk) => new MetadataLog(disk.metadataLog, disk.metadataSnapshots));
  const epochs = disks.map(({ quorumState }) => quorumState?.epoch ?? 0);
  const epoch = Math.max(1, ...epochs, ...logs.map(({ end }) => end.epoch));
  const records = [...imageRecords(image)].map(encodeMetadataRecord);
  const id = { offset: Math.max(offset, ...logs.map(({ endOffset }) => endOffset)) + 1, epoch };
  const snapshot = encodeSnapshot(id, { lastContainedLogTimestamp: 0, records });
  for (const log of logs) log.install(snapshot);
}

function findOrphanedTopics(
  disks: ReadonlyMap<number, Disk>,
  image: MetadataImage,
): readonly OrphanedTopic[] {
  const topics = new Map<string, OrphanedTopic>();
  for (const [nodeId, disk] of disks) {
    for (const { topic: name, topicId: id, partition: index, log } of disk.partitions) {
      if (image.topicsById.has(id)) continue;
      const topic = topics.get(id) ?? { id, name, partitions: new Map() };
      topics.set(id, topic);
      const partition = topic.partitions.get(index) ?? { replicas: [], leaderEpoch: 0 };
      topic.partitions.set(index, partition);
      partition.replicas.push(nodeId);
      partition.leaderEpoch = Math.max(partition.leaderEpoch, log.epochs.latestEpoch ?? 0);
    }
  }
  // Two topics can have the same name if the older one was deleted while a broker was down. Restore the topic
  // with more replicas, which is the newer one.
  const byReplicaCount = [...topics.values()].sort((a, b) => countReplicas(b) - countReplicas(a));
  const names = new Set(image.topicsByName.keys());
  return byReplicaCount.filter(({ name }) => !names.has(name) && names.add(name));
}

function countReplicas({ partitions }: OrphanedTopic): number {
  return [...partitions.values()].reduce((sum, { replicas }) => sum + replicas.length, 0);
}

function registerTopic({ id, name, partitions }: OrphanedTopic, image: MetadataImage, offset: number): void {
  image.replay({ type: 'Topic', value: { name, topicId: id } }, offset);
  const count = Math.max(...partitions.keys()) + 1;
  const [sibling] = partitions.values();
  for (let partitionId = 0; partitionId < count; partitionId++) {
    const { replicas, leaderEpoch } = partitions.get(partitionId) ?? {
      replicas: sibling?.replicas ?? [],
      leaderEpoch: 0,
    };
    const value = {
      partitionId,
      topicId: id,
      replicas,
      isr: [],
      removingReplicas: [],
      addingReplicas: [],
      leader: noLeader,
      leaderRecoveryState: leaderRecovered,
      leaderEpoch,
      partitionEpoch: 0,
      directories: [],
      eligibleLeaderReplicas: null,
      // All replicas are identical at startup, so any of them can lead as soon as it registers.
      lastKnownElr: replicas.slice(0, 1),
    };
    image.replay({ type: 'Partition', value }, offset);
  }
  const configs = name === offsetsTopicName ? offsetsTopicConfigs : unlimitedRetention;
  for (const config of configs) {
    const value = { resourceType: topicResource, resourceName: name, ...config };
    image.replay({ type: 'Config', value }, offset);
  }
}
