/** The publisher that all front ends share: batches, exact counts, and cancellation. */
import assert from 'node:assert/strict';
import { localError } from '../../../../src/client/errors.ts';
import type { SentRecord } from '../../../../src/client/model.ts';
import { Publisher } from '../../../../src/client/produce/publisher.ts';
import { SendError } from '../../../../src/client/produce/sendError.ts';
import type { RecordToSend } from '../../../../src/formats/messages/message.ts';

const result: SentRecord = { topic: 'orders', partition: 0, offset: 0, inSync: 3, replicas: 3 };

const recordsOf = (...sizes: number[]): RecordToSend[] =>
  sizes.map((size) => ({ topic: 'orders', value: new Uint8Array(size) }));

/** Records the size of each batch. The batch with the given index fails. */
function fakeService(failing?: { readonly batch: number; readonly error: Error }) {
  const batchSizes: number[] = [];
  const produce = async (records: readonly RecordToSend[]): Promise<readonly SentRecord[]> => {
    if (batchSizes.push(records.length) - 1 === failing?.batch) throw failing.error;
    return records.map(() => result);
  };
  return { batchSizes, produce };
}

describe('Publisher', () => {
  it('limits a batch by count, and reports progress after each', async () => {
    const service = fakeService();
    const progress: number[] = [];
    const publisher = new Publisher(service, {
      maxBatchRecords: 2,
      onProgress: (sent) => progress.push(sent),
    });
    await publisher.send(recordsOf(1, 1, 1, 1, 1));
    assert.deepEqual(service.batchSizes, [2, 2, 1]);
    assert.deepEqual(progress, [2, 4, 5]);
  });

  it('limits a batch by bytes, and sends a larger record alone', async () => {
    const service = fakeService();
    await new Publisher(service, { maxBatchBytes: 1_000 }).send(recordsOf(400, 400, 400, 5_000, 1));
    assert.deepEqual(service.batchSizes, [2, 1, 1, 1]);
  });

  it('counts the acknowledged records of a batch that partly failed, and sends nothing after it', async () => {
    const error = new SendError(localError('NETWORK', 'connection lost'), 1, [result, undefined, result]);
    const service = fakeService({ batch: 1, error });
    const records = recordsOf(0, 1, 2, 3, 4, 5, 6);
    const acknowledged: number[] = [];
    const publisher = new Publisher(service, {
      maxBatchRecords: 3,
      onAcknowledged: (record) => acknowledged.push(records.indexOf(record)),
    });
    await publisher.send(records);
    await publisher.send(records);
    assert.deepEqual(service.batchSizes, [3, 3]);
    assert.deepEqual(acknowledged, [0, 1, 2, 3, 5]);
    assert.equal(publisher.sent, 5);
    assert.equal(publisher.failure?.rejected, records[4]);
  });

  it('stops between two batches when it is cancelled', async () => {
    const stop = new AbortController();
    const options = { maxBatchRecords: 2, signal: stop.signal, onProgress: () => stop.abort() };
    const publisher = new Publisher(fakeService(), options);
    await publisher.send(recordsOf(1, 1, 1));
    assert.equal(publisher.sent, 2);
    assert.equal(publisher.failure?.error.name, 'CANCELLED');
  });

  it('counts keys, headers and overhead toward the size, and never sends an empty batch', async () => {
    const data = new Uint8Array(10);
    const record = { topic: 'orders', key: data, value: null, headers: [{ key: 'ten bytes.', value: data }] };
    for (const [maxBatchBytes, expected] of [
      [200, [2, 2]],
      [199, [1, 1, 1, 1]],
      [1, [1, 1, 1, 1]],
    ] as const) {
      const service = fakeService();
      await new Publisher(service, { maxBatchBytes, maxBatchRecords: 2 }).send(new Array(4).fill(record));
      assert.deepEqual(service.batchSizes, expected);
    }
  });
});
