/** Tests the metadata cache on a cluster that is not Eddy, where single topics are refreshed. */
import assert from 'node:assert/strict';
import { awaitTopic } from '../../../src/client/consume/awaitTopic.ts';
import type { ClusterInfo } from '../../../src/client/model.ts';
import { OpenCluster } from '../../../src/client/openCluster.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { useFakeClock } from '../fakeClock.ts';
import { FakeBroker, handleApi } from './fakeBroker.ts';

function countPartitions({ topics }: ClusterInfo): Record<string, number> {
  return Object.fromEntries(topics.map(({ name, partitions }) => [name, partitions.length]));
}

describe('the metadata cache', () => {
  const clock = useFakeClock();
  let broker: FakeBroker;
  let open: OpenCluster;
  let clusterId: string;
  let partitionCounts: Record<string, number>;
  let listingCount: number;

  beforeEach(async () => {
    clusterId = 'first';
    partitionCounts = { deleted: 1, grown: 1, other: 1 };
    broker = await FakeBroker.start(
      handleApi(metadataApi, 7, (request) => {
        if (request.topics === null) listingCount += 1;
        const topics = Object.entries(partitionCounts)
          .filter(([name]) => request.topics?.some((topic) => topic.name === name) ?? true)
          .flatMap(([name, count]) => broker.metadata(name, count).topics ?? []);
        return { ...broker.metadata(''), clusterId, topics };
      }),
    );
    open = new OpenCluster({ id: 'x', name: 'x', bootstrapServers: [broker.address] }, 'x');
    await open.metadata();
    listingCount = 0;
    partitionCounts = { created: 1, grown: 2, other: 2 };
    await clock.advance(500);
  });

  afterEach(async () => {
    await open.close();
    broker.close();
  });

  it('refreshes only the named topics', async () => {
    const cluster = await open.cachedMetadata(['created', 'deleted', 'grown']);
    assert.deepEqual(countPartitions(cluster), { created: 1, grown: 2, other: 1 });
  });

  it('does not treat the other topics as current afterwards', async () => {
    await open.metadata(['grown']);
    assert.equal(countPartitions(await open.cachedMetadata(['other'])).other, 2);
    assert.deepEqual(countPartitions(await open.cachedMetadata()), partitionCounts);
  });

  it('is replaced when another cluster has the address', async () => {
    clusterId = 'second';
    assert.deepEqual(countPartitions(await open.cachedMetadata([])), partitionCounts);
  });

  it('lets a consumer wait for its topic without listing all topics', async () => {
    const topic = await awaitTopic(open, 'created', () => true);
    assert.deepEqual([topic?.name, listingCount], ['created', 0]);
  });
});
