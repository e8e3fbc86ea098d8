/** Tests previewing messages, and sending them in cancellable batches. */
import assert from 'node:assert/strict';
import { createFormattingLocalizer } from '../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { localError } from '../../../../src/client/errors.ts';
import { formatPreviewRows, sendMessages } from '../../../../src/client/produce/fileMessages.ts';
import { SendError } from '../../../../src/client/produce/sendError.ts';
import type { MessageToSend, RecordToSend } from '../../../../src/formats/messages/message.ts';

const message = (value: string | null, parts: Partial<MessageToSend> = {}): MessageToSend => ({
  value: value === null ? null : Buffer.from(value),
  ...parts,
});

async function send(
  messages: readonly MessageToSend[],
  options: { failAt?: number; stopAt?: number; keep?: boolean } = {},
) {
  const batches: (readonly RecordToSend[])[] = [];
  const stop = new AbortController();
  const service = {
    produce: async (records: readonly RecordToSend[]) => {
      if (batches.length === options.failAt) throw new Error('gone');
      batches.push(records);
      return [];
    },
  };
  const outcome = await sendMessages({
    service,
    topic: 'orders',
    messages,
    keepsPartitions: options.keep === true,
    signal: stop.signal,
    onProgress: () => {
      if (batches.length === options.stopAt) stop.abort();
    },
  });
  return { outcome, batches };
}

describe('publishing messages from a file', () => {
  const many = Array.from({ length: 1_200 }, (_, index) => message(String(index), { partition: index % 3 }));

  it('sends bounded batches in order and keeps the partitions only on request', async () => {
    const { outcome, batches } = await send(many);
    assert.deepEqual(outcome, { sent: 1_200 });
    assert.deepEqual(
      batches.map(({ length }) => length),
      [500, 500, 200],
    );
    assert.deepEqual(
      batches.flat().map(({ value }) => String(value)),
      many.map(({ value }) => String(value)),
    );
    assert.ok(batches.flat().every(({ topic, partition }) => topic === 'orders' && partition === undefined));
    assert.equal((await send(many, { keep: true })).batches[0]?.[2]?.partition, 2);
    const large = [1, 2, 3].map(() => message('x'.repeat(300_000)));
    assert.deepEqual(
      (await send(large)).batches.map(({ length }) => length),
      [1, 1, 1],
    );
  });

  it('stops on cancellation or failure and reports how many messages were sent', async () => {
    assert.deepEqual((await send(many, { stopAt: 1 })).outcome, { sent: 500 });
    const { outcome } = await send(many, { failAt: 2 });
    assert.deepEqual([outcome.sent, outcome.failure?.unsure], [1_000, 0]);
  });

  it('previews the first rows', () => {
    const l10n = createFormattingLocalizer(englishLocalizer, 'en');
    const rows = formatPreviewRows(
      [message('a\n  b', { key: Buffer.from('k') }), message(null), ...many],
      l10n,
    );
    assert.deepEqual(rows.split('\n'), ['k → a b', '(tombstone)', '0', '1', '2', '…']);
  });

  it('previews headers, empty and binary values, and the start of a long value', () => {
    const headers = [
      { key: 'via', value: Buffer.from('web') },
      { key: 'id', value: null },
    ];
    const longest = '가'.repeat(90);
    const messages = [
      message('a', { headers }),
      ...['', '\0\x01', longest, `${longest}a`].map((text) => message(text)),
    ];
    const rows = formatPreviewRows(messages, createFormattingLocalizer(englishLocalizer, 'en'));
    assert.deepEqual(rows.split('\n'), ['a [via=web, id=null]', '""', '00 01', longest, `${longest}…`]);
  });

  it('reports retries, and the acknowledged messages of a failed batch', async () => {
    const error = localError('NETWORK', 'The connection was lost.');
    const result = { topic: 'orders', partition: 0, offset: 9, inSync: 1, replicas: 1 };
    const events: string[] = [];
    const { sent, failure } = await sendMessages({
      service: {
        produce: async (_records, options) => {
          options?.onRetry?.(error);
          throw new SendError(error, undefined, [undefined, result], new Set([0, 2]));
        },
      },
      topic: 'orders',
      messages: many.slice(0, 3),
      keepsPartitions: false,
      signal: new AbortController().signal,
      onProgress() {},
      onRetry: ({ name }) => events.push(name),
      onAcknowledged: (index, { offset }) => events.push(`message ${index} at ${offset}`),
    });
    assert.deepEqual(events, ['NETWORK', 'message 1 at 9']);
    assert.deepEqual([sent, failure?.acknowledged, failure?.unsure], [1, 1, 2]);
  });
});
