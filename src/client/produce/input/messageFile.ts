/** Reads a file for the publish pipeline, and collects the facts that a preview shows. */
import { setImmediate as turn } from 'node:timers/promises';
import type { InputFormat } from '../../../formats/messages/input/inputFormat.ts';
import { LineError } from '../../../formats/messages/lineError.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import { ChunkVerifier, FileChangedError } from './chunkVerifier.ts';
import { type LineMessage, type MessageReaderOptions, readMessageBatches } from './messageReader.ts';

export interface FileContent {
  readonly sizeBytes: number;
  /** Reads the file from its start. */
  read(): AsyncIterable<Uint8Array>;
}

export type FileReading = Omit<MessageReaderOptions, 'onWarning' | 'onFormat'>;

/** `readStart` stops at either limit. A JSON document and a table of data are still checked whole. */
const maxStartBytes = 512 * 1024;
const maxStartMessages = 20_000;

export class MessageFile {
  readonly #content: FileContent;
  readonly #reading: FileReading;
  readonly #verifier = new ChunkVerifier();
  /** The remedies of each warning. */
  readonly warnings = new Map<string, readonly Remedy[] | undefined>();
  /** The detected or chosen format. */
  format: InputFormat | undefined;
  /** True if the file was read to its end. */
  isComplete = false;

  constructor(content: FileContent, reading: FileReading) {
    this.#content = content;
    this.#reading = reading;
    this.format = reading.format;
  }

  /** Like `read`, but stops after the first messages of a large file. */
  async *readStart(): AsyncGenerator<readonly LineMessage[]> {
    let [messageCount, sizeBytes] = [0, 0];
    for await (const batch of this.read()) {
      if (batch.length > 0 && (messageCount >= maxStartMessages || sizeBytes >= maxStartBytes)) return;
      messageCount += batch.length;
      for (const { value } of batch) sizeBytes += value?.length ?? 0;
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

  /** @throws {LineError} at the first invalid line, or if the file has changed since an earlier pass */
  async *read(): AsyncGenerator<readonly LineMessage[]> {
    const options: MessageReaderOptions = {
      ...this.#reading,
      onWarning: (text, remedies) => this.warnings.set(text, remedies),
      onFormat: (format) => {
        this.format = format;
      },
    };
    let lastLine = 0;
    try {
      for await (const batch of readMessageBatches(this.#verifier.read(this.#content.read()), options)) {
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
    this.isComplete = true;
  }
}
