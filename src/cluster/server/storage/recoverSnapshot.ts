/** Recovers the disks of a temporary cluster from the contents of a snapshot. */

import { codecs } from '../../../formats/compression/codecs.ts';
import type { Disk } from '../../broker/disk.ts';
import { LogMemory } from '../../broker/log/logMemory.ts';
import { randomUuid } from '../../broker/randomUuid.ts';
import { recoverDisksInSteps } from '../../broker/storage/diskRecovery.ts';
import { runSteps } from '../../broker/storage/runSteps.ts';
import type { Storage } from '../../broker/storage/storage.ts';
import { readStoredClusterId } from '../../broker/storage/storedClusterId.ts';
import { newClusterId } from '../clusterId.ts';
import type { StorageLoss } from '../control.ts';
import type { OverflowWriter } from './overflowWriter.ts';
import type { SnapshotFileContents } from './snapshotFormat.ts';

/** The recovered disks from which a cluster starts. */
export interface InitialDisks {
  readonly clusterId: string;
  readonly restoredAtMs: number;
  /** Tracks the memory of the logs on all disks. */
  readonly memory: LogMemory;
  /** Set if the logs of a temporary cluster may use files. */
  readonly writer?: OverflowWriter | undefined;
  disk(nodeId: number): Disk;
}

export type LogFunction = (message: string, loss?: StorageLoss) => void;

/** @throws RecoveryError if the files do not belong to these nodes */
export function recoverSnapshot(
  fileContents: SnapshotFileContents,
  nodeIds: readonly number[],
  log: LogFunction,
): InitialDisks {
  return runSteps(recoverSnapshotInSteps(fileContents, nodeIds, log, undefined));
}

/** Moves the segments that are not loaded into the files of `writer`. Yields whenever it may write them. */
export function* recoverSnapshotInSteps(
  fileContents: SnapshotFileContents,
  nodeIds: readonly number[],
  log: LogFunction,
  writer: OverflowWriter | undefined,
): Generator<void, InitialDisks, void> {
  const memory = writer?.memory ?? new LogMemory();
  const clusterIds = Array.from(fileContents.nodes, ([nodeId, files]) =>
    readStoredClusterId(nodeId, nodeIds, files),
  );
  const clusterId = clusterIds.find((id) => id !== undefined) ?? newClusterId(Math.random);
  const recoveryOptions = nodeIds.map((nodeId) => ({
    nodeId,
    clusterId,
    directoryId: randomUuid(Math.random),
    voters: nodeIds,
    path: undefined,
    files: fileContents.nodes.get(nodeId) ?? new Map(),
    storage: discardingStorage,
    options: { compression: codecs, memory, random: Math.random, overflow: writer?.overflow },
    report: (message: string, loss?: StorageLoss) => log(`broker ${nodeId}: ${message}`, loss),
  }));
  const disks = yield* recoverDisksInSteps(recoveryOptions);
  for (const [topic, messageCount] of fileContents.missing)
    log(
      `${topic}: the oldest ${messageCount === 1 ? 'message was' : `${messageCount} messages were`} not saved because of the time or size limit`,
      'lost',
    );
  const disk = (nodeId: number): Disk => {
    const recovered = disks.get(nodeId);
    if (recovered === undefined) throw new RangeError(`There is no broker ${nodeId}.`);
    return recovered;
  };
  return { clusterId, restoredAtMs: Date.now(), memory, writer, disk };
}

/**
 * A storage that ignores all writes. Recovery writes to this storage when it repairs a log. Those repairs do
 * not need to be saved, because the logs then exist only in memory.
 */
const discardingStorage: Storage = {
  append: () => {},
  truncate: () => {},
  replace: () => {},
  remove: () => {},
  rename: () => {},
  requireFlush: () => {},
  sync: () => {},
};
