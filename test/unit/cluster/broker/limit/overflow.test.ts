/** Tests the files of a temporary cluster that exceeds its memory limit. */
import assert from 'node:assert/strict';
import { FileSegment } from '../../../../../src/cluster/broker/log/fileSegment.ts';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { Segment } from '../../../../../src/cluster/broker/log/segment.ts';
import { createBatch } from '../testCluster.ts';
import { LimitedCluster, mebibyte, valueBytes } from './limitedCluster.ts';

const memoryLimitBytes = 2 * mebibyte;

function start(): LimitedCluster {
  const cluster = new LimitedCluster('overflowing', 2 * memoryLimitBytes, 100 * mebibyte);
  cluster.create('load');
  return cluster;
}

function describeSegments({ segments }: Log): readonly string[] {
  return segments.map(
    (segment) => `${segment instanceof FileSegment ? 'file' : 'memory'} ${segment.baseOffset}`,
  );
}

describe('the overflow of a temporary cluster', () => {
  it('uses no file below the memory limit, and counts replicas once', () => {
    const cluster = start();
    assert.equal(cluster.write('load', 1.8), undefined);
    assert.equal(cluster.files.operationCount, 0);
    assert.equal(cluster.usage.diskBytes, undefined);
    assert.ok(cluster.usage.heldBytes < memoryLimitBytes);
  });

  for (const sizeBytes of [20_000, valueBytes])
    it(`keeps five times the limit, with the same segments on all replicas: values of ${sizeBytes} bytes`, () => {
      const cluster = start();
      assert.equal(cluster.write('load', 10, { sizeBytes }), undefined);
      cluster.assertComplete('load');
      assert.ok(cluster.files.readCount > 0);
      const segments = describeSegments(cluster.log('load'));
      assert.match(segments.join(), /^(memory \d+,)+(file \d+,?)+$/);
      for (const nodeId of [2, 3]) assert.deepEqual(describeSegments(cluster.log('load', nodeId)), segments);
      cluster.test.advance(1_000);
      const { heldBytes, overflow, diskBytes } = cluster.usage;
      assert.ok(heldBytes < memoryLimitBytes * 1.2, `${heldBytes} bytes are in memory`);
      assert.equal(overflow?.heldBytes, cluster.log('load').fileBytes);
      assert.equal(diskBytes, 3 * overflow.heldBytes);
    });

  it('lets a restarted broker catch up from the memory and the files of the leader', () => {
    const cluster = start();
    cluster.test.cluster.killNode(3);
    cluster.test.advance(3_000);
    assert.equal(cluster.write('load', 10), undefined);
    cluster.test.cluster.startNode(3);
    cluster.test.advance(2_000);
    assert.ok(cluster.log('load', 3).fileBytes < 3 * mebibyte, 'it waits for its files');
    cluster.test.until('broker 3 has caught up', () => {
      cluster.files.writePending();
      return cluster.log('load', 3).logEndOffset === cluster.log('load').logEndOffset;
    });
    cluster.assertComplete('load');
    assert.ok(cluster.usage.heldBytes < memoryLimitBytes * 1.2);
  });

  it('does not copy the files of the leader into memory while no file can be written', () => {
    const cluster = start();
    cluster.test.cluster.killNode(3);
    cluster.test.advance(3_000);
    assert.equal(cluster.write('load', 10), undefined);
    cluster.files.writeFailure = { type: 'freeSpace' };
    cluster.test.cluster.startNode(3);
    cluster.test.advance(3_000);
    assert.ok(cluster.usage.heldBytes < memoryLimitBytes * 1.2, `${cluster.usage.heldBytes} bytes are held`);
    // The replicas in sync still follow the writes of coordinators.
    const leader = cluster.test.replica(1, 'load');
    leader.append(createBatch(['a'], cluster.test.now), 'coordinator');
    cluster.test.advance(200);
    assert.equal(cluster.log('load', 2).logEndOffset, leader.log.logEndOffset);
    cluster.files.writeFailure = undefined;
    cluster.test.until('broker 3 has caught up', () => {
      cluster.files.writePending();
      return cluster.log('load', 3).logEndOffset === leader.log.logEndOffset;
    });
  });

  it('removes the files of a deleted topic, and uses the memory again', () => {
    const cluster = start();
    cluster.write('load', 5);
    cluster.delete('load');
    cluster.create('next');
    assert.equal(cluster.write('next', 1), undefined);
    assert.equal(cluster.files.fileCount, 0);
    cluster.test.advance(1_000);
    assert.equal(cluster.usage.overflow, undefined);
  });

  it('removes the files at a reset', () => {
    const cluster = start();
    cluster.write('load', 5);
    cluster.test.cluster.resetMessages();
    assert.equal(cluster.write('load', 1), undefined);
    assert.equal(cluster.files.fileCount, 0);
  });

  it('does not split the segments in files when some memory is released', () => {
    const cluster = start();
    cluster.create('old');
    cluster.write('old', 2.1);
    cluster.write('load', 0.2);
    cluster.delete('old');
    cluster.write('load', 0.2);
    assert.deepEqual(describeSegments(cluster.log('load')), ['file 0']);
  });

  it('appends to a file again after a truncation into its memory', () => {
    const cluster = start();
    cluster.write('load', 5);
    const follower = cluster.test.replica(3, 'load');
    const fileOffset = follower.log.segments.at(-2)?.baseOffset ?? 0;
    for (const offset of [fileOffset + 2, 3]) {
      follower.truncateTo(offset);
      cluster.test.cluster.killNode(3);
      cluster.test.cluster.startNode(3);
      cluster.test.until('broker 3 has caught up', () => {
        cluster.files.writePending();
        return follower.log.logEndOffset === cluster.log('load').logEndOffset;
      });
      cluster.assertComplete('load');
    }
  });

  it('compacts segments where they are', () => {
    const cluster = start();
    cluster.create('table', { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0' });
    cluster.write('table', 6, { keyCount: 55 });
    const log = cluster.log('table');
    const memoryBytes = log.sizeBytes - log.fileBytes;
    cluster.test.advance(20_000);
    assert.ok(log.firstDirtyOffset > 0);
    assert.ok(log.sizeBytes - log.fileBytes <= memoryBytes && log.sizeBytes > log.fileBytes);
  });

  it('keeps the offsets of a segment that moves into a file, and releases its memory', () => {
    const { overflow, host } = start().log('load');
    assert.ok(overflow);
    const { heldBytes } = host.memory;
    const segment = new Segment(0, 0, host.memory);
    segment.append(Buffer.from(createBatch(['a'], 0)), 0);
    // Compaction has removed the last records.
    segment.nextOffset = 5;
    assert.equal(overflow.store(segment).nextOffset, 5);
    assert.equal(host.memory.heldBytes, heldBytes);
  });

  it('keeps unwritten batches, and is full until the files can be written', () => {
    const cluster = start();
    cluster.write('load', 3);
    cluster.files.writeFailure = { type: 'writeError', code: 'EACCES', folder: '/cache' };
    assert.match(cluster.write('load', 1) ?? '', /cannot write to \/cache \(EACCES\)\. .* load\./);
    cluster.assertComplete('load');
    cluster.files.writeFailure = undefined;
    assert.equal(cluster.write('load', 3), undefined);
    cluster.assertComplete('load');
  });
});
