/**
 * What a broker must act on when its image is replaced as a whole, as by a snapshot: the changes that lie
 * between two images, told as if they had been replayed.
 */
import type { MetadataChange, MetadataImage, ResourceConfigs } from './metadataImage.ts';

/** Topics that are gone come first: their names may have been taken again by topics of other ids. */
export function* diffImages(
  before: MetadataImage,
  after: MetadataImage,
): Generator<MetadataChange, void, undefined> {
  for (const topic of before.topicsById.values()) {
    if (!after.topicsById.has(topic.id)) yield { type: 'topicRemoved', topic };
  }
  for (const topic of after.topicsById.values()) {
    const previousTopic = before.topicsById.get(topic.id);
    for (const [index, partition] of topic.partitions.entries()) {
      const { leaderEpoch, partitionEpoch } = previousTopic?.partitions[index] ?? absentPartition;
      // Every change of a partition counts up one of its epochs.
      if (partition.leaderEpoch !== leaderEpoch || partition.partitionEpoch !== partitionEpoch) {
        yield { type: 'partition', topic, partition: index };
      }
    }
  }
  for (const id of new Set([...before.brokers.keys(), ...after.brokers.keys()])) {
    const [oldValue, newValue] = [before, after].map(({ brokers }) => JSON.stringify(brokers.get(id)));
    if (oldValue !== newValue) yield { type: 'broker', id };
  }
  const configs = new Map([...configResources(before), ...configResources(after)]);
  for (const { resourceType, resourceName } of configs.values()) {
    const [oldValue, newValue] = [before, after].map((image) => image.getConfigs(resourceType, resourceName));
    if (serializeSorted(oldValue) !== serializeSorted(newValue))
      yield { type: 'config', resourceType, resourceName };
  }
}

const absentPartition = { leaderEpoch: -1, partitionEpoch: -1 };

function* configResources(image: MetadataImage): Generator<[key: string, ResourceConfigs], void, undefined> {
  for (const configs of image.allConfigs()) {
    yield [`${configs.resourceType}:${configs.resourceName}`, configs];
  }
}

/** However they came to be set. */
function serializeSorted(configs: ReadonlyMap<string, string> | undefined): string {
  return JSON.stringify([...(configs ?? [])].sort());
}
