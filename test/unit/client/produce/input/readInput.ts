/** Reads a message file or a stream in a test. */

import { Readable } from 'node:stream';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { appendFlags } from '../../../../../src/cli/common/commandLineOptions.ts';
import {
  type LineMessage,
  type MessageReaderOptions,
  readMessageBatches,
} from '../../../../../src/client/produce/input/messageReader.ts';
import { LineError } from '../../../../../src/formats/messages/lineError.ts';

export type Input = string | Buffer | readonly (string | Buffer)[];

/** @param input an array contains the chunks. Without a `fileName`, the input is a stream. */
export async function readInput(input: Input, options: Partial<MessageReaderOptions> = {}) {
  const messages: LineMessage[] = [];
  const warnings: string[] = [];
  const batches = readMessageBatches(Readable.from([input].flat().map((chunk) => Buffer.from(chunk))), {
    fileName: undefined,
    encoders: new Map(),
    l10n: englishLocalizer,
    onWarning: (text, remedies) => warnings.push(appendFlags(text, remedies)),
    ...options,
  });
  try {
    for await (const batch of batches) messages.push(...batch);
    return { messages, warnings, error: '' };
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    return { messages, warnings, error: `${error.line} ${appendFlags(error.message, error.remedies)}` };
  }
}
