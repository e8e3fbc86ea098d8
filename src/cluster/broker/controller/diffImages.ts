/**
 * Computes the changes between two metadata images, in the format that `MetadataImage.replay` returns. A
 * broker applies these changes after it has loaded a snapshot.
 */
import type { MetadataChange, MetadataImage, ResourceConfigs } from './metadataImage.ts';

/** Yields deleted topics first, because new topics may have reused their names. */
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
      // Every change to a partition increments at least one of its epochs.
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

/** Serializes configs independently of their insertion order. */
function serializeSorted(configs: ReadonlyMap<string, string> | undefined): string {
  return JSON.stringify([...(configs ?? [])].sort());
}
