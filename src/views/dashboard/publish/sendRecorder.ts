/** Creates the history entry of a send that does not come from the form. Create it when the send starts. */
import { randomUUID } from 'node:crypto';
import { monotonicNow, toWallTime } from '../../../base/time/clock.ts';
import type { SentRecord } from '../../../client/model.ts';
import { SentOffsets } from '../../../client/produce/send/sentOffsets.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import type { PublishResult } from './publishProtocol.ts';

export const maxKeyLength = 100;

type SendFields = Pick<PublishResult, 'topic' | 'copies' | 'error'> & Partial<PublishResult>;

export class SendRecorder {
  readonly #startMs = monotonicNow();
  readonly #offsets = new SentOffsets();
  readonly #retries: string[] = [];
  #first: MessageToSend | undefined;

  addAcknowledged(message: MessageToSend, record: SentRecord): void {
    this.#first ??= message;
    this.#offsets.add(record);
  }

  addRetry({ name }: Pick<Error, 'name'>): void {
    this.#retries.push(name);
  }

  toResult({ key = formatKey(this.#first?.key), ...fields }: SendFields): PublishResult {
    return {
      id: randomUUID(),
      at: toWallTime(this.#startMs),
      key: key.slice(0, maxKeyLength),
      tombstone: fields.copies === 1 && this.#first?.value === null,
      partitions: this.#offsets.ranges,
      durationMs: monotonicNow() - this.#startMs,
      acks: 'all',
      replicas: this.#offsets.smallestIsr,
      retries: { count: this.#retries.length, reasons: [...new Set(this.#retries)] },
      draft: null,
      ...fields,
    };
  }
}

function formatKey(key: Uint8Array | null | undefined): string {
  if (key === undefined || key === null) return '';
  const bytes = Buffer.from(key);
  const text = bytes.toString();
  if (/[\p{Cc}\uFFFD]/u.test(text)) return `0x${bytes.toString('hex', 0, maxKeyLength)}`;
  return text || '""';
}
