/** The cache of the logs in files, and the variables with which tests stress it. */
import { LogBufferPool } from '../../broker/log/logBufferPool.ts';

/** Enough for the consumers that keep up with their producers. */
export const defaultCacheBytes = 80 * 1024 * 1024;

/** Tests set the variable to a few kilobytes, so that most reads use files. */
export function selectCacheBytes(sizeBytes: number): number {
  const testBytes = Number(process.env.EDDY_SEGMENT_CACHE_BYTES);
  return testBytes > 0 ? testBytes : sizeBytes;
}

export function createBufferPool(): LogBufferPool {
  return new LogBufferPool({ overwritesReleased: process.env.EDDY_OVERWRITE_BUFFERS === '1' });
}
