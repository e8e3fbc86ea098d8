/**
 * Recovers the disks of brokers that start together, from the files of the previous process. It completes or
 * rolls back interrupted operations, and repairs damaged logs from other replicas. No log is deleted because
 * of a damaged file. Unreadable data is reconstructed from other files, or its directory is renamed.
 */
import type { MetadataImage } from '../controller/metadataImage.ts';
import { Disk } from '../disk.ts';
import { catchUpMetadata } from './catchUpMetadata.ts';
import { formatMessagesWere } from './logRepair.ts';
import { type RecoveredMetadata, recoverSnapshots, syncMetadataLogs } from './metadataRecovery.ts';
import { directoryName, formatDirectory, metadataDirectory } from './nodeDirectory.ts';
import { metaPropertiesName, quorumStateName, readMetaProperties, readQuorumState } from './nodeFiles.ts';
import { restoreOrphanedTopics } from './orphanedTopics.ts';
import { recoverDirectory, restoreLogs } from './partitionRecovery.ts';
import { runSteps } from './runSteps.ts';
import { skipLostOffsets } from './skipLostOffsets.ts';
import { moveStaleTopicDirectories } from './staleTopics.ts';
import { type NodeRecoveryOptions, StoredNode } from './storedNode.ts';
import { syncReplicaLogs } from './syncReplicaLogs.ts';

/** Recovers the disks of all starting brokers, by node ID. Unused directories are formatted first. */
export function recoverDisks(recoveries: readonly NodeRecoveryOptions[]): ReadonlyMap<number, Disk> {
  return runSteps(recoverDisksInSteps(recoveries));
}

/** Yields whenever the caller may perform the queued writes. The repairs can be larger than the memory. */
export function* recoverDisksInSteps(
  recoveries: readonly NodeRecoveryOptions[],
): Generator<void, ReadonlyMap<number, Disk>, void> {
  const nodes = recoveries.map((recovery) => new StoredNode(recovery));
  const others = (node: StoredNode): readonly StoredNode[] => nodes.filter((other) => other !== node);
  const disks = new Map(nodes.map((node) => [node.recovery.nodeId, openDisk(node, others(node))]));
  const formerEndOffset = Math.max(...nodes.map((node) => node.formerEndOffsets.get(metadataDirectory) ?? 0));
  const metadata = syncMetadataLogs([...disks.values()], formerEndOffset);
  const { image } = metadata;
  for (const node of nodes) yield* restoreLogs(node, others(node), image, disks);
  const reports = new Map(recoveries.map(({ nodeId, report }) => [nodeId, report]));
  for (const [nodeId, names] of moveStaleTopicDirectories(disks, image))
    for (const name of names)
      reports.get(nodeId)?.(
        `the directory of an earlier topic with the same name was moved aside to ${name}`,
        'movedAside',
      );
  recoverLostTopics(recoveries, disks, metadata);
  // A broker that starts alone receives the missing metadata from the quorum.
  if (recoveries.length === recoveries[0]?.voters.length) catchUpMetadata([...disks.values()], image);
  skipLostOffsets(nodes, disks, image, (nodeId, name, count) =>
    reports.get(nodeId)?.(`${name}: the last ${formatMessagesWere(count)} lost on all brokers`, 'lost'),
  );
  for (const node of nodes) removeOrphanedCheckpointEntries(node, disks);
  yield* syncReplicaLogs(disks, image, (nodeId, name, count) =>
    reports.get(nodeId)?.(`${name} was missing: ${formatMessagesWere(count)} restored from other brokers`),
  );
  for (const node of nodes) verifyCleanShutdown(node, disks.get(node.recovery.nodeId), image);
  return disks;
}

/**
 * Recreates topics from their directories if the metadata is damaged or the user requested it. This requires
 * that all brokers start together.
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
  const reason = isDamaged ? 'the metadata was damaged on all brokers' : 'as requested';
  const retentionNote =
    'Their configs are lost, so their retention is unlimited until you configure it again';
  if (topics.length > 0)
    first?.report(
      `${reason}: topics restored from their directories: ${topics.join(', ')}. ${retentionNote}`,
      'lost',
    );
  else if (isTruncated) first?.report(`${reason}: the latest metadata changes are lost`, 'lost');
}

/** Opens a disk with only its metadata log. The partition logs are restored later. */
function openDisk(node: StoredNode, others: readonly StoredNode[]): Disk {
  const { files, storage, options, voters, path, reader } = node.recovery;
  if (readMetaProperties(files.get(metaPropertiesName)?.bytes) === undefined)
    formatDirectory(storage, node.recovery);
  const recovered = {
    metadataLog: runSteps(recoverDirectory(node, metadataDirectory, others)),
    metadataSnapshots: recoverSnapshots(node, others),
    quorumState: readQuorumState(files.get(`${metadataDirectory}/${quorumStateName}`)?.bytes),
    cleanShutdownEpoch: node.cleanShutdownEpoch,
    highWatermarks: [...node.highWatermarks].map(([directory, entry]) => ({
      ...entry,
      offset: node.checkpointedHighWatermark(directory),
    })),
    logStarts: [...node.logStarts.values()],
    names: node.directories.keys(),
  };
  return new Disk({ ...options, files: { path, storage, voters, reader, recovered } });
}

/** Removes the entries that have no log, so that no later topic with the same name inherits them. */
function removeOrphanedCheckpointEntries(node: StoredNode, disks: ReadonlyMap<number, Disk>): void {
  const { nodeId, voters } = node.recovery;
  const disk = disks.get(nodeId);
  // An entry can prove a loss, which `skipLostOffsets` checks only if all replicas recover together.
  if (disk === undefined || !voters.every((id) => disks.has(id))) return;
  const directories = new Set([metadataDirectory, ...Array.from(disk.partitions, directoryName)]);
  const listed = [...node.highWatermarks.keys(), ...node.logStarts.keys()];
  disk.removeCheckpointEntries(listed.filter((directory) => !directories.has(directory)));
}

/**
 * Clears the clean shutdown marker if a log ends before its checkpointed high watermark. With the marker, the
 * controller could elect this broker as leader although another replica has more data.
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
