/** Messages of a file on their way to a topic: read whole before the first is sent, then sent in pieces. Knows no dialogs. */
import { setImmediate as turn } from 'node:timers/promises';
import type { Words } from '../../base/words.ts';
import { hexOf, isReadable, textOf, wholeCharacters } from '../../messages/bytes.ts';
import type { Refusal } from '../../messages/jsonLine.ts';
import type { MessageToSend } from '../../messages/message.ts';
import { messagesIn } from '../../messages/messageFile.ts';
import type { ClusterService } from '../clusterService.ts';
import { toKafkaError } from '../errors.ts';

/** Milliseconds of reading after which others have their turn. */
const stretch = 20;

/** The first line that is refused ends it; undefined when it was cancelled. */
export async function readMessages(
  text: string,
  signal: AbortSignal,
): Promise<
  | { readonly messages: readonly MessageToSend[] }
  | { readonly line: number; readonly refusal: Refusal }
  | undefined
> {
  const messages: MessageToSend[] = [];
  let began = performance.now();
  for (const read of messagesIn(text)) {
    if ('refusal' in read) return read;
    messages.push(read.message);
    if (performance.now() - began > stretch) {
      await turn();
      if (signal.aborted) return undefined;
      began = performance.now();
    }
  }
  return { messages };
}

/** Under what a broker takes at once, and few enough that one sees it go on. */
const most = { messages: 500, bytes: 512 * 1024 };

export interface Sending {
  readonly service: Pick<ClusterService, 'produce'>;
  readonly topic: string;
  readonly messages: readonly MessageToSend[];
  /** As in the file; else by the key. */
  readonly keepsPartitions: boolean;
  readonly signal: AbortSignal;
  onProgress(sent: number): void;
}

export interface Outcome {
  /** That the cluster has acknowledged. */
  readonly sent: number;
  /** What ended it, and how many may have arrived all the same. */
  readonly failure?: { readonly message: string; readonly unsure: number };
}

/** In their order. */
export async function sendMessages(sending: Sending): Promise<Outcome> {
  const { service, topic, messages, keepsPartitions, signal } = sending;
  let sent = 0;
  while (sent < messages.length && !signal.aborted) {
    const piece = pieceOf(messages, sent);
    const records = piece.map(({ partition, ...message }) => ({
      ...message,
      topic,
      partition: keepsPartitions ? partition : undefined,
    }));
    try {
      await service.produce(records, { signal });
    } catch (error) {
      if (signal.aborted) return { sent };
      const { message } = toKafkaError(error);
      return { sent, failure: { message, unsure: piece.length } };
    }
    sent += piece.length;
    sending.onProgress(sent);
  }
  return { sent };
}

function pieceOf(messages: readonly MessageToSend[], from: number): readonly MessageToSend[] {
  let bytes = 0;
  let end = from;
  while (end < messages.length && end - from < most.messages) {
    const message = messages[end];
    bytes += (message?.key?.length ?? 0) + (message?.value?.length ?? 0);
    if (bytes > most.bytes && end > from) break;
    end += 1;
  }
  return messages.slice(from, end);
}

const shownRows = 5;
const shownLength = 90;

/** The first messages, one a line. */
export function firstRows(messages: readonly MessageToSend[], words: Words): string {
  const rows = messages.slice(0, shownRows).map(({ key, value }) => {
    const text = value === null ? words.t('(tombstone)') : shown(value);
    return key === undefined ? text : `${shown(key)} → ${text}`;
  });
  return [...rows, ...(messages.length > shownRows ? ['…'] : [])].join('\n');
}

function shown(bytes: Uint8Array): string {
  const part = wholeCharacters(bytes.subarray(0, shownLength * 4));
  const text = isReadable(part) ? textOf(part).replace(/\s+/g, ' ') : hexOf(bytes, 24);
  if (text === '') return '""';
  return text.length > shownLength ? `${text.slice(0, shownLength)}…` : text;
}
