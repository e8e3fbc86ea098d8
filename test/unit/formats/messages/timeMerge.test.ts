/** Tests merging the records of several partitions by timestamp. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { TimeMerge } from '../../../../src/formats/messages/timeMerge.ts';

const inOrders = (partition: number): { topic: string; partition: number } => ({
  topic: 'orders',
  partition,
});

function record(partition: number, offset: number, timestamp: number): StoredRecord {
  return { ...inOrders(partition), offset, timestamp, size: 10 } as unknown as StoredRecord;
}

const formatPosition = ({ partition, offset }: StoredRecord): string => `${partition}:${offset}`;

/** Generates chunks of records per partition, like fetch responses. */
const fetchResponses = fc.array(
  fc.record({ partition: fc.nat({ max: 3 }), times: fc.array(fc.nat({ max: 50 }), { maxLength: 5 }) }),
);

describe('TimeMerge', () => {
  it('returns all records in time order and keeps the order within each partition', async () => {
    await fc.assert(
      fc.property(fetchResponses, (responses) => {
        const merge = new TimeMerge([0, 1, 2, 3].map(inOrders));
        const counts = [0, 0, 0, 0];
        const latest = [0, 0, 0, 0];
        /** The sort time of each record: the highest timestamp in its partition up to that record. */
        const effectiveTimes = new Map<string, number>();
        const taken: StoredRecord[] = [];
        for (const { partition, times } of responses) {
          const records = times.map((time) => {
            latest[partition] = Math.max(latest[partition] ?? 0, time);
            const created = record(partition, counts[partition] ?? 0, time);
            counts[partition] = created.offset + 1;
            effectiveTimes.set(formatPosition(created), latest[partition]);
            return created;
          });
          merge.add(records);
          taken.push(...merge.take());
        }
        for (const partition of counts.keys()) merge.end(inOrders(partition));
        taken.push(...merge.take());
        assert.equal(taken.length, effectiveTimes.size);
        for (const partition of counts.keys()) {
          const offsets = taken
            .filter((merged) => merged.partition === partition)
            .map(({ offset }) => offset);
          assert.deepEqual(offsets, [...offsets.keys()]);
        }
        const order = taken.map((merged) => effectiveTimes.get(formatPosition(merged)) ?? 0);
        assert.deepEqual(
          order,
          order.toSorted((a, b) => a - b),
        );
      }),
    );
  });

  it('orders equal timestamps by partition, regardless of arrival order', () => {
    const orders = [0, 1].map((first) => {
      const merge = new TimeMerge([0, 1].map(inOrders));
      for (const partition of [first, 1 - first])
        merge.add([0, 1].map((offset) => record(partition, offset, 5)));
      merge.end(inOrders(0));
      merge.end(inOrders(1));
      return merge.take().map(formatPosition);
    });
    assert.deepEqual(orders, [
      ['0:0', '0:1', '1:0', '1:1'],
      ['0:0', '0:1', '1:0', '1:1'],
    ]);
  });

  it('reports the bytes that wait for other partitions, and zero once they can be taken', () => {
    const merge = new TimeMerge([0, 1].map(inOrders));
    merge.add([record(0, 0, 1), record(0, 1, 2)]);
    assert.ok(merge.blockedBytes(inOrders(0)) > 0);
    assert.equal(merge.blockedBytes(inOrders(1)), 0);
    merge.end(inOrders(1));
    assert.equal(merge.blockedBytes(inOrders(0)), 0);
    assert.deepEqual(merge.take().map(formatPosition), ['0:0', '0:1']);
  });
});
