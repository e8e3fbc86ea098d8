/** Tests offsets and reads on a partition that has an aborted and an open transaction. */
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { ReadOptions } from '../../../../src/client/clusterService.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { encodeEndTransactionMarker } from '../../../../src/formats/protocol/controlRecords.ts';
import { fetchApi } from '../../../../src/formats/protocol/messages/fetch.ts';
import { listOffsetsApi } from '../../../../src/formats/protocol/messages/listOffsets.ts';
import { writeBaseOffset } from '../../../../src/formats/protocol/recordBatch.ts';
import { encodeBatch } from '../../../../src/formats/protocol/records.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

const abortedProducer = { id: 7, epoch: 0 };
const openProducer = { id: 8, epoch: 0 };

/** The log has one batch at each offset. */
const log = [batch(0), batch(1, abortedProducer.id), marker(2), batch(3, openProducer.id), batch(4)];
const stableOffset = 3;

function batch(baseOffset: number, producerId?: number): Buffer {
  const records = [{ key: null, value: Buffer.from(`${baseOffset}`), timestamp: 1 }];
  return encodeBatch({
    baseOffset,
    records,
    ...(producerId === undefined ? {} : { producerId, producerEpoch: 0, transactional: true }),
  });
}

function marker(offset: number): Buffer {
  const bytes = encodeEndTransactionMarker({ type: 'abort', coordinatorEpoch: 0 }, abortedProducer, 1);
  writeBaseOffset(bytes, 0, offset);
  return bytes;
}

describe('reading a partition with transactions', () => {
  let broker: FakeBroker;
  let client: ClusterClient;
  /** Resolves when the client fetches at the end of the log, which means that it has read everything. */
  let fetchedAtEnd: Promise<void>;

  beforeEach(async () => {
    let notifyEnd = (): void => undefined;
    fetchedAtEnd = new Promise((resolve) => {
      notifyEnd = resolve;
    });
    const endFor = (isolationLevel: number): number => (isolationLevel === 1 ? stableOffset : log.length);
    broker = await FakeBroker.start(
      handleApi(listOffsetsApi, 2, ({ isolationLevel, topics }) => {
        const offset = topics[0]?.partitions[0]?.timestamp === -2 ? 0 : endFor(isolationLevel);
        return { topics: [{ name: 't', partitions: [{ partitionIndex: 0, errorCode: 0, offset }] }] };
      }),
      handleApi(fetchApi, 4, ({ isolationLevel, topics }) => {
        const from = topics[0]?.partitions[0]?.fetchOffset ?? 0;
        if (from >= endFor(isolationLevel)) notifyEnd();
        const partition = {
          partitionIndex: 0,
          errorCode: 0,
          highWatermark: log.length,
          lastStableOffset: stableOffset,
          abortedTransactions:
            isolationLevel === 1 ? [{ producerId: abortedProducer.id, firstOffset: 1 }] : null,
          records: Buffer.concat(log.slice(from, endFor(isolationLevel))),
        };
        return { errorCode: 0, responses: [{ topic: 't', topicId: '', partitions: [partition] }] };
      }),
    );
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
  });

  afterEach(async () => {
    await client.close();
    broker.close();
  });

  async function readAll(
    options: Omit<ReadOptions, 'ranges'>,
    offset: number,
    until: number,
  ): Promise<readonly unknown[]> {
    const received: StoredRecord[] = [];
    const reader = await client.read(
      { ranges: [{ topic: 't', partition: 0, offset, until }], ...options },
      { onRecords: (records) => void received.push(...records), onError: (error) => assert.fail(error) },
    );
    await reader.done;
    return received.map((record) => [record.offset, record.transaction?.outcome]);
  }

  it('returns the last stable offset as the end offset for read_committed', async () => {
    const [all] = await client.offsets(['t']);
    const [committed] = await client.offsets(['t'], { isolation: 'read_committed' });
    assert.deepEqual([all?.high, committed?.high, committed?.low], [5, 3, 0]);
  });

  it('skips aborted records for read_committed', async () => {
    assert.deepEqual(await readAll({ isolation: 'read_committed' }, 0, 3), [[0, undefined]]);
  });

  it('reports the transaction outcome of each record on request', async () => {
    const transactions = new Map();
    assert.deepEqual(await readAll({ isolation: 'read_committed', transactions }, 0, 3), [
      [0, undefined],
      [1, 'aborted'],
    ]);
    assert.deepEqual(await readAll({ isolation: 'read_uncommitted', transactions }, 3, 5), [
      [3, 'open'],
      [4, undefined],
    ]);
  });

  it('delivers only committed records to a consumer without a group', async () => {
    const offsets: number[] = [];
    await client.consume(
      { topics: ['t'], from: 'earliest' },
      { onRecord: ({ offset }) => offsets.push(offset), onError: (error) => assert.fail(error) },
    );
    await fetchedAtEnd;
    assert.deepEqual(offsets, [0]);
  });
});
