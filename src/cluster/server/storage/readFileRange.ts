/** Reads parts of files synchronously. */
import { closeSync, openSync, readSync } from 'node:fs';
import { busyTimeoutMs, retryWhileBusySync } from '../../../base/files/retryWhileBusy.ts';

/** Closes the file again, because Windows cannot replace an open file or rename its directory. */
export function readFileRange(path: string, position: number, length: number, target?: Buffer): Buffer {
  return retryWhileBusySync(() => {
    const file = openSync(path, 'r');
    try {
      return readFully(file, position, length, target);
    } finally {
      closeSync(file);
    }
  }, busyTimeoutMs());
}

/**
 * Returns fewer than `length` bytes at the end of the file.
 * @param target defaults to a buffer outside Node's buffer pool, which is freed when a log releases it
 */
export function readFully(file: number, position: number, length: number, target?: Buffer): Buffer {
  const bytes = target ?? Buffer.allocUnsafeSlow(length);
  let doneBytes = 0;
  for (let bytesRead = -1; doneBytes < length && bytesRead !== 0; doneBytes += bytesRead)
    bytesRead = readSync(file, bytes, doneBytes, length - doneBytes, position + doneBytes);
  return bytes.subarray(0, doneBytes);
}
