import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { StoredRecord } from '../../../../../src/formats/messages/message.ts';
import { byOffset, byTime, RecordList } from '../../../../../src/formats/messages/recordList.ts';
import { RecordStore } from '../../../../../src/views/dashboard/messages/recordStore.ts';
import { offsetsOf, record } from './recordFixtures.ts';

const largeLimits = { records: 1_000, bytes: 1_000_000_000 };

describe('RecordStore', () => {
  it('sorts records by time, whatever their arrival order', async () => {
    const times = fc.array(fc.tuple(fc.integer({ min: 0, max: 20 }), fc.integer({ min: 0, max: 2 })));
    await fc.assert(
      fc.property(fc.array(times, { maxLength: 5 }), async (batches) => {
        const store = new RecordStore(largeLimits, (item) => item.partition !== 1);
        let offset = 0;
        const recordBatches = batches.map((batch) =>
          batch.map(([timestamp, partition]) => record(offset++, { timestamp, partition })),
        );
        for (const batch of recordBatches) {
          await store.add(batch);
        }
        const sorted = recordBatches.flat().sort(byTime);
        assert.deepEqual(offsetsOf(store.list.all), offsetsOf(sorted));
        assert.deepEqual(
          offsetsOf(store.list.shown),
          offsetsOf(sorted.filter((item) => item.partition !== 1)),
        );
        for (const [index, item] of store.list.shown.entries()) {
          assert.equal(store.list.indexOf(item), store.list.shown.length - 1 - index);
        }
      }),
    );
  });

  it('continues to add, filter and decode after a filter has thrown', async () => {
    const throwingTest = (): boolean => {
      throw new Error('filter failed');
    };
    const store = new RecordStore(largeLimits, throwingTest);
    await assert.rejects(store.add([record(0)]), /filter failed/);
    assert.equal(await store.refilter(undefined), true);
    await store.add([record(1)]);
    await assert.rejects(store.refilter(throwingTest), /filter failed/);
    await store.decodeAgain();
    await store.add([record(2)]);
    assert.deepEqual(offsetsOf(store.list.shown), [1, 2]);
  });

  it('evicts the oldest records at the count or size limit, but keeps the last one', async () => {
    const countLimited = new RecordStore({ records: 3, bytes: 1_000_000 }, undefined);
    await countLimited.add([0, 1, 2, 3, 4].map((offset) => record(offset)));
    assert.deepEqual(offsetsOf(countLimited.list.all), [2, 3, 4]);
    assert.equal(countLimited.read, 5);
    assert.equal(countLimited.list.evictedBySize, false);
    const sizeLimited = new RecordStore({ records: 100, bytes: 5_000 }, undefined);
    await sizeLimited.add([
      record(0),
      record(1, { value: 'x'.repeat(4_900) }),
      record(2, { value: 'x'.repeat(9_000) }),
    ]);
    assert.deepEqual(offsetsOf(sizeLimited.list.all), [2]);
    assert.equal(sizeLimited.list.evictedBySize, true);
    assert.equal(sizeLimited.isFull, true);
  });

  it('admits arriving records regardless of timestamp and marks them as new', async () => {
    let now = 1_000_000;
    const store = new RecordStore({ records: 3, bytes: 1_000_000 }, undefined, byTime, () => now);
    await store.add(
      [2, 1, 0].map((offset) => record(offset)),
      false,
    );
    const late = record(3, { timestamp: 5 });
    await store.add([late]);
    assert.deepEqual(offsetsOf(store.list.all), [3, 1, 2]);
    assert.deepEqual(
      store.list.all.map((item) => store.isNew(item)),
      [true, false, false],
    );
    now += 60_000;
    await store.add([record(4), record(5)]);
    assert.deepEqual(offsetsOf(store.list.all), [3, 4, 5]);
    assert.equal(store.isNew(late), false);
  });

  it('evicts pre-existing records by age, whatever their read order', async () => {
    const store = new RecordStore({ records: 4, bytes: 1_000_000 }, undefined);
    const late = record(9, { timestamp: 5 });
    await store.add([record(0, { partition: 1 }), record(8), late], false);
    await store.add([record(6), record(7)], false);
    assert.deepEqual(offsetsOf(store.list.all), [9, 6, 7, 8]);
  });

  it('sorts existing and arriving records by offset on request', async () => {
    const store = new RecordStore(largeLimits, (item) => item.offset !== 2);
    const times = [5, 9, 1, 7];
    await store.add(times.map((timestamp, offset) => record(offset, { timestamp })));
    assert.deepEqual(offsetsOf(store.list.shown), [0, 3, 1]);
    store.list.sort(byOffset);
    await store.add([record(4, { timestamp: 2 })]);
    assert.deepEqual(offsetsOf(store.list.shown), [0, 1, 3, 4]);
    assert.equal(store.list.indexOf(store.list.shown[0] as StoredRecord), 3);
  });

  it('returns a window of rows, newest first', () => {
    const list = new RecordList();
    const all = [0, 1, 2, 3, 4].map((offset) => record(offset));
    list.add(all, all);
    assert.deepEqual(offsetsOf(list.rows(0, 2)), [4, 3]);
    assert.deepEqual(offsetsOf(list.rows(3, 10)), [1, 0]);
    assert.deepEqual(list.rows(5, 10), []);
  });

  it('buffers and counts new records while paused, and adds them on resume', async () => {
    const store = new RecordStore(largeLimits, (item) => item.offset % 2 === 0);
    await store.add([0, 1, 2].map((offset) => record(offset)));
    store.pause();
    await store.add([3, 4, 5, 6].map((offset) => record(offset)));
    assert.deepEqual(offsetsOf(store.list.shown), [0, 2]);
    assert.deepEqual([store.newer, store.read], [2, 7]);
    store.resume();
    assert.deepEqual(offsetsOf(store.list.shown), [0, 2, 4, 6]);
    assert.deepEqual(offsetsOf(store.list.all), [0, 1, 2, 3, 4, 5, 6]);
    assert.equal(store.newer, 0);
  });

  it('refilters listed and buffered records, and applies only the last filter', async () => {
    const store = new RecordStore(largeLimits, undefined);
    await store.add([0, 1, 2, 3].map((offset) => record(offset)));
    store.pause();
    await store.add([4, 5].map((offset) => record(offset)));
    const results = await Promise.all([
      store.refilter((item) => item.offset === 3),
      store.refilter((item) => item.offset % 2 === 1),
    ]);
    assert.deepEqual(results, [false, true]);
    assert.deepEqual(offsetsOf(store.list.shown), [1, 3]);
    assert.equal(store.newer, 1);
    store.resume();
    assert.deepEqual(offsetsOf(store.list.shown), [1, 3, 5]);
    await store.add([record(6), record(7)]);
    assert.deepEqual(offsetsOf(store.list.shown), [1, 3, 5, 7]);
  });

  it('applies a new filter to records that arrive during refiltering', async () => {
    const store = new RecordStore(largeLimits, undefined);
    await store.add([0, 1].map((offset) => record(offset)));
    const filtering = store.refilter((item) => item.offset > 0);
    const adding = store.add([record(2), record(3)]);
    store.pause();
    store.resume();
    await Promise.all([filtering, adding]);
    assert.deepEqual(offsetsOf(store.list.shown), [1, 2, 3]);
  });
});
