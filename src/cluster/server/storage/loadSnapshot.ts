/** Loads a snapshot for a temporary cluster. The segments that exceed its memory limit go to files. */
import { setImmediate } from 'node:timers/promises';
import { sum } from '../../../base/collections/sum.ts';
import { describeFullCause } from '../../../base/kafka/limitStatus.ts';
import { englishLocalizer } from '../../../base/localizer.ts';
import { fileSize, type StoredFile, type StoredFiles } from '../../broker/storage/storage.ts';
import { requireRoomForCopy } from './diskSpace.ts';
import { createOverflowWriter, type LimitBytes } from './overflowWriter.ts';
import { type InitialDisks, type LogFunction, recoverSnapshotInSteps } from './recoverSnapshot.ts';
import type { SnapshotFileContents } from './snapshotFormat.ts';

/** @throws {Error} if the files do not fit or cannot be written; none of them remains then */
export async function loadSnapshot(
  { nodes, missing }: SnapshotFileContents,
  nodeIds: readonly number[],
  limits: LimitBytes,
  log: LogFunction,
): Promise<InitialDisks> {
  const writer = createOverflowWriter(limits);
  const loaded = loadFiles(nodes, writer === undefined ? Number.POSITIVE_INFINITY : limits.memoryLimitBytes);
  const allFiles = [...loaded.values()].flatMap((files) => [...files.values()]);
  const copiedBytes = sum(allFiles.map(({ onDisk }) => onDisk?.sizeBytes));
  if (writer !== undefined && copiedBytes > 0)
    requireRoomForCopy(writer.folder.findExistingPath(), copiedBytes);
  try {
    const steps = recoverSnapshotInSteps({ nodes: loaded, missing }, nodeIds, log, writer);
    for (let step = steps.next(); ; step = steps.next()) {
      // The writer works in this pause, and so does the cluster that is still running.
      await setImmediate();
      if (writer?.writeFailure !== undefined)
        throw new Error(describeFullCause(writer.writeFailure, englishLocalizer));
      if (step.done) return step.value;
    }
  } catch (error) {
    await writer?.close();
    throw error;
  }
}

/** Reads the files that fit into `maxBytes`. Replicas with the same file share its buffer. */
function loadFiles(nodes: SnapshotFileContents['nodes'], maxBytes: number): SnapshotFileContents['nodes'] {
  const loaded = new Map<StoredFile, StoredFile>();
  let loadedBytes = 0;
  for (const file of new Set([...nodes.values()].flatMap((files) => [...files.values()]))) {
    if (loadedBytes + fileSize(file) > maxBytes) continue;
    loadedBytes += fileSize(file);
    loaded.set(file, { bytes: file.bytes, modified: file.modified });
  }
  const replace = (files: StoredFiles): StoredFiles =>
    new Map(Array.from(files, ([path, file]) => [path, loaded.get(file) ?? file]));
  return new Map(Array.from(nodes, ([nodeId, files]) => [nodeId, replace(files)]));
}
