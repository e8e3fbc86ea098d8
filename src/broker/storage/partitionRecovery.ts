/**
 * What the directories of one node hold: which topic each belongs to, and its log. One that belongs to none
 * that can be told is put aside.
 */
import { type MetadataImage, topicResource } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';
import { offsetsTopicName } from '../group/coordinatorPartition.ts';
import { LogCopies } from './logCopies.ts';
import { type LogRecovery, recoverLog } from './logRecovery.ts';
import { deletedSuffix, freeStrayName, metadataDirectory } from './nodeDirectory.ts';
import { partitionMetadataName, writePartitionMetadata } from './nodeFiles.ts';
import type { StoredNode, StoredPartition } from './storedNode.ts';

/** The logs of a node's partitions, each with what is known of it on other nodes. */
export function restoreLogs(
  node: StoredNode,
  others: readonly StoredNode[],
  image: MetadataImage,
  disks: ReadonlyMap<number, Disk>,
): void {
  const { nodeId, storage, report } = node.recovery;
  for (const directory of node.directories.keys())
    if (directory.endsWith(deletedSuffix)) storage.remove(directory);
  for (const found of node.partitions()) {
    const { directory, topic, partition } = found;
    const topicId = topicIdOf(node, found, image);
    if (topicId === undefined) {
      const aside = freeStrayName(directory, new Set(node.directories.keys()));
      storage.rename(directory, aside);
      report(`${directory} does not say which topic it belongs to: put aside as ${aside}`, 'aside');
      continue;
    }
    if (node.topicIdOf(directory) !== topicId)
      storage.replace(`${directory}/${partitionMetadataName}`, writePartitionMetadata(topicId));
    const same = others.filter((other) => topicIdOf(other, found, image) === topicId);
    const log = recoverDirectory(node, directory, same, isCompacted(topic, image));
    const committed = node.committed(directory);
    // A log that ends before has lost something, and what it ends with may be what a leader had it cut off.
    const highWatermark = committed > log.logEndOffset ? log.logStartOffset : committed;
    disks.get(nodeId)?.restoreLog({ topic, topicId, partition, log, highWatermark });
  }
}

/**
 * Which topic a directory belongs to: the one that it names, or that the metadata has there where the name is
 * damaged.
 */
function topicIdOf(
  node: StoredNode,
  { directory, topic, partition }: StoredPartition,
  image: MetadataImage,
): string | undefined {
  const said = node.topicIdOf(directory);
  const known = image.topicsByName.get(topic);
  if (known?.partitions[partition]?.replicas.includes(node.recovery.nodeId) !== true) return said;
  return said === undefined || isMisread(said, known.id) ? known.id : said;
}

/** Ids are drawn at random: one that has most characters of another is that one, damaged. */
function isMisread(said: string, id: string): boolean {
  return [...id].filter((character, index) => character === said[index]).length > id.length / 2;
}

/**
 * One log, and a line for a person about all that was done to it.
 * @param others who have the same log
 */
export function recoverDirectory(
  node: StoredNode,
  directory: string,
  others: readonly StoredNode[],
  isCompacted = false,
): LogRecovery {
  const { storage, options, report } = node.recovery;
  const copies = new LogCopies(others.map((other) => other.directory(directory)));
  const checkpointedStart = node.logStarts.get(directory)?.offset ?? 0;
  const surroundings = {
    checkpointedStart,
    copies,
    isCompacted,
    ...(options.memory && { memory: options.memory }),
  };
  const log = recoverLog(directory, node.directory(directory), storage, surroundings);
  if (log.lostEnd > 0) node.lostEnds.set(directory, log.lostEnd);
  const { mended, lost } = log.mending;
  if (log.tornBytes > 0)
    report(`${directory}: cut ${log.tornBytes} bytes off that do not make whole batches`);
  if (mended > 0) report(`${directory}: ${messages(mended)} damaged, and taken from other brokers`);
  // The metadata has no gap: it ends there, and that is told once.
  for (const [from, to] of directory === metadataDirectory ? [] : lost) {
    const what = `${messages(to - from)} damaged on every broker, from offset ${from} on`;
    report(`${directory}: ${what}. All others can be read`, 'gone');
  }
  return log;
}

function isCompacted(topic: string, image: MetadataImage): boolean {
  const policy = image.getConfigs(topicResource, topic).get('cleanup.policy');
  return topic === offsetsTopicName || policy?.includes('compact') === true;
}

/** The beginning of a sentence. */
export function messages(count: number): string {
  return count === 1 ? '1 message was' : `${count} messages were`;
}
