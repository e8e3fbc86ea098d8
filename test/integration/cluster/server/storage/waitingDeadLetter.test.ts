/**
 * Opens a cluster that was killed while a dead letter was waiting, because the only broker of its topic was
 * down. The share group had accepted the first message of `jobs`, rejected the second and released the third.
 */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../../../../src/formats/protocol/bytes.ts';
import { metadataApi } from '../../../../../src/formats/protocol/messages/metadata.ts';
import { shareFetchApi } from '../../../../../src/formats/protocol/messages/shareFetch.ts';
import { requestOnce } from '../../../../bench/rawConnection.ts';
import { unpack } from '../../../../storedData/packed.ts';
import { until } from '../../../../storedData/rawClient.ts';
import { type StoredCluster, startStoredCluster } from '../../../../storedData/startStoredCluster.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';

describe('the stored share state of format 2', () => {
  let cluster: StoredCluster;
  // Hooks run in this order, so the cluster stops before its directory is removed.
  afterEach(() => cluster.close());
  const directory = temporaryDirectory();

  it('delivers only the released message again, and writes the waiting dead letter', async () => {
    unpack('format-2-0.18.0-waiting-dead-letter', directory());
    cluster = await startStoredCluster(directory());
    assert.deepEqual(await cluster.wire.read('dlq.jobs'), []);

    assert.deepEqual(await until('a delivery', acquireJobs), [
      { firstOffset: 2, lastOffset: 2, deliveryCount: 2 },
    ]);
    const deadLetters = await until('a dead letter', async () => {
      const values = await cluster.wire.read('dlq.jobs');
      return values.length > 0 ? values : undefined;
    });
    assert.deepEqual(deadLetters, ['0:rejected']);
  });

  /** The first broker has the only replica of the topic. */
  async function acquireJobs() {
    const leader = `127.0.0.1:${cluster.port}`;
    const metadata = await requestOnce(leader, metadataApi, 12, {
      topics: [{ name: 'jobs', topicId: zeroUuid }],
    });
    const partitions = [{ partitionIndex: 0, acknowledgementBatches: [] }];
    const response = await requestOnce(leader, shareFetchApi, 1, {
      groupId: 'workers',
      memberId: 'AAAAAAAAAAAAAAAAAAAAAg',
      shareSessionEpoch: 0,
      topics: [{ topicId: metadata?.topics[0]?.topicId ?? zeroUuid, partitions }],
      maxWaitMs: 1_000,
      minBytes: 1,
      maxRecords: 10,
      batchSize: 10,
      forgottenTopicsData: [],
    });
    const acquired = response?.responses[0]?.partitions[0]?.acquiredRecords;
    return acquired?.length ? acquired : undefined;
  }
});
