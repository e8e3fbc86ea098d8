/** Writes all bytes to a file, even if the system accepts only a part of them in one call. */

import { writevSync } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { busyWriteTimeoutMs, retryWhileBusy } from '../../../base/files/retryWhileBusy.ts';

/**
 * Writes synchronously, because a copy to the page cache costs less than a round trip to the thread pool. The
 * responses wait for the write in either case.
 *
 * Only a single call is retried. Repeating all calls would duplicate the bytes that are already written.
 */
export async function writeFully(handle: FileHandle, parts: readonly Buffer[]): Promise<void> {
  let remaining = parts;
  while (remaining.length > 0) {
    const writtenBytes = await retryWhileBusy(() => writevSync(handle.fd, remaining), busyWriteTimeoutMs());
    remaining = skipBytes(remaining, writtenBytes);
  }
}

export function skipBytes(parts: readonly Buffer[], count: number): readonly Buffer[] {
  let offset = count;
  for (const [index, part] of parts.entries()) {
    if (offset < part.length) return [part.subarray(offset), ...parts.slice(index + 1)];
    offset -= part.length;
  }
  return [];
}
