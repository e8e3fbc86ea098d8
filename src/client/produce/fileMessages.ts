/** Previews and sends messages that are already in memory. It shows no dialogs. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { decodeUtf8, formatHex, isReadableText, trimPartialCharacter } from '../../formats/messages/bytes.ts';
import type { MessageToSend, RecordToSend } from '../../formats/messages/message.ts';
import type { ClusterService } from '../clusterService.ts';
import type { KafkaError } from '../errors.ts';
import type { SentRecord } from '../model.ts';
import { Publisher } from './publisher.ts';
import { countInDoubt } from './sendError.ts';
import type { SendSettings } from './sendSettings.ts';

export interface SendMessagesOptions {
  readonly service: Pick<ClusterService, 'produce'>;
  readonly topic: string;
  readonly messages: readonly MessageToSend[];
  /** If true, the partitions in the file are used. Otherwise, the key determines the partition. */
  readonly keepsPartitions: boolean;
  readonly settings?: SendSettings;
  readonly signal: AbortSignal;
  onProgress(sent: number): void;
  /** Called with the index of each acknowledged message. */
  onAcknowledged?(index: number, result: SentRecord): void;
  onRetry?(error: KafkaError): void;
}

export interface SendMessagesResult {
  /** The number of acknowledged messages. */
  readonly sent: number;
  /**
   * The error and the counts for the failed batch. `acknowledged` messages were written, and `unsure`
   * messages may or may not have been written.
   */
  readonly failure?: Pick<KafkaError, 'name' | 'message' | 'retriable'> & {
    readonly acknowledged: number;
    readonly unsure: number;
  };
}

/** Sends the messages in order. Cancellation is not a failure. */
export async function sendMessages(options: SendMessagesOptions): Promise<SendMessagesResult> {
  const { service, topic, messages, keepsPartitions, signal, onProgress } = options;
  const publisher = new Publisher<RecordToSend & { readonly index: number }>(service, {
    ...options.settings,
    signal,
    onProgress,
    onAcknowledged: ({ index }, result) => options.onAcknowledged?.(index, result),
    onRetry: (error) => options.onRetry?.(error),
  });
  function* records() {
    for (const [index, message] of messages.entries()) {
      yield { ...message, topic, index, partition: keepsPartitions ? message.partition : undefined };
    }
  }
  await publisher.send(records());
  const { sent, failure } = publisher;
  if (failure === undefined || signal.aborted) return { sent };
  const { error, acknowledged } = failure;
  const { name, message, retriable } = error;
  return { sent, failure: { name, message, retriable, unsure: countInDoubt(error), acknowledged } };
}

export const maxPreviewRows = 5;
const maxPreviewLength = 90;

/** Formats the first messages, one per line. */
export function formatPreviewRows(messages: readonly MessageToSend[], l10n: FormattingLocalizer): string {
  const rows = messages.slice(0, maxPreviewRows).map(({ key, value, headers = [] }) => {
    const text = value === null ? l10n.t('(tombstone)') : formatPreview(value);
    const row = key === undefined ? text : `${formatPreview(key)} → ${text}`;
    if (headers.length === 0) return row;
    const pairs = headers.map((header) => `${header.key}=${header.value && formatPreview(header.value)}`);
    return `${row} [${formatPreview(Buffer.from(pairs.join(', ')))}]`;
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
