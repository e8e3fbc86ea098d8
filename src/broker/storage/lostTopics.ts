/**
 * Topics whose metadata is gone, made again from what their directories say: name, id and partitions. What
 * nobody can tell any more is set so that nothing goes: messages are kept for ever until somebody says
 * otherwise. The metadata log of every node then begins with a snapshot that has them.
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
  /** By index. */
  readonly partitions: Map<number, OrphanedPartition>;
}

/** @returns the names of the topics that were taken in */
export function restoreOrphanedTopics(
  disks: ReadonlyMap<number, Disk>,
  image: MetadataImage,
): readonly string[] {
  const orphans = findOrphanedTopics(disks, image);
  if (orphans.length === 0) return [];
  const offset = image.offset + 1;
  // What formatting writes: a controller that did it now would forget who may lead.
  for (const [name, featureLevel] of bootstrapFeatures)
    if (!image.featureLevels.has(name))
      image.replay({ type: 'FeatureLevel', value: { name, featureLevel } }, offset);
  for (const topic of orphans) registerTopic(topic, image, offset);
  const producerIds = [...disks.values()].flatMap((disk) =>
    [...disk.logs()].flatMap((log) => log.producers.activeProducers().map(({ producerId }) => producerId)),
  );
  // An id that is given again would have its first messages taken for repeated ones.
  const nextProducerId = producerIds.reduce((next, id) => Math.max(next, id + 1), image.nextProducerId);
  const ids = { brokerId: -1, brokerEpoch: -1, nextProducerId };
  image.replay({ type: 'ProducerIds', value: ids }, offset);
  const logs = [...disks.values()].map((disk) => new MetadataLog(disk.metadataLog, disk.metadataSnapshots));
  const epochs = [...disks.values()].map(({ quorumState }) => quorumState?.epoch ?? 0);
  const epoch = Math.max(1, ...epochs, ...logs.map(({ end }) => end.epoch));
  const records = [...imageRecords(image)].map(encodeMetadataRecord);
  const id = { offset: Math.max(offset, ...logs.map(({ endOffset }) => endOffset)) + 1, epoch };
  const snapshot = encodeSnapshot(id, { lastContainedLogTimestamp: 0, records });
  for (const log of logs) log.install(snapshot);
  return orphans.map(({ name }) => name);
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
  // Of two with one name, an older one was deleted while a node was away: more nodes have the newer.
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
      // All have the same when they start: whoever it is may lead as soon as it is there.
      lastKnownElr: replicas.slice(0, 1),
    };
    image.replay({ type: 'Partition', value }, offset);
  }
  const configs = name === offsetsTopicName ? offsetsTopicConfigs : [{ name: 'retention.ms', value: '-1' }];
  for (const config of configs) {
    const value = { resourceType: topicResource, resourceName: name, ...config };
    image.replay({ type: 'Config', value }, offset);
  }
}
