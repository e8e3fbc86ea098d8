/** Tests fetch fairness when a response has room for only a few of the requested partitions. */
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { zeroUuid } from '../../../src/formats/protocol/bytes.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { encodeBatch } from '../../../src/formats/protocol/records.ts';
import { FakeBroker, handleApi } from './fakeBroker.ts';

const partitions = 40;
/** The number of partitions that fill a response. */
const partitionsPerResponse = 4;

function batch(baseOffset: number): Buffer {
  return encodeBatch({ baseOffset, records: [{ key: null, value: Buffer.from('v'), timestamp: 1 }] });
}

describe('reading many partitions', () => {
  let broker: FakeBroker;
  let client: ClusterClient;

  afterEach(async () => {
    await client.close();
    broker.close();
  });

  it('starts with a small fetch, and rotates the partitions so that all advance equally', async () => {
    const served: number[] = [];
    const sizes: number[] = [];
    broker = await FakeBroker.start(
      handleApi(metadataApi, 7, () => broker.metadata('t', partitions)),
      // As in Kafka (KIP-74), partitions are served in request order until the response is full.
      handleApi(fetchApi, 4, ({ topics, maxBytes }) => {
        sizes.push(maxBytes);
        const requested = topics.flatMap((topic) => topic.partitions);
        const responses = requested.map(({ partition, fetchOffset }, index) => {
          if (index < partitionsPerResponse) served.push(partition);
          return {
            partitionIndex: partition,
            errorCode: 0,
            highWatermark: 1_000_000,
            lastStableOffset: 1_000_000,
            abortedTransactions: null,
            records: index < partitionsPerResponse ? batch(fetchOffset) : Buffer.alloc(0),
          };
        });
        return { errorCode: 0, responses: [{ topic: 't', topicId: zeroUuid, partitions: responses }] };
      }),
    );
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
    const targetCount = 2 * partitions;
    await new Promise<void>((resolve, reject) => {
      const ranges = Array.from({ length: partitions }, (_, partition) => ({
        topic: 't',
        partition,
        offset: 0,
      }));
      const onRecords = (): void => {
        if (served.length >= targetCount) resolve();
      };
      client.read({ ranges }, { onRecords, onError: reject }).catch(reject);
    });
    assert.equal(sizes[0], 512 * 1024);
    const counts = new Map<number, number>();
    for (const partition of served.slice(0, targetCount)) {
      counts.set(partition, (counts.get(partition) ?? 0) + 1);
    }
    assert.deepEqual([counts.size, new Set(counts.values())], [partitions, new Set([2])]);
  });
});
