import assert from 'node:assert/strict';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { scanRanges } from '../../../../src/client/search/scanRanges.ts';
import { zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { fetchApi } from '../../../../src/formats/protocol/messages/fetch.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { encodeBatch } from '../../../../src/formats/protocol/records.ts';
import { eventually } from '../../../conformance/support.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

const notLeaderCode = 6;
const ranges = [0, 1].map((partition) => ({ topic: 't', partition, offset: 0, until: 2 }));

describe('a search during leader changes', () => {
  let brokers: FakeBroker[];
  let client: ClusterClient;
  /** The broker ID for each partition. */
  let leaders: number[];

  /** A fetch returns one record of partition 0. Partition 1 always fails. */
  function startBroker(): Promise<FakeBroker> {
    return FakeBroker.start(
      handleApi(metadataApi, 7, () => {
        const metadata = (brokers[0] as FakeBroker).metadata('t', 2);
        return {
          ...metadata,
          brokers: brokers.flatMap((broker, nodeId) =>
            broker.metadata('t', 2).brokers.map((node) => ({ ...node, nodeId })),
          ),
          topics: metadata.topics.map((topic) => ({
            ...topic,
            partitions: topic.partitions.map((item, index) => ({ ...item, leaderId: leaders[index] ?? -1 })),
          })),
        };
      }),
      handleApi(fetchApi, 4, ({ topics }) => {
        const partitions = (topics[0]?.partitions ?? []).map(({ partition, fetchOffset }) => ({
          partitionIndex: partition,
          errorCode: partition === 0 ? 0 : notLeaderCode,
          highWatermark: 2,
          lastStableOffset: 2,
          abortedTransactions: null,
          records: encodeBatch({ baseOffset: fetchOffset, records: [{ key: null, value: null }] }),
        }));
        return { errorCode: 0, responses: [{ topic: 't', topicId: zeroUuid, partitions }] };
      }),
    );
  }

  beforeEach(async () => {
    brokers = [await startBroker(), await startBroker()];
    const bootstrapServers = brokers.map(({ address }) => address);
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers } });
  });

  afterEach(async () => {
    await client.close();
    for (const broker of brokers) broker.close();
  });

  it('ends a partition only after the records from its new leader', async () => {
    // While partition 1 has no leader, the reader keeps requesting metadata.
    leaders = [0, -1];
    const events: (number | 'end')[] = [];
    const decodedOffsets: number[] = [];
    await client.read(
      { ranges, isPipelined: true, selectFilter: (_, batch) => void decodedOffsets.push(batch.baseOffset) },
      {
        onRecords: async (records) => {
          events.push(...records.map(({ offset }) => offset));
          leaders = [1, -1];
          await eventually('the batch from the new leader', async () => decodedOffsets[1]);
        },
        onEnd: () => events.push('end'),
        onError() {},
      },
    );
    await eventually('the last event', async () => events[2]);
    assert.deepEqual(events, [0, 1, 'end']);
  });

  for (const [name, leader] of [
    ['LEADER_NOT_AVAILABLE', -1],
    ['NOT_LEADER_OR_FOLLOWER', 1],
  ] as const) {
    it(`fails instead of waiting indefinitely: ${name}`, async () => {
      leaders = [0, leader];
      const scan = scanRanges(client, {
        ranges,
        order: 'oldestFirst',
        stallTimeoutMs: 0,
        select: (all) => all,
        onMatches() {},
      });
      await assert.rejects(scan, { name });
    });
  }
});
