/** Lists a folder tree. Unlike the scan of the code, it includes the files that Git ignores. */
import { join } from 'node:path';
import { isOtherCheckout } from './otherCheckouts.ts';
import { readFolderSync } from './readFolder.ts';
import { isSearched, packageFolders } from './skippedFolders.ts';

interface ListOptions {
  /** Includes `root`. */
  readonly maxFolders: number;
  readonly maxDepth?: number;
  readonly skippedFolders?: readonly string[];
  /** The hidden folders to search. All others are skipped. */
  readonly hiddenFolders?: readonly string[];
  /** By default, an unreadable folder is skipped. */
  readonly throwsIfUnreadable?: boolean;
}

/** Returns the files closest to `root` first. Symbolic links are listed, but not followed. */
export function listFiles(root: string, options: ListOptions): string[] {
  const { maxFolders, maxDepth = Infinity, skippedFolders = packageFolders, hiddenFolders = [] } = options;
  const files: string[] = [];
  const queue = [{ folder: root, depth: 0 }];
  for (const { folder, depth } of queue) {
    for (const entry of options.throwsIfUnreadable ? readFolderSync(folder) : listFolder(folder)) {
      const path = join(folder, entry.name);
      if (!entry.isDirectory()) files.push(path);
      else if (
        isSearched(entry.name, skippedFolders, hiddenFolders) &&
        depth < maxDepth &&
        queue.length < maxFolders &&
        !isOtherCheckout(root, path)
      )
        queue.push({ folder: path, depth: depth + 1 });
    }
  }
  return files;
}

/** A folder that is missing or has no read permission has no entries. */
export function listFolder(folder: string): ReturnType<typeof readFolderSync> {
  try {
    return readFolderSync(folder);
  } catch {
    return [];
  }
}
