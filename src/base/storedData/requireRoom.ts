/** Checks the free disk space before a copy of a cluster's data is written. */
import { readFreeBytes } from './readFreeBytes.ts';

const mebibyte = 1024 * 1024;

/**
 * @param reservedBytes the space that must remain free afterwards
 * @throws {Error} with the free and the required space
 */
export function requireRoom(directory: string, sizeBytes: number, reservedBytes = 0): void {
  const freeBytes = readFreeBytes(directory);
  const requiredBytes = sizeBytes + reservedBytes;
  if (freeBytes >= requiredBytes) return;
  throw new Error(
    `The disk has ${Math.floor(freeBytes / mebibyte)} MiB free, but ${Math.ceil(requiredBytes / mebibyte)} MiB are needed. Free disk space, and try again.`,
  );
}
