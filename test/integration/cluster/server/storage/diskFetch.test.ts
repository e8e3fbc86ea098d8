/** Tests the size of Fetch responses from a cluster on disk. */
import assert from 'node:assert/strict';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { zeroUuid } from '../../../../../src/formats/protocol/bytes.ts';
import { fetchApi } from '../../../../../src/formats/protocol/messages/fetch.ts';
import { NumberedTopic } from '../../../../bench/numberedTopic.ts';
import { requestOnce } from '../../../../bench/rawConnection.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';

const mebibyte = 1024 * 1024;
const maxBytes = 50 * mebibyte;
const partitionIndexes = [0, 1, 2, 3];

describe('a Fetch response from a cluster on disk', () => {
  let server: KafkaServer;
  afterEach(() => server.close());
  const directory = temporaryDirectory();

  it('has about 4 MiB for all partitions, unless minBytes requires more', async () => {
    server = await startCluster(
      {
        ports: [0],
        autoCreateTopics: false,
        fastRejoin: true,
        defaultPartitions: 1,
        defaultReplicationFactor: 1,
        memoryLimitMebibytes: 64,
        topics: [],
        storage: { directory: directory(), flush: 'os' },
      },
      { onFailure: (error) => assert.ifError(error), log: () => {}, memoryChanged: () => {} },
    );
    const address = `127.0.0.1:${server.nodes[0]?.port}`;
    const topic = await NumberedTopic.create(address, partitionIndexes.length);
    await topic.fillTo(7 * mebibyte);

    assert.equal(Math.round(await fetchMebibytes(address, topic.name, 1)), 4);
    assert.ok((await fetchMebibytes(address, topic.name, 6 * mebibyte)) >= 6);
  });
});

async function fetchMebibytes(address: string, topic: string, minBytes: number): Promise<number> {
  const partitions = partitionIndexes.map((partition) => ({
    partition,
    fetchOffset: 0,
    partitionMaxBytes: maxBytes,
  }));
  const topics = [{ topic, topicId: zeroUuid, partitions }];
  const request = { maxWaitMs: 500, minBytes, maxBytes, topics, forgottenTopicsData: [] };
  const results = (await requestOnce(address, fetchApi, 12, request))?.responses[0]?.partitions ?? [];
  return results.reduce((sum, { records }) => sum + (records?.length ?? 0), 0) / mebibyte;
}
