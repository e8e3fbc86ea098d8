/**
 * The disks of nodes that start together, out of the files that their last process left. What was half done
 * is finished or undone, and what one of them has lost it takes from the others. A damaged file decides
 * nothing: what cannot be read is found otherwise or put aside, and no log goes because of it.
 */
import type { MetadataImage } from '../controller/metadataImage.ts';
import { Disk } from '../disk.ts';
import { levelLogs } from './logLevelling.ts';
import { passOverLostEnds } from './lostEnds.ts';
import { takeInTopics } from './lostTopics.ts';
import { levelMetadata, type RecoveredMetadata, recoverSnapshots } from './metadataRecovery.ts';
import { formatDirectory, metadataDirectory } from './nodeDirectory.ts';
import { metaPropertiesName, quorumStateName, readMetaProperties, readQuorumState } from './nodeFiles.ts';
import { setOlderTopicsAside } from './olderTopics.ts';
import { messages, recoverDirectory, restoreLogs } from './partitionRecovery.ts';
import { type NodeRecovery, StoredNode } from './storedNode.ts';

/** The disk of a node that starts by itself, beside others that run. */
export function recoverDisk(recovery: NodeRecovery): Disk {
  const disk = recoverDisks([recovery]).get(recovery.nodeId);
  if (disk === undefined) throw new RangeError(`There is no node ${recovery.nodeId}`);
  return disk;
}

/** Of every node that starts now, by its id. Directories that have never been used are made ready first. */
export function recoverDisks(recoveries: readonly NodeRecovery[]): ReadonlyMap<number, Disk> {
  const nodes = recoveries.map((recovery) => new StoredNode(recovery));
  const others = (node: StoredNode): readonly StoredNode[] => nodes.filter((other) => other !== node);
  const disks = new Map(nodes.map((node) => [node.recovery.nodeId, openDisk(node, others(node))]));
  const lostEnd = Math.max(...nodes.map((node) => node.lostEnds.get(metadataDirectory) ?? 0));
  const metadata = levelMetadata([...disks.values()], lostEnd);
  const { image } = metadata;
  for (const node of nodes) restoreLogs(node, others(node), image, disks);
  const reports = new Map(recoveries.map(({ nodeId, report }) => [nodeId, report]));
  for (const [nodeId, names] of setOlderTopicsAside(disks, image))
    for (const name of names)
      reports.get(nodeId)?.(`an older topic's directory was put aside as ${name}`, 'aside');
  takeInLostTopics(recoveries, disks, metadata);
  passOverLostEnds(nodes, disks, image, (nodeId, name, count) =>
    reports.get(nodeId)?.(`${name}: the last ${messages(count)} gone from every broker`, 'gone'),
  );
  levelLogs(disks, image, (nodeId, name, count) =>
    reports.get(nodeId)?.(`${name} was gone: ${messages(count)} taken from other brokers`),
  );
  for (const node of nodes) distrust(node, disks.get(node.recovery.nodeId), image);
  return disks;
}

/**
 * Topics that the metadata has lost, or that somebody asks for. It takes all nodes to tell which there are.
 */
function takeInLostTopics(
  recoveries: readonly NodeRecovery[],
  disks: ReadonlyMap<number, Disk>,
  { image, isCut, isGone }: RecoveredMetadata,
): void {
  const [first] = recoveries;
  const isDamaged = isCut || isGone;
  const isWanted = isDamaged || recoveries.some(({ restoresStrays }) => restoresStrays === true);
  const topics = isWanted && recoveries.length === first?.voters.length ? takeInTopics(disks, image) : [];
  const why = isDamaged ? 'the metadata was damaged on all brokers' : 'as asked for';
  const kept = 'Their configs are gone, and their messages are kept for ever until you set them again';
  if (topics.length > 0)
    first?.report(`${why}: taken in again from their folders: ${topics.join(', ')}. ${kept}`, 'gone');
  else if (isCut) first?.report(`${why}: its last changes are gone`, 'gone');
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
function distrust(node: StoredNode, disk: Disk | undefined, image: MetadataImage): void {
  if (node.cleanShutdownEpoch === undefined || disk === undefined) return;
  for (const [directory, { topic, partition }] of node.highWatermarks) {
    const known = image.topicsByName.get(topic);
    if (known?.partitions[partition]?.replicas.includes(node.recovery.nodeId) !== true) continue;
    const end = disk.log(known.id, partition)?.logEndOffset ?? 0;
    if (end < node.committed(directory)) disk.saveCleanShutdown(undefined);
  }
}
