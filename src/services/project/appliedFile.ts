/**
 * The copy of the cluster file that a cluster has last applied. It is stored with the cluster's data, so that
 * the next start can detect changes. Brokers do not store their static configs.
 */

import { join } from 'node:path';
import { errorCode } from '../../base/errors.ts';
import { makeDirectory } from '../../base/files/makeDirectory.ts';
import { replaceFile } from '../../base/files/replaceFile.ts';
import { readFile } from '../../base/files/retryingFs.ts';
import type { Baseline } from './baseline.ts';
import type { ClusterFile } from './clusterFile.ts';

const fileName = '.applied.json';

export interface AppliedFile {
  /** Undefined if the cluster ran without a cluster file. */
  readonly path?: string | undefined;
  readonly content: ClusterFile;
  /** Absent in the data of the command line, and of Eddy 0.16.0 and earlier. */
  readonly baseline?: Baseline;
}

/** Returns undefined for a new cluster, and if the copy is missing or damaged. */
export async function readAppliedFile(directory: string): Promise<AppliedFile | undefined> {
  try {
    const applied = JSON.parse(await readFile(join(directory, fileName), 'utf8'));
    return applied?.content instanceof Object ? applied : undefined;
  } catch (error) {
    // The start reports a data directory that is not a directory.
    if (error instanceof SyntaxError || ['ENOENT', 'ENOTDIR'].includes(errorCode(error) ?? ''))
      return undefined;
    throw error;
  }
}

/**
 * The copy is private, because the editor stores the file's users with their passwords. It needs them to
 * start the cluster as it last ran. Its directory is outside the project. Other callers store no passwords.
 */
export async function writeAppliedFile(
  directory: string,
  { path, content, baseline }: AppliedFile,
): Promise<void> {
  const target = join(directory, fileName);
  await makeDirectory(directory, 0o700);
  await replaceFile(target, JSON.stringify({ path, content, baseline }), { mode: 0o600 });
}
