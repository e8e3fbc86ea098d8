/** The leader computes the maximum timestamp of a batch from its records. */
import assert from 'node:assert/strict';
import { codecs } from '../../../src/formats/compression/codecs.ts';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { listOffsetsApi } from '../../../src/formats/protocol/messages/listOffsets.ts';
import { noTimestamp, readCrc, readMaxTimestamp } from '../../../src/formats/protocol/recordBatch.ts';
import { type BatchHeader, encodeBatch } from '../../../src/formats/protocol/records.ts';
import { withMaxTimestamp } from '../../unit/formats/protocol/withMaxTimestamp.ts';
import { cleanUp } from '../support.ts';
import { fetchAll } from './fetching.ts';
import { connectLeader, createRawTopic, produce, recordTimestamp } from './topics.ts';

const dayMs = 86_400_000;
/** The ListOffsets timestamp that requests the newest record (KIP-734). */
const newestRecord = -3;
const first = recordTimestamp - 9_000;
const newest = recordTimestamp;
const last = recordTimestamp - 5_000;

const cases: readonly (readonly [description: string, declared: number, header: BatchHeader])[] = [
  ['is unset', noTimestamp, {}],
  ['is unset, with gzip', noTimestamp, { codec: 1 }],
  ['is unset, with snappy', noTimestamp, { codec: 2 }],
  ['is unset, with lz4', noTimestamp, { codec: 3 }],
  ['is unset, with zstd', noTimestamp, { codec: 4 }],
  ['is before the first record, with gzip', first - 1, { codec: 1 }],
  ['is that of the last record', last, {}],
  ['is too far in the future', newest + dayMs, {}],
];

describe('the maximum timestamp of a produced batch', () => {
  const clean = cleanUp();

  for (const [description, declared, header] of cases) {
    it(`is corrected if it ${description}`, async () => {
      const topic = await createRawTopic(clean);
      const leader = await connectLeader(clean, topic);
      const batch = batchAt([first, newest, last], header);
      const { errorCode } = await produce(leader, topic, withMaxTimestamp(batch, declared));
      assert.equal(errorCode, errorCodes.NONE);
      const offsets: (number | undefined)[] = [];
      for (const timestamp of [first, last + 1, newest + 1, newestRecord]) {
        const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0, timestamp }] }];
        const response = await leader.request(listOffsetsApi, 7, { replicaId: -1, topics });
        offsets.push(response.topics[0]?.partitions[0]?.offset);
      }
      assert.deepEqual(offsets, [0, 1, -1, 1]);
      const stored = await fetchAll(leader, topic);
      assert.deepEqual([readMaxTimestamp(stored, 0), readCrc(stored, 0)], [newest, readCrc(batch, 0)]);
    });
  }

  it('does not exempt the records from the timestamp limits if it is unset', async () => {
    const topic = await createRawTopic(clean);
    const batch = withMaxTimestamp(batchAt([first, newest + dayMs], { codec: 1 }), noTimestamp);
    const { errorCode, recordErrors } = await produce(await connectLeader(clean, topic), topic, batch);
    assert.deepEqual([errorCode, recordErrors[0]?.batchIndex], [errorCodes.INVALID_TIMESTAMP, 1]);
  });
});

function batchAt(timestamps: readonly number[], header: BatchHeader): Buffer {
  const records = timestamps.map((timestamp) => ({ key: null, value: Buffer.alloc(100), timestamp }));
  return encodeBatch({ ...header, records, compression: codecs });
}
