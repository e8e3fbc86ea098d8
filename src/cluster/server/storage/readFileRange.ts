/** Reads parts of files synchronously. */
import { closeSync, openSync, readSync } from 'node:fs';
import { busyTimeoutMs, retryWhileBusySync } from '../../../base/retryWhileBusy.ts';

/** Closes the file again, because Windows cannot replace an open file or rename its directory. */
export function readFileRange(path: string, position: number, length: number): Buffer {
  return retryWhileBusySync(() => {
    const file = openSync(path, 'r');
    try {
      return readFully(file, position, length);
    } finally {
      closeSync(file);
    }
  }, busyTimeoutMs());
}

/**
 * Reads into a buffer outside Node's buffer pool, so that the memory is freed when a log releases the buffer.
 * Returns fewer than `length` bytes at the end of the file.
 */
export function readFully(file: number, position: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafeSlow(length);
  let doneBytes = 0;
  for (let bytesRead = -1; doneBytes < length && bytesRead !== 0; doneBytes += bytesRead)
    bytesRead = readSync(file, bytes, doneBytes, length - doneBytes, position + doneBytes);
  return bytes.subarray(0, doneBytes);
}
