/**
 * The disks of nodes that start together, out of the files that their last process left. What was half done
 * is finished or undone, and what one of them has lost it takes from the others. A damaged file decides
 * nothing: what cannot be read is found otherwise or put aside, and no log goes because of it.
 */
import type { MetadataImage } from '../controller/metadataImage.ts';
import { Disk } from '../disk.ts';
import { syncReplicaLogs } from './logLevelling.ts';
import { skipLostOffsets } from './lostEnds.ts';
import { restoreOrphanedTopics } from './lostTopics.ts';
import { type RecoveredMetadata, recoverSnapshots, syncMetadataLogs } from './metadataRecovery.ts';
import { formatDirectory, metadataDirectory } from './nodeDirectory.ts';
import { metaPropertiesName, quorumStateName, readMetaProperties, readQuorumState } from './nodeFiles.ts';
import { moveStaleTopicDirectories } from './olderTopics.ts';
import { formatMessagesWere, recoverDirectory, restoreLogs } from './partitionRecovery.ts';
import { type NodeRecoveryOptions, StoredNode } from './storedNode.ts';

/** The disk of a node that starts by itself, beside others that run. */
export function recoverDisk(recovery: NodeRecoveryOptions): Disk {
  const disk = recoverDisks([recovery]).get(recovery.nodeId);
  if (disk === undefined) throw new RangeError(`There is no node ${recovery.nodeId}`);
  return disk;
}

/** Of every node that starts now, by its id. Directories that have never been used are made ready first. */
export function recoverDisks(recoveries: readonly NodeRecoveryOptions[]): ReadonlyMap<number, Disk> {
  const nodes = recoveries.map((recovery) => new StoredNode(recovery));
  const others = (node: StoredNode): readonly StoredNode[] => nodes.filter((other) => other !== node);
  const disks = new Map(nodes.map((node) => [node.recovery.nodeId, openDisk(node, others(node))]));
  const lostEnd = Math.max(...nodes.map((node) => node.lostEnds.get(metadataDirectory) ?? 0));
  const metadata = syncMetadataLogs([...disks.values()], lostEnd);
  const { image } = metadata;
  for (const node of nodes) restoreLogs(node, others(node), image, disks);
  const reports = new Map(recoveries.map(({ nodeId, report }) => [nodeId, report]));
  for (const [nodeId, names] of moveStaleTopicDirectories(disks, image))
    for (const name of names)
      reports.get(nodeId)?.(`an older topic's directory was put aside as ${name}`, 'aside');
  recoverLostTopics(recoveries, disks, metadata);
  skipLostOffsets(nodes, disks, image, (nodeId, name, count) =>
    reports.get(nodeId)?.(`${name}: the last ${formatMessagesWere(count)} gone from every broker`, 'gone'),
  );
  syncReplicaLogs(disks, image, (nodeId, name, count) =>
    reports.get(nodeId)?.(`${name} was gone: ${formatMessagesWere(count)} taken from other brokers`),
  );
  for (const node of nodes) verifyCleanShutdown(node, disks.get(node.recovery.nodeId), image);
  return disks;
}

/**
 * Topics that the metadata has lost, or that somebody asks for. It takes all nodes to tell which there are.
 */
function recoverLostTopics(
  recoveries: readonly NodeRecoveryOptions[],
  disks: ReadonlyMap<number, Disk>,
  { image, isTruncated, isEmpty }: RecoveredMetadata,
): void {
  const [first] = recoveries;
  const isDamaged = isTruncated || isEmpty;
  const shouldRestore = isDamaged || recoveries.some(({ restoresStrays }) => restoresStrays === true);
  const topics =
    shouldRestore && recoveries.length === first?.voters.length ? restoreOrphanedTopics(disks, image) : [];
  const reason = isDamaged ? 'the metadata was damaged on all brokers' : 'as asked for';
  const retentionNote =
    'Their configs are gone, and their messages are kept for ever until you set them again';
  if (topics.length > 0)
    first?.report(
      `${reason}: taken in again from their folders: ${topics.join(', ')}. ${retentionNote}`,
      'gone',
    );
  else if (isTruncated) first?.report(`${reason}: its last changes are gone`, 'gone');
}

/** With its metadata, and no other log yet. */
function openDisk(node: StoredNode, others: readonly StoredNode[]): Disk {
  const { files, storage, options, voters, path } = node.recovery;
  if (readMetaProperties(files.get(metaPropertiesName)?.bytes) === undefined)
    formatDirectory(storage, node.recovery);
  const recovered = {
    metadataLog: recoverDirectory(node, metadataDirectory, others),
    metadataSnapshots: recoverSnapshots(node, others),
    quorumState: readQuorumState(files.get(`${metadataDirectory}/${quorumStateName}`)?.bytes),
    cleanShutdownEpoch: node.cleanShutdownEpoch,
    logStarts: [...node.logStarts].filter(([name]) => node.directories.has(name)).map(([, entry]) => entry),
    names: node.directories.keys(),
  };
  return new Disk({ ...options, files: { path, storage, voters, recovered } });
}

/**
 * After a clean stop it is known how much there was. A node that has less now must not say that it has
 * everything: it would be believed, and might lead while somebody else has more.
 */
function verifyCleanShutdown(node: StoredNode, disk: Disk | undefined, image: MetadataImage): void {
  if (node.cleanShutdownEpoch === undefined || disk === undefined) return;
  for (const [directory, { topic, partition }] of node.highWatermarks) {
    const topicImage = image.topicsByName.get(topic);
    if (topicImage?.partitions[partition]?.replicas.includes(node.recovery.nodeId) !== true) continue;
    const end = disk.log(topicImage.id, partition)?.logEndOffset ?? 0;
    if (end < node.checkpointedHighWatermark(directory)) disk.saveCleanShutdown(undefined);
  }
}
