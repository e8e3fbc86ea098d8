/** Whether a disk has room for a cluster to start: one that runs out of it a moment later helps nobody. */
import { statfs } from 'node:fs/promises';
import { StorageError } from './storageError.ts';

const mebibyte = 1024 * 1024;
/** Directories, checkpoints and metadata of a start, without a single message. */
const minFreeBytes = 16 * mebibyte;

/**
 * @param pendingBytes what is to be written at once
 * @throws StorageError with what is free and what is needed
 */
export async function requireDiskSpace(
  directory: string,
  pendingBytes: number,
  getFreeBytes = readFreeBytes,
): Promise<void> {
  const requiredBytes = minFreeBytes + pendingBytes;
  const availableBytes = await getFreeBytes(directory);
  if (availableBytes >= requiredBytes) return;
  const reason = `The disk has ${toMebibytes(availableBytes)} MB free, and the cluster needs ${toMebibytes(requiredBytes)} MB to start.`;
  throw StorageError.withReason(directory, 'ENOSPC', reason);
}

async function readFreeBytes(directory: string): Promise<number> {
  const { bavail, bsize } = await statfs(directory);
  return bavail * bsize;
}

function toMebibytes(bytes: number): number {
  return Math.ceil(bytes / mebibyte);
}
