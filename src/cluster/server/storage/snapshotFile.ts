/**
 * Saves a running cluster to a snapshot, and checks a snapshot before it replaces the cluster's data. A
 * snapshot has checksums, and contains all messages.
 */

import { closeSync, mkdirSync, openSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { errorCode, errorMessage } from '../../../base/errors.ts';
import { retryWhileBusySync } from '../../../base/files/retryWhileBusy.ts';
import type { Cluster } from '../../broker/cluster.ts';
import { randomUuid } from '../../broker/randomUuid.ts';
import { type ExportedDisk, exportDisk } from '../../broker/storage/exportDisk.ts';
import { metadataDirectory } from '../../broker/storage/nodeDirectory.ts';
import { metaPropertiesName } from '../../broker/storage/nodeFiles.ts';
import type { StoredFiles } from '../../broker/storage/storage.ts';
import type { StorageLoss } from '../control.ts';
import { type InitialDisks, recoverSnapshot } from './recoverSnapshot.ts';
import { requireWithinLimit } from './requireWithinLimit.ts';
import { listSnapshotFile, type SnapshotFileContents, saveCompleteFile } from './snapshotFormat.ts';
import { StorageError } from './storageError.ts';

export type ExportedCluster = ReadonlyMap<number, ExportedDisk>;

/** The cluster that a snapshot must fit. */
export interface SnapshotTarget {
  readonly nodeIds: readonly number[];
  readonly limitBytes: number;
  log(message: string, loss?: StorageLoss): void;
}

/**
 * A full cluster exceeds its limit by its last writes, and must be able to restore its own snapshot. A
 * restored cluster above its limit keeps all messages, and is full.
 */
const maxSizeToLimitRatio = 2;
/** A file in a broker's directory or one level below it. */
const nodeFilePath = /^(?!\.\.\/)([\w.-]+\/)?(?!\.\.$)[\w.-]+$/;

/** Returns the files that a clean shutdown would leave now. Write them before the brokers run again. */
export function exportRunningCluster(cluster: Cluster): ExportedCluster {
  const brokerEpochs = new Map<number, number>();
  for (const nodeId of cluster.nodeIds) {
    const broker = cluster.broker(nodeId);
    broker?.replicas.checkpointAll();
    if (broker !== undefined && broker.brokerEpoch !== -1) brokerEpochs.set(nodeId, broker.brokerEpoch);
  }
  return exportCluster(cluster, brokerEpochs);
}

/** @param brokerEpochs the epochs of the brokers that are still running, by node ID */
export function exportCluster(
  cluster: Pick<Cluster, 'clusterId' | 'nodeIds' | 'disk'>,
  brokerEpochs?: ReadonlyMap<number, number>,
): ExportedCluster {
  const { clusterId, nodeIds } = cluster;
  const exportNode = (nodeId: number): ExportedDisk => {
    const properties = { clusterId, nodeId, directoryId: randomUuid(Math.random) };
    return exportDisk(cluster.disk(nodeId), properties, nodeIds, brokerEpochs?.get(nodeId));
  };
  return new Map(nodeIds.map((nodeId) => [nodeId, exportNode(nodeId)]));
}

/**
 * Blocks the brokers, so the state is consistent.
 * @throws RangeError if the file cannot be written; an existing file is then unchanged
 */
export function writeSnapshot(path: string, nodes: ExportedCluster): void {
  try {
    mkdirSync(dirname(path), { recursive: true });
    saveCompleteFile(path, nodes);
  } catch (cause) {
    throw new RangeError(`The snapshot ${path} was not saved: ${errorMessage(cause)}`, { cause });
  }
}

/**
 * Checks a snapshot, and passes its contents to `use`. Only the metadata logs are loaded.
 * @throws RangeError if the snapshot is missing or damaged, or does not fit the cluster
 */
export async function streamSnapshot<Result>(
  path: string,
  target: SnapshotTarget,
  use: (contents: SnapshotFileContents, metadata: InitialDisks) => Promise<Result>,
): Promise<Result> {
  let file: number | undefined;
  try {
    if (!statSync(path).isFile()) throw new Error('The path is not a file.');
    file = retryWhileBusySync(() => openSync(path, 'r'));
    const contents = validate(listSnapshotFile(file), target);
    // Unusable metadata would fail the start, after the current data has been replaced.
    const metadata = new Map(
      Array.from(contents.nodes, ([nodeId, files]) => [nodeId, selectMetadata(files)]),
    );
    const disks = recoverSnapshot({ ...contents, nodes: metadata }, target.nodeIds, target.log);
    return await use(contents, disks);
  } catch (error) {
    if (error instanceof StorageError) throw error;
    const reason = errorCode(error) === 'ENOENT' ? 'The file does not exist.' : errorMessage(error);
    throw new RangeError(`The snapshot ${path} was not restored, and the cluster is unchanged. ${reason}`);
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

export function selectMetadata(files: StoredFiles): StoredFiles {
  return new Map(
    [...files].filter(([name]) => name === metaPropertiesName || name.startsWith(`${metadataDirectory}/`)),
  );
}

function validate(
  contents: SnapshotFileContents | undefined,
  { nodeIds, limitBytes }: SnapshotTarget,
): SnapshotFileContents {
  const paths = [...(contents?.nodes.values() ?? [])].flatMap((files) => [...files.keys()]);
  if (contents === undefined || !paths.every((name) => nodeFilePath.test(name)))
    throw new Error('The file is damaged or is not a snapshot. Use another snapshot.');
  if (contents.nodes.size !== nodeIds.length || !nodeIds.every((nodeId) => contents.nodes.has(nodeId)))
    throw new Error(
      `Its broker count is ${contents.nodes.size}, not ${nodeIds.length}. Start the cluster with the same count.`,
    );
  requireWithinLimit(contents.nodes, limitBytes, maxSizeToLimitRatio);
  return contents;
}
