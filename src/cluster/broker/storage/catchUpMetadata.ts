/**
 * Handles logs that are newer than the metadata, which a power failure or damage can leave. The leader epochs
 * and producer IDs in the logs must not be assigned again.
 */
import { partitionRecord } from '../controller/imageRecords.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { MetadataRecord } from '../controller/metadataRecord.ts';
import type { Disk } from '../disk.ts';
import { installImage } from './orphanedTopics.ts';

/** The controller never reaches this ID. A higher one is from a client that chooses its own. */
const maxAssignedProducerId = 2 ** 40;

/** @param disks the disks of all brokers, none of which is running */
export function catchUpMetadata(disks: readonly Disk[], image: MetadataImage): void {
  const records = [...raiseLeaderEpochs(disks, image), ...reserveProducerIds(disks, image)];
  if (records.length === 0) return;
  const offset = image.offset + 1;
  for (const record of records) image.replay(record, offset);
  installImage(disks, image, offset);
}

/**
 * If the epochs in a log decreased, followers would diverge from the leader at every fetch, and consumers
 * would ignore the metadata as outdated.
 */
function* raiseLeaderEpochs(disks: readonly Disk[], image: MetadataImage): Generator<MetadataRecord> {
  for (const topic of image.topicsById.values()) {
    for (const [index, partition] of topic.partitions.entries()) {
      const usedEpoch = Math.max(...disks.map((disk) => disk.log(topic.id, index)?.epochs.latestEpoch ?? -1));
      if (usedEpoch > partition.leaderEpoch)
        yield partitionRecord(topic, index, { ...partition, leaderEpoch: usedEpoch + 1 });
    }
  }
}

/** The first records of a new producer with a used ID would be dropped as duplicates. */
function* reserveProducerIds(disks: readonly Disk[], image: MetadataImage): Generator<MetadataRecord> {
  const logs = disks.flatMap((disk) => [...disk.logs()]).filter(({ sizeBytes }) => sizeBytes > 0);
  const nextProducerId = logs
    .flatMap(({ producers }) => producers.activeProducers())
    .filter(({ producerId }) => producerId < maxAssignedProducerId)
    .reduce((next, { producerId }) => Math.max(next, producerId + 1), 0);
  if (nextProducerId > image.nextProducerId)
    yield { type: 'ProducerIds', value: { brokerId: -1, brokerEpoch: -1, nextProducerId } };
}
