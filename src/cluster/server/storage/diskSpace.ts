/** Measures the free disk space, so that a cluster neither starts on a full disk nor fills one. */

import { readFreeBytes } from '../../../base/storedData/readFreeBytes.ts';
import { requireRoom } from '../../../base/storedData/requireRoom.ts';
import { formatSize } from '../../../base/text/formatSize.ts';
import { minFreeDiskBytes } from '../../broker/limit/diskUsage.ts';
import { StorageError } from './storageError.ts';

const mebibyte = 1024 * 1024;
/** The space for directories, checkpoints and metadata, without any messages. */
const minFreeBytes = 16 * mebibyte;
const largeCopyBytes = 1024 * mebibyte;

/**
 * @param pendingBytes the size of the writes that are already queued
 * @throws StorageError with the free and the required space
 */
export function requireDiskSpace(
  directory: string,
  pendingBytes: number,
  getFreeBytes = readFreeBytes,
): void {
  const requiredBytes = minFreeBytes + pendingBytes;
  const availableBytes = getFreeBytes(directory);
  if (availableBytes >= requiredBytes) return;
  const reason = `The disk has ${formatSize(availableBytes)} free, and the cluster needs ${formatSize(requiredBytes)} to start.`;
  throw StorageError.withReason(directory, 'ENOSPC', reason);
}

/**
 * A large copy must leave the free space that a cluster needs to grow. Otherwise, the cluster would be full.
 * @throws {Error} with the free and the required space
 */
export function requireRoomForCopy(directory: string, sizeBytes: number): void {
  requireRoom(directory, sizeBytes, sizeBytes > largeCopyBytes ? minFreeDiskBytes : 0);
}
