/**
 * Converts the file to which version 0.15 and earlier saved a cluster. It deletes each source last, so an
 * interruption leaves the data in one place or in both. The brokers' thread copies the data.
 */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { errorMessage } from '../../../../base/errors.ts';
import { makeDirectory } from '../../../../base/files/makeDirectory.ts';
import { rename, writeFile } from '../../../../base/files/retryingFs.ts';
import { displacedPath, hasOldSave, listOldSaves } from '../../../../base/storedData/oldSavePaths.ts';
import { readSaveSummary, writeSaveSummary } from '../../../../base/storedData/saveSummary.ts';
import type { DataConversion } from '../../../../cluster/server/control.ts';
import { readAppliedFile, writeAppliedFile } from '../../../project/appliedFile.ts';
import { markSeeded } from '../../../project/seedMarker.ts';
import { type ClusterDataPaths, listDataDirectories, toSnapshotPath } from '../dataPaths.ts';
import { isLockedByOtherProcess } from '../handOver.ts';
import type { LifecycleNotice } from '../lifecycleHost.ts';
import { deleteEverywhere, hasDiskData } from '../savedData.ts';

interface Conversion {
  readonly paths: ClusterDataPaths;
  /** Decides which data the cluster continues with if both places have some. The other becomes a snapshot. */
  prefersDisk(): boolean;
  readonly signal: AbortSignal;
  /** Copies the data, and returns the cluster's ID. */
  copy(conversion: DataConversion): Promise<string>;
  notify(notice: LifecycleNotice): void;
}

/**
 * Does nothing if the workspace has no such file.
 * @throws {Error} if the file remains. The cluster must not start until it is gone.
 */
export async function convertOldSave(conversion: Conversion): Promise<void> {
  const { paths, signal } = conversion;
  const { oldSaveFile, dataDirectory } = paths;
  if (!hasOldSave(oldSaveFile)) return;
  for (const directory of listDataDirectories(paths))
    if (await isLockedByOtherProcess(directory))
      throw new Error('Another window or process is using the saved data.');
  signal.throwIfAborted();
  const hasOtherData = (await hasDiskData(dataDirectory)) && !existsSync(copyMarkerPath(oldSaveFile));
  // Another window has converted the file in the meantime, so the directory has the only current data.
  if (!hasOldSave(oldSaveFile)) return;
  if (hasOtherData && conversion.prefersDisk()) {
    // After an interrupted save, either of two files can be the valid one.
    for (const file of listOldSaves(oldSaveFile).toReversed())
      await addSnapshot('memory', (path) => rename(file, path), conversion);
  } else {
    const previousDirectory = `${dataDirectory}.previous`;
    if (hasOtherData) await rename(dataDirectory, previousDirectory);
    if (existsSync(previousDirectory)) await moveToSnapshot(previousDirectory, conversion);
    signal.throwIfAborted();
    await copyToDisk(conversion);
  }
  const displaced = displacedPath(oldSaveFile);
  if (existsSync(displaced)) await addSnapshot('complete', (path) => rename(displaced, path), conversion);
  await deleteEverywhere(dirname(oldSaveFile));
}

/** A failure leaves the directory in place. It must not prevent the start, which uses other data. */
async function moveToSnapshot(directory: string, conversion: Conversion): Promise<void> {
  try {
    await addSnapshot('disk', (file) => conversion.copy({ to: 'file', file, directory }), conversion);
  } catch (error) {
    conversion.signal.throwIfAborted();
    return conversion.notify({ kind: 'snapshotFailed', directory, reason: errorMessage(error) });
  }
  await deleteEverywhere(directory);
}

async function copyToDisk({ paths, copy }: Conversion): Promise<void> {
  const { oldSaveFile: file, dataDirectory: directory } = paths;
  await writeFile(copyMarkerPath(file), '');
  // This comes first, because data without its applied file would be seeded again.
  const applied = await readAppliedFile(dirname(file));
  if (applied !== undefined) await writeAppliedFile(directory, applied);
  const clusterId = await copy({ to: 'directory', file, directory });
  // A cluster in memory has run its seed files at its first start.
  await markSeeded(directory, clusterId);
  writeSaveSummary(directory, await readSaveSummary(dirname(file)));
}

/** The limits of snapshots do not apply, because the data only changes its folder. */
async function addSnapshot(
  prefix: string,
  write: (path: string) => Promise<unknown>,
  { paths: { snapshotDirectory }, notify }: Conversion,
): Promise<void> {
  await makeDirectory(snapshotDirectory);
  let number = 1;
  while (existsSync(toSnapshotPath(snapshotDirectory, `${prefix}-${number}`))) number++;
  const name = `${prefix}-${number}`;
  await write(toSnapshotPath(snapshotDirectory, name));
  notify({ kind: 'snapshotAdded', name });
}

/** While this file exists, the data directory contains at most a copy of the saved file. */
function copyMarkerPath(oldSaveFile: string): string {
  return `${oldSaveFile}.converting`;
}
