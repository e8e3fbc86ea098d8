/** Tests when a cluster is full, and that it then deletes only what the topics' own configs allow. */
// @slow

import assert from 'node:assert/strict';
import { describeFullCluster } from '../../../../../src/base/kafka/limitStatus.ts';
import { deleteRecordsApi } from '../../../../../src/formats/protocol/messages/deleteRecords.ts';
import { createBatch, TestCluster } from '../testCluster.ts';
import { clusterKinds, LimitedCluster, mebibyte, valueBytes } from './limitedCluster.ts';

const gibibyte = 1024 * mebibyte;

for (const kind of clusterKinds)
  describe(`the limit of a cluster: ${kind}`, () => {
    function fill(): LimitedCluster {
      const cluster = new LimitedCluster(kind);
      cluster.create('notes');
      cluster.create('load');
      assert.equal(cluster.write('notes', 0.2), undefined);
      assert.equal(cluster.write('load', 3.5), undefined);
      assert.notEqual(cluster.write('load', 0.6), undefined);
      return cluster;
    }

    it('rejects writes to every topic, names the largest one, and deletes nothing', () => {
      const cluster = fill();
      const reason = cluster.write('notes', 0.1);
      const limit = {
        'without files': 'memory limit is 4',
        overflowing: 'disk limit is 2',
        stored: 'disk limit is 4',
      }[kind];
      assert.match(
        reason ?? '',
        new RegExp(`${limit}.* The largest topic is load\\. Run "eddy topic purge"`),
      );
      assert.equal(reason?.endsWith('A restart deletes all messages.'), kind !== 'stored');
      assert.equal(reason, describeFullCluster(cluster.usage.full ?? assert.fail(), undefined));
      cluster.test.advance(5_000);
      cluster.assertComplete('notes');
      cluster.assertComplete('load');
    });

    it('accepts the writes of coordinators', () => {
      const { test } = fill();
      assert.equal(test.replica(1, 'notes').append(createBatch(['a'], test.now), 'coordinator').error, 0);
    });

    const remedies: Record<string, (cluster: LimitedCluster) => void> = {
      'the deletion of a topic': (cluster) => cluster.delete('load'),
      'the deletion of records': ({ test }) => {
        const topics = [{ name: 'load', partitions: [{ partitionIndex: 0, offset: 15 }] }];
        test.request(1, deleteRecordsApi, { topics, timeoutMs: 1_000 });
      },
      'a lower retention.bytes': (cluster) => cluster.configure('load', 'retention.bytes', String(mebibyte)),
      'a reset': ({ test }) => test.cluster.resetMessages(),
    };
    for (const [name, apply] of Object.entries(remedies))
      for (const hasStoppedBroker of [false, true])
        it(`accepts the next write after ${name}${hasStoppedBroker ? ', while a broker is down' : ''}`, () => {
          const cluster = fill();
          if (hasStoppedBroker) cluster.test.cluster.killNode(3);
          cluster.test.advance(hasStoppedBroker ? 3_000 : 0);
          assert.notEqual(cluster.write('notes', 0.1), undefined);
          apply(cluster);
          assert.equal(cluster.write('notes', 0.5), undefined);
          assert.equal(cluster.usage.full, undefined);
        });

    it('reports the end of the rejections without a write, when retention.ms has passed', () => {
      const cluster = fill();
      cluster.configure('load', 'retention.ms', '2000');
      assert.notEqual(cluster.usage.full, undefined);
      cluster.test.advance(3_000);
      assert.equal(cluster.usage.full, undefined);
    });

    for (const [partitionCount, retentionBytes] of [
      [1, mebibyte],
      [3, 300_000],
      [12, 50_000],
      [2, 0],
    ] as const)
      it(`runs a load test without end: ${partitionCount} partitions with retention.bytes=${retentionBytes}`, () => {
        const cluster = new LimitedCluster(kind);
        cluster.create('notes');
        cluster.write('notes', 0.2);
        // Only the limit closes segments of this size.
        const configs = { 'retention.bytes': String(retentionBytes), 'segment.bytes': String(gibibyte) };
        cluster.create('load', configs, partitionCount);
        for (let round = 0; round < 40; round++) {
          assert.equal(cluster.write('load', 0.5, { partitionCount, sizeBytes: 20_000 }), undefined);
          cluster.test.advance(100);
          const { sizeBytes } = cluster.log('load');
          assert.ok(sizeBytes * partitionCount < 7 * mebibyte, `a partition has ${sizeBytes} bytes`);
        }
        assert.ok(cluster.log('load').sizeBytes >= retentionBytes);
        cluster.assertComplete('notes');
      });

    it('rejects a topic whose retention.bytes exceeds the limit', () => {
      const cluster = new LimitedCluster(kind);
      cluster.create('load', { 'retention.bytes': String(5 * mebibyte) });
      assert.doesNotMatch(cluster.write('load', 4.5) ?? assert.fail(), /retention\.bytes/);
      cluster.assertComplete('load');
    });

    it('rejects a topic at its retention.bytes if too few replicas are in sync for retention', () => {
      const cluster = new LimitedCluster(kind);
      cluster.create('load', { 'retention.bytes': String(mebibyte), 'min.insync.replicas': '3' });
      const { test } = cluster;
      test.cluster.killNode(3);
      test.advance(3_000);
      const records = createBatch(['x'.repeat(valueBytes)], test.now);
      const leader = test.replica(1, 'load');
      for (let count = 0; count < 80; count++) leader.append(records, 'client');
      assert.ok(leader.log.sizeBytes < 5 * mebibyte, `the log has ${leader.log.sizeBytes} bytes`);
    });

    it('compacts a burst of updates before it would reject one', () => {
      const cluster = new LimitedCluster(kind);
      cluster.create('table', { 'cleanup.policy': 'compact' });
      assert.equal(cluster.write('table', 20, { keyCount: 5 }), undefined);
      assert.ok(cluster.log('table').sizeBytes < 4 * mebibyte + 2 * valueBytes);
    });

    it('names the stopped brokers if the largest topic is offline', () => {
      const cluster = new LimitedCluster(kind);
      cluster.test.createTopic('offline', [[3]]);
      const records = createBatch(['x'.repeat(900_000)], cluster.test.now);
      for (let count = 0; count < 4; count++) cluster.test.replica(3, 'offline').append(records, 'client');
      cluster.create('load');
      cluster.test.cluster.killNode(3);
      cluster.test.advance(3_000);
      assert.match(
        cluster.write('load', 2) ?? '',
        /The largest topic is offline\. Start the stopped brokers\./,
      );
    });
  });

describe('a full cluster with many logs', () => {
  it('spends at most a tenth of its time on the search for room', () => {
    const visitMs = 50;
    let busyMs = 0;
    const readFreeBytes = (): undefined => {
      busyMs += visitMs;
    };
    const limits = { memoryLimitBytes: 0, disk: { limitBytes: 0, readFreeBytes } };
    const test = TestCluster.started({ limits, processingClockMs: () => busyMs });
    test.advance(1_000);
    assert.notEqual(test.cluster.limit.usage.full, undefined);
    busyMs = 0;
    test.advance(10_000);
    assert.ok(busyMs > 0 && busyMs <= 1_000 + visitMs, `the search took ${busyMs} ms`);
  });
});

describe('the free space of a cluster', () => {
  function start(freeBytes: number): LimitedCluster {
    const cluster = new LimitedCluster('stored', 1024 * gibibyte);
    cluster.disk.freeBytes = freeBytes;
    cluster.create('load');
    cluster.test.advance(1_000);
    return cluster;
  }

  it('lets a small cluster work on an almost full disk, until its files exceed the free space', () => {
    const cluster = start(6 * mebibyte);
    assert.equal(cluster.usage.lowFreeBytes, 6 * mebibyte);
    assert.equal(cluster.write('load', 1.8), undefined);
    assert.match(cluster.write('load', 0.4) ?? '', /The disk is almost full\..* Or free disk space\.$/);
    cluster.assertComplete('load');
    cluster.disk.freeBytes = 8 * mebibyte;
    cluster.test.advance(100);
    assert.equal(cluster.write('load', 0.1), undefined);
  });

  for (const limitBytes of [4 * mebibyte, gibibyte])
    it(`stops a topic at its retention.bytes while the space is low, with a limit of ${limitBytes}`, () => {
      const cluster = new LimitedCluster('stored', limitBytes);
      cluster.create('load', { 'retention.bytes': String(mebibyte) });
      cluster.create('notes');
      assert.equal(cluster.write('load', 1.5), undefined);
      cluster.write('notes', 4);
      assert.equal(cluster.write('load', 0.1), undefined);
      cluster.disk.freeBytes = mebibyte;
      cluster.test.advance(1_000);
      assert.match(cluster.write('load', 0.1) ?? '', /The disk is almost full\./);
    });

  it('reserves the space that a stopped broker needs to catch up', () => {
    const cluster = start(8 * gibibyte);
    cluster.test.cluster.killNode(3);
    cluster.test.advance(3_000);
    assert.equal(cluster.write('load', 3), undefined);
    cluster.disk.freeBytes = cluster.log('load').fileBytes * 3;
    cluster.test.advance(1_000);
    assert.deepEqual(cluster.usage.full?.cause, { type: 'freeSpace' });
    assert.equal(cluster.usage.lowFreeBytes, cluster.disk.freeBytes);
  });

  it('reports the room above 2 GiB, divided among the replicas', () => {
    const cluster = start(8 * gibibyte);
    assert.equal(cluster.usage.lowFreeBytes, undefined);
    assert.equal(cluster.test.cluster.limit.getRoomBytes(), 2 * gibibyte);
  });

  it('reports the room until the files are as large as the free space', () => {
    assert.equal(start(6 * mebibyte).test.cluster.limit.getRoomBytes(), mebibyte);
  });
});
