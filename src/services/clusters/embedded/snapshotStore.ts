/** The named snapshots of a workspace's embedded cluster. Each snapshot is one file in a folder. */

import { join } from 'node:path';
import { errorCode } from '../../../base/errors.ts';
import { removeAbandonedFiles, replaceFileWith } from '../../../base/files/replaceFile.ts';
import { mkdir, readdir, rm, stat } from '../../../base/files/retryingFs.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { formatSize } from '../../../base/text/formatSize.ts';
import { toSnapshotPath } from './dataPaths.ts';

export interface StoredSnapshot {
  readonly name: string;
  readonly path: string;
  readonly savedAtMs: number;
  readonly sizeBytes: number;
}

const maxNameLength = 50;
const defaultLimits = { maxCount: 20, maxTotalBytes: 4 * 2 ** 30 };
const snapshotFileName = /^snapshot-(.+)\.bin$/;

const normalize = (name: string) => name.trim().normalize('NFC');

/** Names are compared in lowercase, because many file systems ignore case. */
export function findSnapshot(snapshots: readonly StoredSnapshot[], name: string): StoredSnapshot | undefined {
  return snapshots.find((snapshot) => snapshot.name.toLowerCase() === normalize(name).toLowerCase());
}

export class SnapshotStore {
  readonly #directory: string;
  readonly #l10n: Localizer;
  readonly #limits: typeof defaultLimits;

  constructor(directory: string, l10n: Localizer, limits = defaultLimits) {
    this.#directory = directory;
    this.#l10n = l10n;
    this.#limits = limits;
  }

  /** Returns the snapshots, newest first. */
  async list(): Promise<readonly StoredSnapshot[]> {
    // An interrupted snapshot can be large, and the user may never save another one.
    removeAbandonedFiles(this.#directory);
    const snapshots: StoredSnapshot[] = [];
    for (const file of (await readdir(this.#directory).catch(ignoreMissing)) ?? []) {
      const name = snapshotFileName.exec(file)?.[1];
      const path = join(this.#directory, file);
      const stats = await stat(path).catch(ignoreMissing);
      if (name !== undefined && stats !== undefined)
        snapshots.push({ name: normalize(name), path, savedAtMs: stats.mtimeMs, sizeBytes: stats.size });
    }
    return snapshots.sort((a, b) => b.savedAtMs - a.savedAtMs);
  }

  /** Returns the reason why a snapshot with this name cannot be saved, or undefined if it can. */
  validateName(text: string, snapshots: readonly StoredSnapshot[]): string | undefined {
    const l10n = this.#l10n;
    const { maxCount } = this.#limits;
    const name = normalize(text);
    if (name.length === 0 || name.length > maxNameLength)
      return l10n.t('Enter a name of 1 to {0} characters.', maxNameLength);
    if (!/^[\p{L}\p{M}\p{N} ._-]+$/u.test(name))
      return l10n.t('Use only letters, digits, spaces, periods, hyphens, and underscores.');
    if (snapshots.length < maxCount || findSnapshot(snapshots, name) !== undefined) return undefined;
    return l10n.t(
      'A workspace can have {0} snapshots. Enter an existing name, or delete one in Reset and Snapshots > Restore Snapshot.',
      maxCount,
    );
  }

  /**
   * Saves a snapshot, and replaces the one with the same name. After a failure, the old one is unchanged.
   * @param write writes the cluster's state to a file
   * @param minSizeBytes a lower bound of the size, so that an oversized snapshot is not written first
   */
  async save(name: string, write: (path: string) => Promise<unknown>, minSizeBytes = 0): Promise<void> {
    const l10n = this.#l10n;
    const { maxTotalBytes } = this.#limits;
    const snapshots = await this.list();
    const problem = this.validateName(name, snapshots);
    if (problem !== undefined) throw new Error(problem);
    const replaced = findSnapshot(snapshots, name);
    const others = snapshots.filter((snapshot) => snapshot !== replaced);
    const path = replaced?.path ?? toSnapshotPath(this.#directory, normalize(name));
    const checkSize = (size: number): void => {
      if (others.reduce((sum, { sizeBytes }) => sum + sizeBytes, size) > maxTotalBytes)
        throw new Error(
          l10n.t(
            'The snapshot was not saved, because all snapshots would exceed {0}. Delete one in Reset and Snapshots > Restore Snapshot.',
            formatSize(maxTotalBytes),
          ),
        );
    };
    checkSize(minSizeBytes);
    await mkdir(this.#directory, { recursive: true });
    await replaceFileWith(path, async (temporaryPath) => {
      await write(temporaryPath);
      checkSize((await stat(temporaryPath)).size);
    });
  }

  async delete({ path }: StoredSnapshot): Promise<void> {
    await rm(path, { force: true });
  }
}

function ignoreMissing(error: unknown): undefined {
  if (errorCode(error) !== 'ENOENT') throw error;
}
