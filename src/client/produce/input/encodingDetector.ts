/** Detects the encoding of a large input block by block, without retaining the blocks. */
import { isAscii, isUtf8 } from 'node:buffer';
import { decodeText, type TextEncoding } from '../../../base/decodeText.ts';
import { LineCursor } from './lineBlocks.ts';

const partBytes = 32 * 1024;
const maxParts = 64;

export class EncodingDetector {
  /** The first parts that can identify an encoding. */
  readonly #nonAsciiParts: Buffer[] = [];
  /** The size of the valid UTF-8 at the start. If there is an invalid line, it ends in that line. */
  #validBytes = 0;
  isUtf8 = true;

  /** @param block must not end inside a UTF-8 character */
  add(block: Buffer): void {
    if (this.isUtf8) {
      this.isUtf8 = isUtf8(block);
      this.#validBytes += this.isUtf8 ? block.length : findInvalidLineStart(block);
    }
    for (let start = 0; start < block.length && this.#nonAsciiParts.length < maxParts; start += partBytes) {
      const part = block.subarray(start, start + partBytes);
      if (!isAscii(part)) this.#nonAsciiParts.push(Buffer.from(part));
    }
  }

  /** Returns `utf8` also for damaged UTF-8. */
  guessEncoding(): TextEncoding {
    return decodeText(Buffer.concat(this.#nonAsciiParts))?.encoding ?? 'utf8';
  }

  /** @param chunks the bytes that were added */
  findInvalidLine(chunks: Iterable<Buffer>): number {
    let line = 1;
    let remainingBytes = this.#validBytes;
    for (const chunk of chunks) {
      const valid = chunk.subarray(0, remainingBytes);
      for (let index = valid.indexOf(0x0a); index >= 0; index = valid.indexOf(0x0a, index + 1)) line++;
      remainingBytes -= valid.length;
      if (remainingBytes === 0) break;
    }
    return line;
  }
}

export function findInvalidLineStart(block: Buffer): number {
  for (const cursor = new LineCursor(block); cursor.next(); )
    if (!isUtf8(block.subarray(cursor.start, cursor.end))) return cursor.start;
  return 0;
}
