/**
 * Reads the start of an input for format detection, and converts the input to UTF-8. UTF-8 and legacy
 * encodings are converted block by block. UTF-16 is read into memory.
 */
import { isAscii, isUtf8 } from 'node:buffer';
import { decodeText, encodingNames, type TextEncoding } from '../../base/decodeText.ts';
import { lineNumberAt } from '../../base/lineIndex.ts';
import { checkFirstValue } from '../../messages/jsonDocument.ts';
import { FileSyntaxError, LineError } from '../../messages/lineError.ts';
import { LineCursor, maxBufferedMb, readLineBlocks } from './lineBlocks.ts';

const sampleBytes = 32 * 1024;
const utf8Bom = Buffer.from('\uFEFF');
/** The first bytes of gzip, ZIP (also .xlsx), .xls, Avro container files and Parquet. */
const archiveSignature = /^(?:1f8b08|504b0304|d0cf11e0|4f626a01|5041523115)/;

export class InputText {
  /** The number of the next line. The caller increments it for each line that it has read. */
  line = 1;
  readonly #blocks: AsyncGenerator<Buffer>;
  readonly #isStream: boolean;
  readonly #onGuess: (encodingName: string) => void;
  #head: Buffer = Buffer.alloc(0);
  #encoding: TextEncoding | undefined;

  /**
   * @param isStream if true, the sample ends with the first non-blank line, and no encoding is guessed
   * @param onGuess called if the input is not Unicode
   */
  constructor(chunks: AsyncIterable<Buffer>, isStream: boolean, onGuess: (encodingName: string) => void) {
    this.#blocks = readLineBlocks(chunks, () => this.line);
    this.#isStream = isStream;
    this.#onGuess = onGuess;
  }

  /**
   * Returns the first lines, or undefined for an archive or UTF-32. Call it once, before the other methods.
   * @param awaitsJson if true, the sample of a stream continues until its first JSON value ends
   */
  async readSample(awaitsJson = false): Promise<string | undefined> {
    for (let blockCount = 1; ; blockCount++) {
      const { value, done } = await this.#blocks.next();
      if (done) break;
      this.#head = Buffer.concat([this.#head, value]);
      // A block can be one long line. The second block shows whether other lines follow.
      const isFull = this.#head.length >= sampleBytes && blockCount > 1;
      if (isFull) break;
      if (!this.#isStream || !/\S/.test(value.toString())) continue;
      if (!awaitsJson || checkFirstValue(this.#head.toString().trimStart()) !== 'open') break;
    }
    // In UTF-16 LE, a block ends in the middle of the line feed.
    const isSplit = this.#head.length % 2 === 1 && this.#head.at(-1) === 0x0a && this.#head.includes(0);
    const decoded = decodeText(isSplit ? this.#head.subarray(0, -1) : this.#head);
    if (decoded?.encoding.startsWith('utf16')) this.#encoding = decoded.encoding;
    const isUtf32 = this.#encoding !== undefined && decoded?.text.includes('\0');
    if (isUtf32 || archiveSignature.test(this.#head.toString('hex', 0, 5))) return undefined;
    return decoded?.text ?? this.#head.toString();
  }

  get hasUtf16Bom(): boolean {
    return /^(?:fffe|feff)/.test(this.#head.toString('hex', 0, 2));
  }

  /** Yields blocks of lines unchanged, except for a UTF-8 byte order mark. */
  async *readBytes(): AsyncGenerator<Buffer> {
    const hasBom = this.#head.subarray(0, utf8Bom.length).equals(utf8Bom);
    if (hasBom) this.#encoding = 'utf8';
    yield this.#head.subarray(hasBom ? utf8Bom.length : 0);
    yield* this.#blocks;
  }

  /**
   * Yields blocks of lines in UTF-8, with LF or CRLF line endings.
   * @param allowsBinary if true, JSON with other bytes is unchanged, unless it is text in a legacy encoding
   */
  async *readUtf8(allowsBinary = false): AsyncGenerator<Buffer> {
    if (this.#encoding?.startsWith('utf16')) return yield Buffer.from(await this.readAll());
    for await (const block of this.readBytes()) {
      if (isUtf8(block)) {
        if (this.#encoding === undefined && !isAscii(block)) this.#encoding = 'utf8';
        yield hasLoneCr(block) ? Buffer.from(block.toString().replace(/\r(?!\n)/g, '\n')) : block;
        continue;
      }
      const decoded =
        this.#isStream || this.#encoding === 'utf8' ? undefined : decodeText(block, this.#encoding);
      const isInvalid = decoded === undefined || decoded.encoding === 'utf8';
      if (allowsBinary && (isInvalid || /\\u00[01]/.test(decoded.text))) {
        this.#encoding ??= 'utf8';
        yield block;
        continue;
      }
      if (isInvalid) {
        yield block.subarray(0, findInvalidLineStart(block));
        throw invalidUtf8Error(this.line);
      }
      if (this.#encoding === undefined) this.#onGuess(encodingNames[decoded.encoding]);
      this.#encoding = decoded.encoding;
      yield Buffer.from(decoded.text);
    }
  }

  async readAll(): Promise<string> {
    const blocks = [this.#head];
    let sizeBytes = this.#head.length;
    for await (const block of this.#blocks) {
      blocks.push(block);
      sizeBytes += block.length;
      if (sizeBytes > maxBufferedMb * 2 ** 20) {
        const template = 'The input is larger than {0} MB. Split it, or convert it to JSON Lines in UTF-8.';
        throw new LineError(1, template, maxBufferedMb);
      }
    }
    const decoded = decodeText(Buffer.concat(blocks));
    if (decoded === undefined) throw notTextError();
    const { text, encoding, isGuessed } = decoded;
    if (isGuessed && encoding === 'utf8') throw invalidUtf8Error(lineNumberAt(text, text.indexOf('\uFFFD')));
    if (isGuessed) this.#onGuess(encodingNames[encoding]);
    return text;
  }

  /** Releases the input if it was not read to the end. */
  async close(): Promise<void> {
    await this.#blocks.return(undefined);
  }
}

export function notTextError(): LineError {
  return new FileSyntaxError(
    1,
    'This is not a text file: it contains binary data or zero bytes. Save it as CSV or JSON Lines in UTF-8.',
  );
}

function invalidUtf8Error(line: number): LineError {
  return new FileSyntaxError(line, 'This is not valid UTF-8.');
}

function findInvalidLineStart(block: Buffer): number {
  for (const cursor = new LineCursor(block); cursor.next(); )
    if (!isUtf8(block.subarray(cursor.start, cursor.end))) return cursor.start;
  return 0;
}

function hasLoneCr(block: Buffer): boolean {
  for (let index = block.indexOf(0x0d); index !== -1; index = block.indexOf(0x0d, index + 1))
    if (block[index + 1] !== 0x0a) return true;
  return false;
}
