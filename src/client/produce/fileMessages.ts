/**
 * Publishes the messages of a file. The whole file is parsed first and then sent in batches. It shows no
 * dialogs.
 */
import { setImmediate as turn } from 'node:timers/promises';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { decodeUtf8, formatHex, isReadableText, trimPartialCharacter } from '../../messages/bytes.ts';
import type { MessageParseError } from '../../messages/jsonLine.ts';
import type { MessageToSend, RecordToSend } from '../../messages/message.ts';
import { parseMessageFile } from '../../messages/messageFile.ts';
import type { ClusterService } from '../clusterService.ts';
import { Publisher } from './publisher.ts';

/** Parsing yields to the event loop after this long. */
const sliceMs = 20;

/** Stops at the first invalid line. Returns undefined if cancelled. */
export async function readMessages(
  text: string,
  signal: AbortSignal,
): Promise<
  | { readonly messages: readonly MessageToSend[] }
  | { readonly line: number; readonly parseError: MessageParseError }
  | undefined
> {
  const messages: MessageToSend[] = [];
  let sliceStartMs = performance.now();
  for (const parsed of parseMessageFile(text)) {
    if ('parseError' in parsed) return parsed;
    messages.push(parsed.message);
    if (performance.now() - sliceStartMs > sliceMs) {
      await turn();
      if (signal.aborted) return undefined;
      sliceStartMs = performance.now();
    }
  }
  return { messages };
}

export interface SendMessagesOptions {
  readonly service: Pick<ClusterService, 'produce'>;
  readonly topic: string;
  readonly messages: readonly MessageToSend[];
  /** If true, the partitions in the file are used. Otherwise, the key determines the partition. */
  readonly keepsPartitions: boolean;
  readonly signal: AbortSignal;
  onProgress(sent: number): void;
  /** Called with the index of each acknowledged message. */
  onAcknowledged?(index: number): void;
}

export interface SendMessagesResult {
  /** The number of acknowledged messages. */
  readonly sent: number;
  /**
   * The error and the counts for the failed batch. `acknowledged` messages were written, and `unsure`
   * messages may or may not have been written.
   */
  readonly failure?: { readonly message: string; readonly acknowledged: number; readonly unsure: number };
}

/** Sends the messages in order. Cancellation is not a failure. */
export async function sendMessages(options: SendMessagesOptions): Promise<SendMessagesResult> {
  const { service, topic, messages, keepsPartitions, signal, onProgress } = options;
  const publisher = new Publisher<RecordToSend & { readonly index: number }>(service, {
    signal,
    onProgress,
    onAcknowledged: ({ index }) => options.onAcknowledged?.(index),
  });
  function* records() {
    for (const [index, message] of messages.entries()) {
      yield { ...message, topic, index, partition: keepsPartitions ? message.partition : undefined };
    }
  }
  await publisher.send(records());
  const { sent, failure } = publisher;
  if (failure === undefined || signal.aborted) return { sent };
  const { error, batch, acknowledged } = failure;
  return { sent, failure: { message: error.message, unsure: batch.length - acknowledged, acknowledged } };
}

const maxPreviewRows = 5;
const maxPreviewLength = 90;

/** Formats the first messages, one per line. */
export function formatPreviewRows(messages: readonly MessageToSend[], l10n: FormattingLocalizer): string {
  const rows = messages.slice(0, maxPreviewRows).map(({ key, value }) => {
    const text = value === null ? l10n.t('(tombstone)') : formatPreview(value);
    return key === undefined ? text : `${formatPreview(key)} → ${text}`;
  });
  return [...rows, ...(messages.length > maxPreviewRows ? ['…'] : [])].join('\n');
}

function formatPreview(bytes: Uint8Array): string {
  const previewBytes = trimPartialCharacter(bytes.subarray(0, maxPreviewLength * 4));
  const text = isReadableText(previewBytes)
    ? decodeUtf8(previewBytes).replace(/\s+/g, ' ')
    : formatHex(bytes, 24);
  if (text === '') return '""';
  return text.length > maxPreviewLength ? `${text.slice(0, maxPreviewLength)}…` : text;
}
