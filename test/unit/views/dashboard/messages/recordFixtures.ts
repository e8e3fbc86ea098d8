/** Record fixtures for the tests of the Messages view. */

import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import type { StoredRecord, Transaction } from '../../../../../src/formats/messages/message.ts';
import type { SendBackDialogs } from '../../../../../src/views/dashboard/messages/sendBack.ts';
import type { TraceDialogs } from '../../../../../src/views/dashboard/messages/trace/messageTrace.ts';

/** Dialog stubs that never allow sending messages back. */
export const noDialogs: SendBackDialogs = {
  l10n: englishLocalizer,
  checkWritable: () => false,
  chooseTopic: async () => undefined,
  confirmPossiblySent: async () => undefined,
  confirmSendBack: async () => undefined,
  withProgress: (_count, work) => work(AbortSignal.abort(), () => undefined),
  showResults: () => undefined,
};

/** Stubs that select the last field, and describe each gap by its reason and topic. */
export const traceDialogs: TraceDialogs = {
  pickField: async (fields) => fields.at(-1),
  describeGaps: (gaps) => gaps.map(({ reason, topic }) => `${reason} ${topic}`),
};

interface RecordOptions {
  readonly topic?: string;
  readonly partition?: number;
  readonly timestamp?: number;
  /** Use null for a record without a key. */
  readonly key?: string | Uint8Array | null;
  /** Use null for a tombstone. An object is serialized as JSON. */
  readonly value?: string | Uint8Array | object | null;
  readonly headers?: Readonly<Record<string, string>>;
  readonly transaction?: Transaction;
}

/** Creates a record. By default, timestamps increase by one millisecond per offset. */
export function record(offset: number, options: RecordOptions = {}): StoredRecord {
  const { topic = 'orders', partition = 0, timestamp = 1_000_000 + offset } = options;
  const key = toBytes(options.key === undefined ? `order-${offset}` : options.key);
  const value = toBytes(options.value === undefined ? { orderId: offset } : options.value);
  const headers = Object.entries(options.headers ?? {}).map(([name, text]) => ({
    key: name,
    value: Buffer.from(text),
  }));
  const size =
    (key?.length ?? 0) + (value?.length ?? 0) + headers.reduce((sum, header) => sum + header.value.length, 0);
  return {
    topic,
    partition,
    offset,
    timestamp,
    key,
    value,
    headers,
    size,
    storedSize: size + 8,
    batch: {
      baseOffset: offset,
      lastOffset: offset,
      records: 1,
      bytes: size + 69,
      compression: 'none',
      leaderEpoch: 3,
      timestampType: 'CreateTime',
      producerId: undefined,
      transactional: options.transaction !== undefined,
    },
    ...(options.transaction === undefined ? {} : { transaction: options.transaction }),
  };
}

export function offsetsOf(records: readonly StoredRecord[]): readonly number[] {
  return records.map(({ offset }) => offset);
}

function toBytes(content: string | Uint8Array | object | null): Buffer | null {
  if (content === null) {
    return null;
  }
  return content instanceof Uint8Array
    ? Buffer.from(content)
    : Buffer.from(typeof content === 'string' ? content : JSON.stringify(content));
}
