/** The paths at which version 0.15 and earlier saved a cluster in memory. */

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

/** Returns the path of a complete save that a save without some messages has replaced. */
export function displacedPath(memoryFile: string): string {
  return `${memoryFile}.displaced`;
}
