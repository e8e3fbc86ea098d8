/** Splits a stream into lines. It works on blocks of bytes, because a value does not have to be text. */
import { LineError } from '../../../formats/messages/lineError.ts';

const lineFeed = 0x0a;

/** The limit for input that is decoded into one string. 512 MiB would exceed the maximum string length. */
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
  let lineBytes = 0;
  for await (const chunk of stream) {
    const end = chunk.lastIndexOf(lineFeed) + 1;
    if (end > 0) {
      yield pending.length === 0
        ? chunk.subarray(0, end)
        : Buffer.concat([...pending, chunk.subarray(0, end)]);
      [pending, lineBytes] = [[], 0];
    }
    if (end < chunk.length) pending.push(chunk.subarray(end));
    lineBytes += chunk.length - end;
    if (lineBytes > maxBufferedMb * 2 ** 20)
      throw new LineError(
        getLine(),
        'The line is longer than {0} MiB. Write one message per line.',
        maxBufferedMb,
      );
  }
  if (pending.length > 0) yield Buffer.concat(pending);
}

/** Iterates over the lines of a block without an allocation per line. */
export class LineCursor {
  start = 0;
  /** The end of the current line, before its LF or CRLF. */
  end = 0;
  readonly #block: Buffer;
  #nextStart = 0;

  constructor(block: Buffer) {
    this.#block = block;
  }

  /** Moves to the next line. Returns false if there is none. */
  next(): boolean {
    const block = this.#block;
    this.start = this.#nextStart;
    if (this.start >= block.length) return false;
    const lineFeedIndex = block.indexOf(lineFeed, this.start);
    this.end = lineFeedIndex < 0 ? block.length : lineFeedIndex;
    this.#nextStart = this.end + 1;
    if (this.end > this.start && block[this.end - 1] === 0x0d) this.end--;
    return true;
  }

  isBlank(): boolean {
    const isObject = this.#block[this.start] === 0x7b;
    return !isObject && this.#block.toString('utf8', this.start, this.end).trim() === '';
  }
}
