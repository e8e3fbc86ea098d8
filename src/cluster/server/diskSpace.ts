/** Checks for free disk space at startup, so that a cluster does not start only to fail immediately. */
import { statfs } from 'node:fs/promises';
import { StorageError } from './storageError.ts';

const mebibyte = 1024 * 1024;
/** The space for directories, checkpoints and metadata, without any messages. */
const minFreeBytes = 16 * mebibyte;

/**
 * @param pendingBytes the size of the writes that are already queued
 * @throws StorageError with the free and the required space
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
