/** Measures the free space of a volume. */
import { type StatsFs, statfsSync } from 'node:fs';

/**
 * Blocks are counted in `frsize`, which older versions of Node omit. `bsize` is usually the same, but it is
 * 256 times as large in a container's mount of a macOS folder.
 */
export function readFreeBytes(directory: string): number {
  const { bavail, bsize, frsize }: StatsFs & { readonly frsize?: number } = statfsSync(directory);
  return bavail * (frsize || bsize);
}
