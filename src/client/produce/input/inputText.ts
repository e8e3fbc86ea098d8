/** Reads an input as UTF-8: line by line, or as one text that is stored in a spool. */
import { isUtf8 } from 'node:buffer';
import { StringDecoder } from 'node:string_decoder';
import { convertLoneCr, encodeText, findMarkedEncoding } from '../../../base/text/decodeText.ts';
import type { TextEncoding } from '../../../base/text/textEncoding.ts';
import { trimPartialCharacter } from '../../../formats/messages/bytes.ts';
import { LineError } from '../../../formats/messages/lineError.ts';
import type { LargeText } from '../../../formats/messages/textWindow.ts';
import { ByteSpool } from '../byteSpool.ts';
import { InputBytes } from './inputBytes.ts';
import { convertToUtf8, findInvalidLine, maxComparedBytes, TextEncodingError } from './inputEncoding.ts';
import { maxBufferedMb, readLineBlocks } from './lineBlocks.ts';

const utf8MarkBytes = 3;
/** A piece of this size is a small object for V8, which the garbage collector frees early. */
const pieceBytes = 32 * 1024;

export class InputText {
  /** The number of the next line. The caller increments it for each line that it has read. */
  line = 1;
  /** The input after `open`: without a byte order mark, and converted if its encoding is stated. */
  bytes: InputBytes;
  /** Undefined unless the user or a byte order mark has stated it. */
  encoding: TextEncoding | undefined;
  readonly #original: InputBytes;
  readonly #spool = new ByteSpool();
  readonly #isFile: boolean;
  #markedEncoding: TextEncoding | undefined;

  constructor(chunks: AsyncIterable<Buffer>, isFile = false) {
    this.#isFile = isFile;
    this.#original = new InputBytes(chunks);
    this.bytes = this.#original;
  }

  /**
   * A byte order mark takes precedence over the user's encoding.
   * @param keepsBytes if true, only the user's encoding causes a conversion
   */
  async open(encoding: TextEncoding | undefined, keepsBytes: boolean): Promise<void> {
    const { end } = await this.#original.peekLine();
    const marked = findMarkedEncoding(await this.#original.peek(end));
    if (marked === 'utf8' || encoding !== undefined || !keepsBytes) this.#markedEncoding = marked;
    this.encoding = this.#markedEncoding ?? encoding;
    if (marked === 'utf8') this.bytes = new InputBytes(skipUtf8Mark(this.#original.read()));
    else if (this.encoding !== undefined && this.encoding !== 'utf8')
      this.bytes = new InputBytes(convertToUtf8(this.#original.read(), this.encoding));
  }

  /** Returns all bytes. A text with a byte order mark retains the mark and its encoding. */
  async readWhole(): Promise<Buffer> {
    const bytes = await this.bytes.peekAll();
    if (this.#markedEncoding === 'utf8') return Buffer.concat([Buffer.from('\uFEFF'), bytes]);
    return this.#markedEncoding === undefined ? bytes : encodeText(`\uFEFF${bytes}`, this.#markedEncoding);
  }

  /** Yields blocks of lines, whose bytes are not checked. */
  readBytes(): AsyncGenerator<Buffer> {
    return readLineBlocks(this.bytes.read(), () => this.line);
  }

  /**
   * Yields blocks of lines with LF or CRLF line endings.
   * @throws {TextEncodingError} after the lines before the invalid one
   */
  async *readUtf8({ allowsZero = false } = {}): AsyncGenerator<Buffer> {
    const blocks = this.readBytes();
    for await (const block of blocks) {
      const invalid = findInvalidLine(block, allowsZero);
      const valid = block.subarray(0, invalid?.start);
      yield convertLoneCrBytes(valid);
      if (invalid === undefined) continue;
      // Later lines can distinguish the encodings, but an open pipe must not wait for them.
      const rest = this.#isFile ? await new InputBytes(blocks).peek(maxComparedBytes) : Buffer.alloc(0);
      throw TextEncodingError.at(this.line, invalid.bytes, this.encoding, Buffer.concat([block, rest]));
    }
  }

  /**
   * Returns the whole text, which is readable until `close`. It yields an empty batch after each chunk, so
   * that the caller can stop.
   */
  async *readAll(): AsyncGenerator<readonly never[], LargeText> {
    const spool = this.#spool;
    let isValid = true;
    let partialCharacter: Uint8Array = Buffer.alloc(0);
    for await (const chunk of this.bytes.read()) {
      spool.append(chunk);
      if (spool.sizeBytes > maxBufferedMb * 2 ** 20) {
        const template = 'The input is larger than {0} MiB. Split it, or convert it to JSON Lines.';
        throw new LineError(1, template, maxBufferedMb);
      }
      const bytes: Buffer = partialCharacter.length === 0 ? chunk : Buffer.concat([partialCharacter, chunk]);
      const whole = trimPartialCharacter(bytes);
      partialCharacter = bytes.subarray(whole.length);
      isValid &&= isUtf8(whole) && !chunk.includes(0);
      yield [];
    }
    const isChecked = isValid && partialCharacter.length === 0;
    const unchecked = Buffer.concat(isChecked ? [] : [...spool]);
    const invalid = findInvalidLine(unchecked);
    if (invalid === undefined) return { [Symbol.iterator]: () => decodePieces(spool) };
    const { lineCount, bytes, start } = invalid;
    throw TextEncodingError.at(lineCount + 1, bytes, this.encoding, unchecked.subarray(start));
  }

  /** Releases the spool, and the input if it was not read to the end. */
  async close(): Promise<void> {
    this.#spool.close();
    await this.#original.close();
  }
}

/** The first chunk has the whole mark, because it was peeked. */
async function* skipUtf8Mark(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let start = utf8MarkBytes;
  for await (const chunk of chunks) {
    yield chunk.subarray(start);
    start = 0;
  }
}

function* decodePieces(blocks: Iterable<Buffer>): Generator<string> {
  const decoder = new StringDecoder();
  let text = '';
  for (const block of blocks) {
    for (let start = 0; start < block.length; start += pieceBytes) {
      text += decoder.write(block.subarray(start, start + pieceBytes));
      if (text.length < pieceBytes / 4) continue;
      // A piece must not end inside a CRLF.
      const end = text.endsWith('\r') ? text.length - 1 : text.length;
      yield convertLoneCr(text.slice(0, end));
      text = text.slice(end);
    }
  }
  yield convertLoneCr(text);
}

/** Retains all other bytes, also if they are not UTF-8. */
export function convertLoneCrBytes(block: Buffer): Buffer {
  return hasLoneCr(block) ? Buffer.from(convertLoneCr(block.toString('latin1')), 'latin1') : block;
}

function hasLoneCr(block: Buffer): boolean {
  for (let index = block.indexOf(0x0d); index !== -1; index = block.indexOf(0x0d, index + 1))
    if (block[index + 1] !== 0x0a) return true;
  return false;
}
