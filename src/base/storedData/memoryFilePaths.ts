/** The paths of a saved in-memory cluster. The brokers write these files, and the editor looks for them. */
import { dirname, join } from 'node:path';

/** Returns the temporary path that is used while the file is being written. */
export function temporaryPath(path: string): string {
  return `${path}.tmp`;
}

/**
 * Returns the paths at which a saved in-memory cluster can be, newest first. The `.tmp` file remains if
 * saving was interrupted or the file could not be renamed.
 */
export function listMemoryFiles(memoryFile: string): readonly string[] {
  return [temporaryPath(memoryFile), memoryFile];
}

/**
 * Returns the path of an empty file that marks data which the user has saved, for example with Stop Cluster.
 * If a pinned file is damaged, the start fails instead of discarding it.
 */
export function pinPath(memoryFile: string): string {
  return `${memoryFile}.pinned`;
}

/** Returns the path of an automatic save that is being written. This file never counts as saved data. */
export function backgroundPath(memoryFile: string): string {
  return join(dirname(memoryFile), '.saving');
}

/** Returns the path to which a complete save moves before a save that lacks messages replaces it. */
export function displacedPath(memoryFile: string): string {
  return `${memoryFile}.displaced`;
}
