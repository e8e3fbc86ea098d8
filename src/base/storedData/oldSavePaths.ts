/** The paths at which version 0.15 and earlier saved a cluster in memory. */
import { existsSync } from 'node:fs';

/**
 * Returns the existing saves, newest first. The `.tmp` file remains if saving was interrupted or the file
 * could not be renamed.
 */
export function listOldSaves(oldSaveFile: string): readonly string[] {
  return [`${oldSaveFile}.tmp`, oldSaveFile].filter(existsSync);
}

export function hasOldSave(oldSaveFile: string): boolean {
  return listOldSaves(oldSaveFile).length > 0;
}

/** Returns the path of a complete save that a save without some messages has replaced. */
export function displacedPath(oldSaveFile: string): string {
  return `${oldSaveFile}.displaced`;
}
