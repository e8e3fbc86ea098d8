/** Tests the directory names in DescribeLogDirs. The conformance tests cover sizes and versions. */
import assert from 'node:assert/strict';
import { Disk } from '../../../../../src/cluster/broker/disk.ts';
import { StorageQueue } from '../../../../../src/cluster/broker/storage/storageQueue.ts';
import { describeLogDirsApi } from '../../../../../src/formats/protocol/messages/describeLogDirs.ts';
import { TestCluster } from '../testCluster.ts';

function getLogDirs(test: TestCluster, node: number): readonly string[] {
  return test.request(node, describeLogDirsApi, { topics: null }).results.map(({ logDir }) => logDir);
}

describe('DescribeLogDirs', () => {
  it('returns the real path for a persistent broker', () => {
    const queue = new StorageQueue();
    const voters = [1, 2, 3];
    const openDisk = (nodeId: number): Disk =>
      new Disk({
        files: { path: `/data/node-${nodeId}`, storage: queue.forDirectory(`node-${nodeId}`), voters },
      });
    const test = TestCluster.started({ openDisk });
    assert.deepEqual(getLogDirs(test, 2), ['/data/node-2']);
  });

  it('returns a distinct path for each in-memory broker', () => {
    const test = TestCluster.started();
    assert.deepEqual(getLogDirs(test, 1), ['/memory/broker-1']);
    assert.deepEqual(getLogDirs(test, 3), ['/memory/broker-3']);
  });
});
