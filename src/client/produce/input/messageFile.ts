/** Reads a file for the publish pipeline, and collects the facts that a preview shows. */
import { setImmediate as turn } from 'node:timers/promises';
import { asBuffer, trimPartialCharacter } from '../../../formats/messages/bytes.ts';
import type { InputFormat } from '../../../formats/messages/input/inputFormat.ts';
import { closeJsonArray } from '../../../formats/messages/input/largeJsonDocument.ts';
import { FileSyntaxError, LineError } from '../../../formats/messages/lineError.ts';
import { ChunkVerifier, FileChangedError } from './chunkVerifier.ts';
import { type LineMessage, type MessageReaderOptions, readMessageBatches } from './messageReader.ts';

export interface FileContent {
  readonly sizeBytes: number;
  /** Reads the file from its start. */
  read(): AsyncIterable<Uint8Array>;
}

export type FileReading = Omit<MessageReaderOptions, 'onWarning' | 'onFormat'>;

/** `readStart` stops at either limit, so that the time until a preview does not depend on the file's size. */
const maxStartBytes = 512 * 1024;
const minStartBytes = 1024;
const maxStartMessages = 20_000;
const byteOrderMark = /^(?:\uFEFF|\xEF\xBB\xBF)/;

export class MessageFile {
  readonly #content: FileContent;
  readonly #reading: FileReading;
  readonly #verifier = new ChunkVerifier();
  readonly warnings = new Set<string>();
  /** The detected or chosen format. */
  format: InputFormat | undefined;
  /** True if the file was read to its end. */
  isComplete = false;

  constructor(content: FileContent, reading: FileReading) {
    this.#content = content;
    this.#reading = reading;
    this.format = reading.format;
  }

  /** @throws {LineError} at the first invalid line, or if the file has changed since an earlier pass */
  async *read(): AsyncGenerator<readonly LineMessage[]> {
    yield* this.#readBatches(this.#readChunks());
    this.isComplete = true;
  }

  /** Like `read`, but stops after the first messages of a large file. */
  async *readStart(): AsyncGenerator<readonly LineMessage[]> {
    let messageCount = 0;
    for await (const batch of this.#content.sizeBytes > maxStartBytes ? this.#readCut() : this.read()) {
      if (batch.length > 0 && messageCount >= maxStartMessages) return;
      messageCount += batch.length;
      yield batch;
    }
  }

  /** Returns at least `count` of the first messages, if they are in the start. They are not encoded. */
  async readUnencoded(count: number): Promise<readonly LineMessage[]> {
    const messages: LineMessage[] = [];
    const file = new MessageFile(this.#content, { ...this.#reading, encoders: undefined });
    for await (const batch of file.readStart()) if (messages.push(...batch) >= count) break;
    return messages;
  }

  async *#readCut(): AsyncGenerator<readonly LineMessage[]> {
    let hasMessages = false;
    try {
      for await (const batch of this.#readBatches(readStartBytes(this.#readChunks()))) {
        // The start of a single message cannot be checked.
        if (this.format === 'whole') break;
        hasMessages ||= batch.length > 0;
        yield batch;
      }
    } catch (error) {
      // The cut may have caused the error. Otherwise, reading the whole file reports it.
      if (!(error instanceof FileSyntaxError) && this.format !== 'whole') throw error;
    }
    if (!hasMessages) yield* this.read();
  }

  async *#readBatches(chunks: AsyncIterable<Buffer>): AsyncGenerator<readonly LineMessage[]> {
    const options: MessageReaderOptions = {
      ...this.#reading,
      onWarning: (text) => this.warnings.add(text),
      onFormat: (format) => {
        this.format = format;
      },
    };
    let lastLine = 0;
    try {
      for await (const batch of readMessageBatches(chunks, options)) {
        lastLine = batch.at(-1)?.line ?? lastLine;
        yield batch;
        await turn();
      }
    } catch (error) {
      if (!(error instanceof FileChangedError)) throw error;
      throw new LineError(
        lastLine + 1,
        'The file has changed since Eddy checked it. Publish the unsent messages again.',
      );
    }
  }

  #readChunks(): AsyncGenerator<Buffer> {
    return this.#verifier.read(this.#content.read());
  }
}

/** Cuts after an array item or a line if possible. */
async function* readStartBytes(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let bytes = Buffer.alloc(0);
  for await (const chunk of chunks) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length >= maxStartBytes) break;
  }
  // Latin-1 retains the bytes of every encoding in which the brackets and quotes are ASCII.
  const encoding = bytes[0] === 0xff ? 'utf16le' : 'latin1';
  const array = closeJsonArray(bytes.toString(encoding).replace(byteOrderMark, ''));
  if (array !== undefined) return yield Buffer.from(array, encoding === 'latin1' ? encoding : 'utf8');
  const lineEnd = bytes.lastIndexOf('\n') + 1;
  // In UTF-16 LE, a zero byte completes the line feed.
  const end = lineEnd % 2 === 1 && bytes[lineEnd] === 0 ? lineEnd + 1 : lineEnd;
  // A few short lines before a long one do not show the format, so the caller reads the whole file.
  if (end > 0 && end < minStartBytes) return;
  yield end > 0 ? bytes.subarray(0, end) : asBuffer(trimPartialCharacter(bytes));
}
