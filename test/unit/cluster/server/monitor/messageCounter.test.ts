/** Tests the timestamp of the first waiting message, from which the time lag is computed. */
import assert from 'node:assert/strict';
import type { Partition } from '../../../../../src/cluster/broker/replica/partition.ts';
import { MessageCounter } from '../../../../../src/cluster/server/monitor/messageCounter.ts';
import { codecs } from '../../../../../src/formats/compression/codecs.ts';
import { encodeBatch, type NewBatch } from '../../../../../src/formats/protocol/records.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { append, createLog, noon } from '../../broker/log/batches.ts';

const timestamps = [noon - 7_200_000, noon - 3_600_000, noon];
const gzip = { codec: 1 } as const;

function createPartition(header: Partial<NewBatch>, valueBytes = 1): Partition {
  const log = createLog();
  const records = timestamps.map((timestamp) => ({ key: null, value: Buffer.alloc(valueBytes), timestamp }));
  append(log, encodeBatch({ ...header, records, compression: codecs }));
  return { log, lastStableOffset: log.logEndOffset } as Partition;
}

describe('MessageCounter', () => {
  const clock = useFakeClock();

  for (const [name, header] of Object.entries({ none: {}, gzip })) {
    it(`returns the first message's own timestamp in a batch with compression ${name}`, () => {
      const partition = createPartition(header);
      const counter = new MessageCounter();
      assert.deepEqual(
        timestamps.map((_, offset) => counter.count(partition, offset).first?.timestamp),
        timestamps,
      );
    });
  }

  it('estimates a timestamp until the next turn after it has decoded a large batch', async () => {
    const partition = createPartition(gzip, 1_000_000);
    const counter = new MessageCounter();
    const read = (offset: number) => counter.count(partition, offset).first?.timestamp;
    assert.deepEqual([read(1), read(2)], [timestamps[1], timestamps[0]]);
    await clock.advance(100);
    assert.equal(read(2), timestamps[2]);
  });
});
