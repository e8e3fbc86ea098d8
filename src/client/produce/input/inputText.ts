/**
 * Reads the start of an input for format detection, and converts the input to UTF-8. UTF-8 and legacy
 * encodings are converted block by block. The bytes of UTF-16, CSV and JSON documents are stored in a spool,
 * and decoded in pieces.
 */
import { isAscii, isUtf8 } from 'node:buffer';
import { decodePieces, decodeText } from '../../../base/decodeText.ts';
import { encodingNames, type TextEncoding } from '../../../base/textEncoding.ts';
import { isOpenXml } from '../../../formats/messages/input/detectPayloadKind.ts';
import { maxSampleLines } from '../../../formats/messages/input/fileLayout.ts';
import { closeJsonArray, shortenSample } from '../../../formats/messages/input/largeJsonDocument.ts';
import { checkFirstValue } from '../../../formats/messages/json/jsonDocument.ts';
import { FileSyntaxError, LineError } from '../../../formats/messages/lineError.ts';
import { type LargeText, largeTextLength } from '../../../formats/messages/textWindow.ts';
import { ByteSpool } from '../byteSpool.ts';
import { checkDecoded, chooseEncoding, convertToUtf8, invalidTextError } from './inputEncoding.ts';
import { LineCursor, maxBufferedMb, readLineBlocks } from './lineBlocks.ts';

const sampleBytes = 32 * 1024;
/** Only the start of a longer first line is used for detection. */
const maxSampleBytes = 32 * 2 ** 20;
/** A document can be one line, which is stored in parts of this size. */
const documentCutBytes = 256 * 1024;
/** Kafka's default limit for a request, `socket.request.max.bytes`. */
const maxWholeMb = 100;
/** The encoding of a file with one message per line is chosen from this many bytes. */
const lookAheadBytes = 2 ** 20;
const utf8Bom = Buffer.from('\uFEFF');
/** The first bytes of gzip, ZIP (also .xlsx), .xls, Avro container files and Parquet. */
const archiveSignature = /^(?:1f8b08|504b0304|d0cf11e0|4f626a01|5041523115)/;

interface InputOptions {
  /** If true, the sample ends as early as possible, because the rest may arrive much later. */
  readonly isStream: boolean;
  /** If undefined, the encoding is detected. */
  readonly encoding: TextEncoding | undefined;
  /** Called if a legacy encoding is detected. */
  onGuess(encodingName: string): void;
}

export class InputText {
  /** The number of the next line. The caller increments it for each line that it has read. */
  line = 1;
  readonly #blocks: AsyncGenerator<Buffer>;
  readonly #isStream: boolean;
  readonly #onGuess: (encodingName: string) => void;
  readonly #spool = new ByteSpool();
  /** A longer line arrives in several blocks. The first one exceeds the sample. */
  #cutBytes = maxSampleBytes + sampleBytes;
  #head: Buffer = Buffer.alloc(0);
  #encoding: TextEncoding | undefined;
  /** True if bytes have arrived after the last line feed. */
  #isInsideLine = false;

  constructor(chunks: AsyncIterable<Buffer>, { isStream, encoding, onGuess }: InputOptions) {
    this.#encoding = encoding && 'utf8';
    this.#blocks = readLineBlocks(
      this.#watchLineEnds(encoding === undefined ? chunks : convertToUtf8(chunks, encoding)),
      () => this.line,
      () => this.#cutBytes,
    );
    this.#isStream = isStream;
    this.#onGuess = onGuess;
  }

  async *#watchLineEnds(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) {
      this.#isInsideLine = chunk.at(-1) !== 0x0a;
      yield chunk;
    }
  }

  /**
   * Returns the first lines, or undefined for an archive or UTF-32. Call it once, before the other methods.
   * @param awaitsDocument if true, the sample of a stream includes its first JSON value or XML document
   */
  async readSample(awaitsDocument = false): Promise<string | undefined> {
    for (let blockCount = 1; ; blockCount++) {
      const { value, done } = await this.#blocks.next();
      if (done) break;
      this.#head = blockCount === 1 ? value : Buffer.concat([this.#head, value]);
      // A block can be one long line. The second block shows whether other lines follow.
      const isFull = this.#head.length >= sampleBytes && blockCount > 1;
      if (isFull || this.#head.length > maxSampleBytes) break;
      if (!this.#isStream || !/\S/.test(value.toString())) continue;
      // The part of Protobuf or MessagePack before a line feed can look like text.
      if (awaitsDocument && this.#isInsideLine && (this.#head[0] === 0x0a || !isUtf8(this.#head))) continue;
      const start = this.#head.toString().trim();
      if (!awaitsDocument || (checkFirstValue(`${start}\n`) !== 'open' && !isOpenXml(start))) break;
    }
    return this.#sampleLongLine() ?? this.#decodeSample(maxSampleBytes);
  }

  /** Decodes only the start of an array in one line, or of lines that end with CR. */
  #sampleLongLine(): string | undefined {
    if (this.#head.length <= maxSampleBytes) return undefined;
    if (this.#head.subarray(sampleBytes, maxSampleBytes).includes(0x0a)) return undefined;
    const start = this.#decodeSample(largeTextLength / 2) ?? '';
    const lineCount = start.match(/\S[^\n]*/g)?.length ?? 0;
    if (lineCount > maxSampleLines) return start;
    return lineCount > 1 || this.#head.includes(0x0d) ? undefined : closeJsonArray(start);
  }

  #decodeSample(maxBytes: number): string | undefined {
    // In UTF-16 LE, a block ends in the middle of the line feed.
    const isSplit = this.#head.length % 2 === 1 && this.#head.at(-1) === 0x0a && this.#head.includes(0);
    const decoded = decodeText(
      this.#head.subarray(0, Math.min(this.#head.length - Number(isSplit), maxBytes)),
    );
    if (decoded?.encoding.startsWith('utf16')) this.#encoding = decoded.encoding;
    const isUtf32 = this.#encoding !== undefined && decoded?.text.includes('\0');
    if (isUtf32 || archiveSignature.test(this.#head.toString('hex', 0, 5))) return undefined;
    return shortenSample(decoded?.text ?? this.#head.toString('utf8', 0, maxBytes));
  }

  /** The bytes of the sample. */
  get head(): Buffer {
    return this.#head;
  }

  get isUtf16(): boolean {
    return this.#encoding?.startsWith('utf16') === true;
  }

  /** Returns all bytes unchanged. It needs no sample. */
  async readWhole(): Promise<Buffer> {
    this.#cutBytes = documentCutBytes;
    const blocks = [this.#head];
    let sizeBytes = this.#head.length;
    for await (const block of this.#blocks) {
      sizeBytes += block.length;
      if (sizeBytes > maxWholeMb * 2 ** 20) {
        const template =
          'The input is larger than {0} MiB, which is the limit for one message. Split it first.';
        throw new LineError(1, template, maxWholeMb);
      }
      blocks.push(block);
    }
    return Buffer.concat(blocks);
  }

  /** Yields blocks of lines unchanged, except for a UTF-8 byte order mark. */
  async *readBytes(): AsyncGenerator<Buffer> {
    this.#cutBytes = Number.POSITIVE_INFINITY;
    if (this.#head.length > maxSampleBytes && this.#head.at(-1) !== 0x0a) {
      const restOfLine = await this.#blocks.next();
      if (!restOfLine.done) this.#head = Buffer.concat([this.#head, restOfLine.value]);
    }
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
    if (this.isUtf16) return yield* readLineBlocks(this.#convertAll(), () => this.line);
    const blocks = this.readBytes();
    for await (const block of blocks) {
      if (this.#encoding !== undefined || isAscii(block)) {
        yield* this.#convertBlock(block, allowsBinary);
        continue;
      }
      const isUnchanged = isUtf8(block) || (allowsBinary && /\\u00[01]/.test(block.toString('latin1')));
      const evidence = isUnchanged || this.#isStream ? [block] : [block, ...(await readAhead(blocks))];
      this.#encoding = isUnchanged ? 'utf8' : this.#chooseEncoding(evidence);
      for (const part of evidence) yield* this.#convertBlock(part, allowsBinary);
    }
  }

  *#convertBlock(block: Buffer, allowsBinary: boolean): Generator<Buffer> {
    const encoding = this.#encoding ?? 'utf8';
    if (encoding !== 'utf8') {
      const pieces = [...decodePieces([block], encoding)];
      checkDecoded(pieces, encoding, this.line);
      yield Buffer.from(pieces.join(''));
    } else if (isUtf8(block)) {
      yield hasLoneCr(block) ? replaceLoneCr(block) : block;
    } else if (allowsBinary) {
      yield block;
    } else {
      yield block.subarray(0, findInvalidLineStart(block));
      throw invalidTextError(this.line, encoding);
    }
  }

  #chooseEncoding(blocks: Iterable<Buffer>): TextEncoding {
    const encoding = chooseEncoding(blocks, this.line);
    if (encoding !== 'utf8') this.#onGuess(encodingNames[encoding]);
    return encoding;
  }

  async *#convertAll(): AsyncGenerator<Buffer> {
    const reading = this.readAll();
    let step = await reading.next();
    while (!step.done) step = await reading.next();
    for (const piece of typeof step.value === 'string' ? [step.value] : step.value) yield Buffer.from(piece);
  }

  /**
   * Returns the whole text, which is readable until `close`. It yields an empty batch after each block, so
   * that the caller can stop.
   */
  async *readAll(): AsyncGenerator<readonly never[], LargeText> {
    const spool = this.#spool;
    let isValidUtf8 = isUtf8(this.#head);
    spool.append(this.#head);
    // The copy releases a long first line.
    this.#head = Buffer.from(this.#head.subarray(0, sampleBytes));
    this.#cutBytes = documentCutBytes;
    for await (const block of this.#blocks) {
      spool.append(block);
      isValidUtf8 &&= isUtf8(block);
      if (this.#head.length < sampleBytes) this.#head = Buffer.concat([this.#head, block]);
      if (spool.sizeBytes > maxBufferedMb * 2 ** 20) {
        const template = 'The input is larger than {0} MiB. Split it, or convert it to JSON Lines in UTF-8.';
        throw new LineError(1, template, maxBufferedMb);
      }
      yield [];
    }
    if (!this.isUtf16 && decodeText(this.#head.subarray(0, sampleBytes), 'iso88591') === undefined)
      throw notTextError();
    const isUnicode = isValidUtf8 || this.#head.subarray(0, utf8Bom.length).equals(utf8Bom);
    const encoding = this.#encoding ?? (isUnicode ? 'utf8' : this.#chooseEncoding(spool));
    const pieces = { [Symbol.iterator]: () => decodePieces(spool, encoding) };
    if (!isValidUtf8 && !this.isUtf16) checkDecoded(pieces, encoding, 1);
    return spool.sizeBytes > largeTextLength ? pieces : [...pieces].join('');
  }

  /** Releases the spool, and the input if it was not read to the end. */
  async close(): Promise<void> {
    this.#spool.close();
    await this.#blocks.return(undefined);
  }
}

export function notTextError(): LineError {
  return new FileSyntaxError(
    1,
    'This is not a text file: it contains binary data or zero bytes. Save it as CSV or JSON Lines in UTF-8.',
  );
}

async function readAhead(blocks: AsyncIterator<Buffer>): Promise<readonly Buffer[]> {
  const result: Buffer[] = [];
  for (let sizeBytes = 0; sizeBytes < lookAheadBytes; ) {
    const { value, done } = await blocks.next();
    if (done) break;
    result.push(value);
    sizeBytes += value.length;
  }
  return result;
}

function findInvalidLineStart(block: Buffer): number {
  for (const cursor = new LineCursor(block); cursor.next(); )
    if (!isUtf8(block.subarray(cursor.start, cursor.end))) return cursor.start;
  return 0;
}

function replaceLoneCr(block: Buffer): Buffer {
  const copy = Buffer.from(block);
  for (let index = copy.indexOf(0x0d); index !== -1; index = copy.indexOf(0x0d, index + 1))
    if (copy[index + 1] !== 0x0a) copy[index] = 0x0a;
  return copy;
}

function hasLoneCr(block: Buffer): boolean {
  for (let index = block.indexOf(0x0d); index !== -1; index = block.indexOf(0x0d, index + 1))
    if (block[index + 1] !== 0x0a) return true;
  return false;
}
