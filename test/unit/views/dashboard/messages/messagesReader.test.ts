/** Tests reading messages when offsets have gaps and timestamps are out of order. */
import assert from 'node:assert/strict';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { localError } from '../../../../../src/client/errors.ts';
import type { StoredRecord } from '../../../../../src/formats/messages/message.ts';
import { MessagesReader } from '../../../../../src/views/dashboard/messages/messagesReader.ts';
import type { MessagesFrom } from '../../../../../src/views/dashboard/messages/messagesRequests.ts';
import { RecordStore } from '../../../../../src/views/dashboard/messages/recordStore.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { FakeCluster } from '../fakeCluster.ts';
import { offsetsOf, record } from './recordFixtures.ts';

const bounds = { records: 5_000, bytes: 64 * 1024 * 1024 };
const minute = 60_000;
const hour = 60 * minute;

describe('MessagesReader', () => {
  const clock = useFakeClock();
  let cluster: FakeCluster;
  let store: RecordStore;
  let reader: MessagesReader;

  beforeEach(() => {
    cluster = new FakeCluster();
  });

  afterEach(() => reader.cancel());

  async function read(from: MessagesFrom, records: readonly StoredRecord[], partitions = 1): Promise<void> {
    cluster.topics.set('orders', new Array<number>(partitions).fill(0));
    await cluster.add(records);
    store = new RecordStore(bounds, undefined);
    reader = new MessagesReader({
      service: cluster.connection.service,
      query: { topic: 'orders', from, partitions: null, uncommitted: false },
      partitions: Array.from({ length: partitions }, (_, partition) => ({ topic: 'orders', partition })),
      store,
      onChange: () => undefined,
    });
    await reader.run();
    await clock.advanceUntil(() => !['loading', 'searching'].includes(reader.phase));
  }

  it('reads the full tail when only one of fifty partitions has messages', async () => {
    const records = Array.from({ length: 1_000 }, (_, offset) => record(offset, { partition: 7 }));
    await read({ kind: 'tail' }, records, 50);
    assert.deepEqual([reader.phase, store.list.all.length], ['live', 1_000]);
  });

  it('reads the tail of a compacted topic with offset gaps', async () => {
    const offsets = [...Array.from({ length: 100 }, (_, offset) => offset), 19_998, 19_999];
    await read(
      { kind: 'tail' },
      offsets.map((offset) => record(offset)),
    );
    assert.deepEqual([reader.phase, store.list.all.length], ['live', 102]);
    assert.equal(store.read, 102);
  });

  it('retains a message with an old timestamp as long as other new messages', async () => {
    const records = Array.from({ length: 6_000 }, (_, offset) => record(offset));
    await read({ kind: 'tail' }, records);
    assert.deepEqual([store.list.all[0]?.offset, store.list.all.length], [1_000, 5_000]);
    await cluster.add([record(6_000, { timestamp: 1 }), record(6_001)]);
    assert.deepEqual(offsetsOf(store.list.all.slice(0, 2)), [6_000, 1_002]);
    assert.equal(store.isNew(store.list.all[0] as StoredRecord), true);
  });

  it('reads each message exactly once despite interruptions', async () => {
    const records = Array.from({ length: 6_000 }, (_, offset) => record(offset));
    await read({ kind: 'latest' }, records);
    await reader.cancel();
    const running = read({ kind: 'tail' }, []);
    for (let turn = 0; turn < 20; turn++) {
      await reader.interrupt();
      const rerun = reader.run();
      for (let wait = 0; wait < turn; wait++) await Promise.resolve();
      if (turn === 19) await rerun;
    }
    await running;
    await clock.advanceUntil(() => reader.phase === 'live');
    const offsets = offsetsOf(store.list.all);
    assert.deepEqual([reader.phase, offsets.length, new Set(offsets).size], ['live', 5_000, 5_000]);
  });

  it('clears earlier errors when it resumes after an interruption', async () => {
    await read({ kind: 'tail' }, [record(0)]);
    for (const item of cluster.readings) item.fail(localError('NETWORK', 'refused'));
    assert.equal(reader.problems.length, 1);
    await reader.interrupt();
    await reader.run();
    assert.deepEqual(reader.problems, []);
  });

  /** Returns records from two alternating producers, one of whose clocks is an hour ahead. */
  const interleavedRecords = (useLogAppendTime = false): readonly StoredRecord[] =>
    Array.from({ length: 600 }, (_, offset) => {
      const at = 100 * hour + Math.floor(offset / 2) * minute;
      const created = record(offset, { timestamp: useLogAppendTime || offset % 2 === 0 ? at : at + hour });
      return useLogAppendTime
        ? { ...created, batch: { ...created.batch, timestampType: 'LogAppendTime' } }
        : created;
    });

  it('finds every message in a time range although producer clocks differ', async () => {
    const from = 102 * hour;
    const range = { kind: 'time', at: from, until: from + 10 * minute } as const;
    await read(range, interleavedRecords());
    assert.deepEqual([reader.phase, reader.unsearched], ['ended', 0]);
    const expected = interleavedRecords().filter(
      ({ timestamp }) => timestamp >= from && timestamp < range.until,
    );
    assert.equal(expected.length, 20);
    assert.deepEqual(offsetsOf(store.list.all).toSorted(), offsetsOf(expected).toSorted());
  });

  describe('with a large amount of data after the time range', () => {
    const from = 101 * hour;
    const range = { kind: 'time', at: from, until: from + 10 * minute } as const;
    const large = (): readonly StoredRecord[] =>
      interleavedRecords().map((item) => ({ ...item, storedSize: 1024 * 1024 }));

    it('searches 128 MB and reports how many messages remain', async () => {
      cluster.batchSize = 8;
      await read(range, large());
      assert.deepEqual([reader.phase, store.list.all.length, reader.unsearched], ['ended', 20, 451]);
    });

    it('reports how many messages remain when it is cancelled', async () => {
      cluster.batchSize = 8;
      const reads = read(range, large());
      while (reader?.phase !== 'searching') await nextTurn();
      await reader.cancel();
      await reads;
      assert.equal(reader.phase, 'cancelled');
      assert.ok(reader.unsearched > 300, String(reader.unsearched));
    });
  });

  it('stops at the end of the time range with LogAppendTime', async () => {
    const from = 102 * hour;
    await read({ kind: 'time', at: from, until: from + 10 * minute }, interleavedRecords(true));
    assert.deepEqual([reader.phase, reader.unsearched, store.list.all.length], ['ended', 0, 20]);
    assert.deepEqual(cluster.ranges.at(-1), { topic: 'orders', partition: 0, offset: 240, until: 260 });
  });
});
