/**
 * Converts a metadata image to the records of a snapshot (KIP-630), in the order of Kafka's ImageWriter.
 * There is one record per existing entity, regardless of its history. Any new field of the image must be
 * added here.
 */
import type {
  BrokerRegistration,
  MetadataImage,
  PartitionRegistration,
  TopicImage,
} from './metadataImage.ts';
import type { MetadataRecord } from './metadataRecord.ts';

/** Replaying these records into an empty image produces an equal image, except for its offset. */
export function* imageRecords(image: MetadataImage): Generator<MetadataRecord, void, undefined> {
  for (const [name, featureLevel] of image.featureLevels) {
    yield { type: 'FeatureLevel', value: { name, featureLevel } };
  }
  for (const broker of image.brokers.values()) yield brokerRecord(broker);
  for (const topic of image.topicsById.values()) {
    yield { type: 'Topic', value: { name: topic.name, topicId: topic.id } };
    for (const [index, partition] of topic.partitions.entries()) {
      yield partitionRecord(topic, index, partition);
    }
  }
  for (const { resourceType, resourceName, values } of image.allConfigs()) {
    for (const [name, value] of values) {
      yield { type: 'Config', value: { resourceType, resourceName, name, value } };
    }
  }
  for (const value of image.acls.all()) yield { type: 'AccessControlEntry', value };
  for (const value of image.scramUsers.all()) yield { type: 'UserScramCredential', value };
  for (const value of image.quotas.records()) yield { type: 'ClientQuota', value };
  // A snapshot does not record which broker received the last block of producer IDs, as in Kafka's
  // ProducerIdsImage.
  const { nextProducerId } = image;
  yield { type: 'ProducerIds', value: { brokerId: -1, brokerEpoch: -1, nextProducerId } };
}

function brokerRecord(broker: BrokerRegistration): MetadataRecord {
  return {
    type: 'RegisterBroker',
    value: {
      brokerId: broker.id,
      isMigratingZkBroker: false,
      incarnationId: broker.incarnationId,
      brokerEpoch: broker.epoch,
      endPoints: [{ name: 'PLAINTEXT', ...broker.endpoint, securityProtocol: 0 }],
      features: broker.features,
      rack: broker.rack,
      fenced: broker.fenced,
      inControlledShutdown: broker.inControlledShutdown,
      logDirs: [],
      cordonedLogDirs: null,
    },
  };
}

export function partitionRecord(
  topic: TopicImage,
  partitionId: number,
  partition: PartitionRegistration,
): MetadataRecord {
  return {
    type: 'Partition',
    value: {
      partitionId,
      topicId: topic.id,
      ...partition,
      directories: [],
      eligibleLeaderReplicas: nullIfEmpty(partition.elr),
      lastKnownElr: nullIfEmpty(partition.lastKnownElr),
    },
  };
}

/** The ELR fields are tagged fields, which are omitted when empty (KIP-966). */
function nullIfEmpty(replicas: readonly number[]): readonly number[] | null {
  return replicas.length > 0 ? replicas : null;
}
