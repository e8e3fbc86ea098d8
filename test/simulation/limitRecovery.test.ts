/** Tests that no rejection is permanent. Compaction makes room, and each remedy in an error message works. */
// @slow

import assert from 'node:assert/strict';
import { encodeEndTransactionMarker } from '../../src/formats/protocol/controlRecords.ts';
import { deleteRecordsApi } from '../../src/formats/protocol/messages/deleteRecords.ts';
import { deleteTopicsApi } from '../../src/formats/protocol/messages/deleteTopics.ts';
import { encodeBatch } from '../../src/formats/protocol/records.ts';
import { CompactedTable, limitKinds, valueCapacity } from './compactedTable.ts';

const keyCount = 200;
const keyExponents = { even: 1, skewed: 6 };
/** Includes the pause after a round that freed nothing. */
const recoveryMs = 15_000;

function assertRecovers(table: CompactedTable, waitMs = recoveryMs): void {
  table.test.advance(waitMs);
  assert.equal(table.test.cluster.limit.usage.full, undefined);
  assert.equal(table.put(0), undefined);
}

/** Fills the cluster with values that compaction cannot remove, and returns the reason of the rejection. */
function fillWithDistinctKeys(table: CompactedTable): string {
  table.fill();
  table.test.advance(3_000);
  return table.fill((step) => 2 * valueCapacity + step);
}

for (const kind of limitKinds) {
  describe(`a compacted topic at ${kind}`, () => {
    for (const partitionCount of [1, 24, 200]) {
      for (const [distribution, exponent] of Object.entries(keyExponents)) {
        it(`accepts a burst, and steady updates: ${partitionCount} partitions, ${distribution} keys`, () => {
          const table = new CompactedTable(kind, partitionCount);
          const pickKey = (): number => Math.floor(keyCount * table.random() ** exponent);
          // The current values need less than half of the room.
          const update = (): string | undefined => table.put(pickKey(), table.valueBytes / 2);
          for (let key = 0; key < keyCount; key++) table.put(key, table.valueBytes / 2);
          const rejections = Array.from({ length: 3 * valueCapacity }, update).filter(Boolean);
          // In memory, the copies of replicas that have compacted different ranges can fill the cluster.
          if (kind !== 'the memory limit') assert.deepEqual(rejections, []);
          assertRecovers(table, 5_000);
          for (let step = 0; step < 1.5 * valueCapacity; step++) {
            assert.equal(update(), undefined, `update ${step}`);
            table.test.advance(50);
          }
          table.checkValues();
        });
      }

      it(`recovers after tombstones for a third of the keys: ${partitionCount} partitions`, () => {
        const table = new CompactedTable(kind, partitionCount);
        assert.match(fillWithDistinctKeys(table), /publish tombstones/);
        for (const key of table.keys.filter(() => table.random() < 1 / 3))
          assert.equal(table.remove(key), undefined);
        assertRecovers(table);
        table.restart();
        table.checkValues();
      });
    }

    it('respects min.compaction.lag.ms, and recovers when it is lowered, also after a restart', () => {
      const table = new CompactedTable(kind, 24, { 'min.compaction.lag.ms': '3600000' });
      assert.match(
        table.fill((step) => step % 24),
        /Lower its min\.compaction\.lag\.ms/,
      );
      const listSizes = (): number[] => table.listLogs().map(({ sizeBytes }) => sizeBytes);
      const sizes = listSizes();
      table.test.advance(3_000);
      table.restart();
      assert.deepEqual(listSizes(), sizes);
      table.configure('min.compaction.lag.ms', '1000');
      assertRecovers(table, 5_000);
    });

    it('does not compact early while most of the room is left', () => {
      const table = new CompactedTable(kind, 1);
      for (let step = 0; step < valueCapacity / 3; step++) table.put(0);
      table.test.advance(3_000);
      const { log } = table.test.replica(1, 'table');
      assert.equal(log.firstDirtyOffset, 0);
      assert.ok(log.activeSegment);
    });

    it('does not compact a large table again for one update', () => {
      const table = new CompactedTable(kind, 1);
      for (let key = 0; key < 0.6 * valueCapacity; key++) table.put(key);
      table.test.advance(3_000);
      assert.equal(table.put(0), undefined);
      table.test.advance(recoveryMs);
      const { log } = table.test.replica(1, 'table');
      assert.equal(log.firstDirtyOffset, log.logEndOffset - 1);
    });

    it('recovers when the topic is deleted', () => {
      const table = new CompactedTable(kind, 1);
      assert.match(table.fill(), /Or run "eddy topic delete"/);
      table.test.request(1, deleteTopicsApi, { topicNames: ['table'], topics: [], timeoutMs: 5_000 }, 5);
      table.test.advance(1_000);
      table.test.createTopic('table', [[1]]);
      assertRecovers(table, 1_000);
    });
  });
}

describe('a cluster that rejects writes', () => {
  it('recovers after a restart with a higher limit', () => {
    const table = new CompactedTable('the disk limit', 24);
    assert.match(fillWithDistinctKeys(table), /restart with a higher limit/);
    table.disk.limitBytes *= 2;
    table.restart();
    assertRecovers(table, 0);
    table.checkValues();
  });

  it('recovers when disk space is freed', () => {
    const table = new CompactedTable('low free space', 1);
    assert.match(table.fill(), /free disk space/);
    table.disk.freeBytes = 2 ** 32;
    assertRecovers(table, 1_000);
  });

  it('recovers when the records of a topic without compaction are deleted', () => {
    const table = new CompactedTable('low free space', 1, {
      'cleanup.policy': 'delete',
      'retention.ms': '-1',
    });
    const reason = table.fill();
    assert.match(reason, /Run "eddy topic purge"/);
    assert.equal(table.remove(0), reason);
    const topics = [{ name: 'table', partitions: [{ partitionIndex: 0, offset: valueCapacity / 2 }] }];
    table.test.request(1, deleteRecordsApi, { topics, timeoutMs: 1_000 });
    assertRecovers(table, 1_000);
  });

  it('does not copy the records that a stopped broker retains, and recovers when it starts', () => {
    const table = new CompactedTable('the memory limit', 1);
    const { cluster } = table.test;
    for (let step = 0; step < 0.9 * valueCapacity; step++) table.put(step % 4 === 0 ? 0 : step);
    cluster.killNode(3);
    table.test.advance(3_000);
    table.fill((step) => valueCapacity + step);
    const { heldBytes } = cluster.limit.usage;
    table.test.advance(recoveryMs);
    const growthBytes = cluster.limit.usage.heldBytes - heldBytes;
    assert.ok(growthBytes < table.disk.limitBytes / 8, `grew by ${growthBytes} bytes`);
    assert.match(table.put(0) ?? '', /Start the stopped brokers/);
    cluster.startNode(3);
    assertRecovers(table);
    table.checkValues();
  });

  it('recovers without a stopped broker that retains few records', () => {
    const table = new CompactedTable('the memory limit', 1);
    table.put(0);
    table.test.cluster.killNode(3);
    table.test.advance(recoveryMs);
    for (let step = 0; step < 2 * valueCapacity; step++) assert.equal(table.put(0), undefined);
  });

  for (const limit of ['low free space', 'the disk limit'] as const)
    it(`names an open transaction at ${limit}, and compacts only after it is aborted`, () => {
      const table = new CompactedTable(limit, 1);
      const leader = table.test.replica(1, 'table');
      table.put(1);
      const records = [{ key: Buffer.from('1'), value: null, timestamp: table.test.now }];
      const producer = { producerId: 7, producerEpoch: 0, baseSequence: 0, transactional: true };
      assert.equal(leader.append(encodeBatch({ records, ...producer }), 'client').error, 0);
      assert.match(
        table.fill(() => 0),
        /End its open transaction\./,
      );
      table.test.advance(recoveryMs);
      assert.equal(leader.log.firstDirtyOffset, 0);
      const marker = encodeEndTransactionMarker(
        { type: 'abort', coordinatorEpoch: 0 },
        { id: 7, epoch: 0 },
        table.test.now,
      );
      assert.equal(leader.append(marker, 'coordinator').error, 0);
      assertRecovers(table);
      table.checkValues();
    });

  it('does not close a segment for each small write while compaction has to wait', () => {
    const table = new CompactedTable('the disk limit', 1, { 'min.compaction.lag.ms': '3600000' });
    table.fill();
    table.test.advance(3_000);
    const { log } = table.test.replica(1, 'table');
    const segmentCount = log.segments.length;
    for (let key = 0; key < 10; key++) {
      assert.equal(table.remove(key), undefined);
      table.test.advance(1_000);
    }
    assert.equal(log.segments.length, segmentCount + 1);
  });

  it('does not repeat a round that freed nothing, and pauses before a round for a few new records', () => {
    const table = new CompactedTable('the disk limit', 1);
    fillWithDistinctKeys(table);
    const { cleaner } = table.test.replica(1, 'table').log;
    const assertNoRound = (durationMs: number): void => {
      const { lastRound } = cleaner;
      assert.equal(lastRound?.freedBytes, 0);
      table.test.advance(durationMs);
      assert.equal(cleaner.lastRound, lastRound);
    };
    table.disk.limitBytes = table.test.cluster.limit.usage.heldBytes + 1;
    assert.equal(table.send(10_000, [Buffer.alloc(4)]), undefined);
    assertNoRound(5_000);
    table.test.advance(recoveryMs);
    assertNoRound(60_000);
  });

  it('bounds the reserve for tombstones, and accepts more after they have expired', () => {
    const table = new CompactedTable('the disk limit', 1, { 'delete.retention.ms': '20000' });
    const reason = table.fill();
    assert.equal(table.send(0, [null, Buffer.alloc(table.valueBytes)]), reason);
    const removeUnknownKey = (step: number): string | undefined => table.send(10_000 + step, [null], 100_000);
    for (let step = 0; step < 5; step++) assert.equal(removeUnknownKey(step), undefined);
    table.test.advance(recoveryMs);
    assert.match(removeUnknownKey(5) ?? '', /reserve for tombstones\. Retry after compaction/);
    table.test.advance(recoveryMs);
    assert.equal(removeUnknownKey(5), undefined);
    table.checkValues();
  });

  it('keeps the older values of a tiny compacted topic', () => {
    const table = new CompactedTable('the disk limit', 1);
    for (let step = 0; step < 3; step++) table.put(0);
    table.disk.limitBytes = table.valueBytes;
    assert.match(table.put(0) ?? '', /disk limit/);
    table.test.advance(5_000);
    assert.equal(table.test.replica(1, 'table').log.firstDirtyOffset, 0);
  });
});
