/** Looks ahead in a stream without consuming it. The results do not depend on where its chunks end. */
import { LineError } from '../../../formats/messages/lineError.ts';
import { maxItemLength, maxItemMb } from '../../../formats/messages/textWindow.ts';

interface PeekedLine {
  /** The position after the line feed. */
  readonly end: number;
  /** The line with its line feed. */
  readonly bytes: Buffer;
}

/** Only the start of a longer line is used to choose a layout. */
const maxPeekedLineBytes = 32 * 2 ** 20;

export class InputBytes {
  readonly #chunks: AsyncIterator<Buffer>;
  /** Its capacity doubles, so that small chunks take linear time. */
  #buffer: Buffer = Buffer.alloc(0);
  #length = 0;

  constructor(chunks: AsyncIterable<Buffer>) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  /** Returns fewer bytes only if the input is shorter. */
  async peek(sizeBytes: number): Promise<Buffer> {
    while (this.#length < sizeBytes && (await this.#fill()));
    return this.#buffer.subarray(0, Math.min(this.#length, sizeBytes));
  }

  /** @throws {LineError} if the input is too large for one message */
  async peekAll(): Promise<Buffer> {
    const bytes = await this.peek(maxItemLength + 1);
    if (bytes.length <= maxItemLength) return bytes;
    const template = 'The input is larger than {0} MiB, which is the limit for one message. Split it first.';
    throw new LineError(1, template, maxItemMb);
  }

  /** Returns the first line from `position` that is not blank. At the end of the input, it is empty. */
  async peekLine(position = 0): Promise<PeekedLine> {
    const limit = position + maxPeekedLineBytes;
    let start = position;
    for (let searched = start; ;) {
      const available = this.#buffer.subarray(0, Math.min(this.#length, limit));
      const end = available.indexOf(0x0a, searched) + 1;
      if (end === 0) {
        searched = available.length;
        if (available.length < limit && (await this.#fill())) continue;
        return { end: available.length, bytes: available.subarray(start) };
      }
      const bytes = available.subarray(start, end);
      if (!bytes.every(isWhiteSpace)) return { end, bytes };
      [start, searched] = [end, end];
    }
  }

  /** Returns up to `count` of the first lines that are not blank, trimmed. A single CR also ends a line. */
  async peekTexts(count: number): Promise<readonly string[]> {
    const texts: string[] = [];
    for (let line = await this.peekLine(); line.bytes.length > 0; line = await this.peekLine(line.end)) {
      for (const [text] of line.bytes.toString().matchAll(/\S[^\r\n]*/g))
        if (texts.push(text.trimEnd()) === count) return texts;
    }
    return texts;
  }

  /** Returns true if two lines are not blank. The first one can be large, so it is decoded only if needed. */
  async hasSecondLine(): Promise<boolean> {
    const { bytes, end } = await this.peekLine();
    const hasMore = bytes.subarray(0, -2).includes(0x0d) || (await this.peekLine(end)).bytes.length > 0;
    return hasMore && (await this.peekTexts(2)).length === 2;
  }

  /** Consumes the whole input, including the bytes that were peeked. */
  async *read(): AsyncGenerator<Buffer> {
    if (this.#length > 0) yield this.#buffer.subarray(0, this.#length);
    this.#buffer = Buffer.alloc(0);
    for (let next = await this.#chunks.next(); !next.done; next = await this.#chunks.next()) yield next.value;
  }

  async close(): Promise<void> {
    await this.#chunks.return?.();
  }

  /** Returns false at the end of the input. */
  async #fill(): Promise<boolean> {
    const { done, value } = await this.#chunks.next();
    if (done) return false;
    const length = this.#length + value.length;
    if (length > this.#buffer.length) {
      const grown = Buffer.allocUnsafe(Math.max(length, 2 * this.#buffer.length));
      this.#buffer.copy(grown, 0, 0, this.#length);
      this.#buffer = grown;
    }
    value.copy(this.#buffer, this.#length);
    this.#length = length;
    return true;
  }
}

function isWhiteSpace(byte: number): boolean {
  return byte === 0x20 || byte === 0x09 || byte === 0x0d || byte === 0x0a;
}
