/** Measures the free space of a volume. */
import { type StatsFs, statfsSync } from 'node:fs';

/**
 * Blocks are counted in `frsize`, which older versions of Node omit. `bsize` is usually the same, but it is
 * 256 times as large in a container's mount of a macOS folder.
 * @returns Infinity if the volume reports no sizes, as some network and FUSE mounts do
 */
export function readFreeBytes(directory: string): number {
  const { blocks, bavail, bsize, frsize }: StatsFs & { readonly frsize?: number } = statfsSync(directory);
  if (blocks === 0 && bavail === 0) return Number.POSITIVE_INFINITY;
  return bavail * (frsize || bsize);
}
