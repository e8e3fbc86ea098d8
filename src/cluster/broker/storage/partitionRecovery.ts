/**
 * Recovers the partition directories of one broker. A directory whose topic cannot be identified is renamed
 * with the suffix `-stray`.
 */
import { type MetadataImage, topicResource } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';
import { offsetsTopicName } from '../group/coordinatorPartition.ts';
import { LogCopies } from './logCopies.ts';
import { type LogRecoveryResult, recoverLog, recoverLogInSteps } from './logRecovery.ts';
import { reportRepairs } from './logRepair.ts';
import { deletedSuffix, metadataDirectory, unusedStrayName } from './nodeDirectory.ts';
import { partitionMetadataName, writePartitionMetadata } from './nodeFiles.ts';
import { ownRangeJournalName } from './ownRangeJournal.ts';
import { epochCheckpointName } from './partitionDirectory.ts';
import { PartitionSource } from './partitionSource.ts';
import type { StoredFiles } from './storage.ts';
import type { StoredNode, StoredPartition } from './storedNode.ts';

/** Recovers all partition logs of a broker, with repairs from other brokers. Yields between the writes. */
export function* restoreLogs(
  node: StoredNode,
  others: readonly StoredNode[],
  image: MetadataImage,
  disks: ReadonlyMap<number, Disk>,
): Generator<void, void, void> {
  const { nodeId, storage, report } = node.recovery;
  for (const directory of node.directories.keys())
    if (directory.endsWith(deletedSuffix)) storage.remove(directory);
  for (const stored of node.partitions()) {
    const { directory, topic, partition } = stored;
    const topicId = resolveTopicId(node, stored, image);
    if (topicId === undefined && hasNeverHadRecords(node.directory(directory))) {
      storage.remove(directory);
      continue;
    }
    if (topicId === undefined) {
      const strayName = unusedStrayName(directory, new Set(node.directories.keys()));
      storage.rename(directory, strayName);
      report(`${directory} has no readable topic ID: moved aside to ${strayName}`, 'movedAside');
      continue;
    }
    const storedId = node.readTopicId(directory);
    if (storedId !== topicId) {
      storage.replace(`${directory}/${partitionMetadataName}`, writePartitionMetadata(topicId));
      const otherTopic = image.topicsById.get(storedId ?? '')?.name;
      if (otherTopic !== undefined)
        report(`${directory} was shared with the topic ${otherTopic}, and may contain its messages`, 'lost');
    }
    const replicas = others.filter((other) => resolveTopicId(other, stored, image) === topicId);
    const log = yield* recoverDirectory(node, directory, replicas, isCompacted(topic, image));
    const checkpointedHighWatermark = node.checkpointedHighWatermark(directory);
    // A log that ends before its checkpointed high watermark has lost data. It may end with records that had
    // been truncated, so treat none of its records as committed.
    const highWatermark =
      checkpointedHighWatermark > log.logEndOffset ? log.logStartOffset : checkpointedHighWatermark;
    const ownRangesFile = node.directory(directory).get(ownRangeJournalName)?.bytes;
    disks.get(nodeId)?.restoreLog({ topic, topicId, partition, log, highWatermark, ownRangesFile });
    yield;
  }
}

/** Such a log is never flushed, so a power failure can erase its topic ID. */
function hasNeverHadRecords(files: StoredFiles): boolean {
  return [...files.keys()].every((name) => name === partitionMetadataName || name === epochCheckpointName);
}

/**
 * Returns the topic ID stored in the directory. Falls back to the ID in the metadata if the stored one is
 * missing or corrupted, or belongs to a topic whose name differs only in case. Version 0.1 stored such topics
 * in one directory if the disk ignored case.
 */
export function resolveTopicId(
  node: StoredNode,
  { directory, topic, partition }: StoredPartition,
  image: MetadataImage,
): string | undefined {
  const storedId = node.readTopicId(directory);
  const topicImage = image.topicsByName.get(topic);
  if (topicImage?.partitions[partition]?.replicas.includes(node.recovery.nodeId) !== true) return storedId;
  if (storedId === undefined || isCorruptedId(storedId, topicImage.id)) return topicImage.id;
  const isShared = image.topicsById.get(storedId)?.name.toLowerCase() === topic.toLowerCase();
  return isShared ? topicImage.id : storedId;
}

/**
 * Returns true if `storedId` is a corrupted copy of `id`. Topic IDs are random, so two different IDs would
 * not match in more than half of their characters.
 */
function isCorruptedId(storedId: string, id: string): boolean {
  return [...id].filter((character, index) => character === storedId[index]).length > id.length / 2;
}

/**
 * Recovers one log and reports each repair.
 * @param others the brokers that have a copy of the log
 */
export function* recoverDirectory(
  node: StoredNode,
  directory: string,
  others: readonly StoredNode[],
  isCompacted = false,
): Generator<void, LogRecoveryResult, void> {
  const { storage, options, report, reader, trustsSummaries } = node.recovery;
  const copies = new LogCopies(others.map((other) => other.directory(directory)));
  const checkpointedStart = node.logStarts.get(directory)?.offset ?? 0;
  // The metadata log is small, and every start replays it.
  const staysInMemory = directory === metadataDirectory;
  const context = {
    source: staysInMemory ? undefined : reader && new PartitionSource(reader, directory, options.compression),
    overflow: staysInMemory ? undefined : options.overflow,
    trustsSummaries,
    checkpointedStart,
    compression: options.compression,
    copies,
    isCompacted,
    ...(options.memory && { memory: options.memory }),
  };
  const files = node.directory(directory);
  const log = staysInMemory
    ? recoverLog(directory, files, storage, context)
    : yield* recoverLogInSteps(directory, files, storage, context);
  if (log.formerEndOffset > 0) node.formerEndOffsets.set(directory, log.formerEndOffset);
  if (log.tornBytes > 0)
    report(
      `${directory}: truncated ${log.tornBytes} ${log.tornBytes === 1 ? 'byte' : 'bytes'} of incomplete batches`,
    );
  // Do not report gaps in the metadata log here. That log is truncated at its first gap, and the truncation
  // is reported separately.
  const lostRanges = directory === metadataDirectory ? [] : log.repairs.lostRanges;
  reportRepairs(directory, { ...log.repairs, lostRanges }, report);
  return log;
}

function isCompacted(topic: string, image: MetadataImage): boolean {
  const policy = image.getConfigs(topicResource, topic).get('cleanup.policy');
  return topic === offsetsTopicName || policy?.includes('compact') === true;
}
