/** Splits a stream into lines. It works on blocks of bytes, because a value does not have to be text. */
import { LineError } from '../../messages/lineError.ts';

const lineFeed = 0x0a;

/** The limit for input that is decoded into one string. 512 MB would exceed the maximum string length. */
export const maxBufferedMb = 256;

/**
 * Yields blocks of complete lines. Only the last block may lack a line ending.
 * @param getLine returns the number of the line that is being read
 * @throws {LineError} if a line is too long
 */
export async function* readLineBlocks(
  stream: AsyncIterable<Buffer>,
  getLine: () => number,
): AsyncGenerator<Buffer> {
  let pending: Buffer[] = [];
  let pendingBytes = 0;
  for await (const chunk of stream) {
    const end = chunk.lastIndexOf(lineFeed) + 1;
    if (end > 0) {
      yield pending.length === 0
        ? chunk.subarray(0, end)
        : Buffer.concat([...pending, chunk.subarray(0, end)]);
      [pending, pendingBytes] = [[], 0];
    }
    if (end < chunk.length) pending.push(chunk.subarray(end));
    pendingBytes += chunk.length - end;
    if (pendingBytes > maxBufferedMb * 2 ** 20)
      throw new LineError(
        getLine(),
        'The line is longer than {0} MB. Write one message per line.',
        maxBufferedMb,
      );
  }
  if (pending.length > 0) yield Buffer.concat(pending);
}

/** Yields the lines without their LF or CRLF endings. */
export function* splitLines(block: Buffer): Generator<Buffer> {
  for (let start = 0; start < block.length; ) {
    const lineFeedIndex = block.indexOf(lineFeed, start);
    const end = lineFeedIndex < 0 ? block.length : lineFeedIndex;
    const isCrlf = end > start && block[end - 1] === 0x0d;
    yield block.subarray(start, isCrlf ? end - 1 : end);
    start = end + 1;
  }
}
