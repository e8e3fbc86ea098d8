/** Tests the export of a running cluster, and the check of its metadata before a restore. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { cleanShutdownName } from '../../../../../src/cluster/broker/storage/nodeFiles.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { streamSnapshot, writeSnapshot } from '../../../../../src/cluster/server/storage/snapshotFile.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';

const nodeIds = [1, 2, 3];

describe('the export of a cluster', () => {
  const directory = temporaryDirectory();
  let server: KafkaServer;

  beforeEach(async () => {
    const brokers = { ports: [0, 0, 0], autoCreateTopics: true, defaultPartitions: 1, topics: [] };
    const options = { ...brokers, defaultReplicationFactor: 3, memoryLimitMebibytes: 256 };
    server = await startCluster(options, {
      onFailure: assert.ifError,
      log: () => {},
      memoryChanged: () => {},
    });
  });

  afterEach(() => server.close());

  it('exports running brokers as cleanly stopped', () => {
    const markers = [...server.exportData().values()].map((disk) => disk.smallFiles.has(cleanShutdownName));
    assert.deepEqual(markers, [true, true, true]);
  });

  it('copies nothing from a snapshot with unusable metadata', async () => {
    const path = join(directory(), 'snapshot');
    const firstDisk = server.exportData().get(1) ?? assert.fail('no broker');
    writeSnapshot(path, new Map(nodeIds.map((nodeId) => [nodeId, firstDisk])));
    await assert.rejects(
      streamSnapshot(path, { nodeIds, limitBytes: 2 ** 30, log: () => {} }, () => assert.fail('copied')),
      /the cluster is unchanged.*belongs to broker 1/,
    );
  });
});
