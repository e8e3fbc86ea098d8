/** Tests group lag against a fake broker, including deleted records and commits beyond the log end. */
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { describeGroupsApi } from '../../../../src/formats/protocol/messages/describeGroups.ts';
import { listGroupsApi } from '../../../../src/formats/protocol/messages/listGroups.ts';
import { listOffsetsApi } from '../../../../src/formats/protocol/messages/listOffsets.ts';
import { offsetFetchApi } from '../../../../src/formats/protocol/messages/offsetFetch.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

const earliest = -2;

describe('consumer group lag', () => {
  let requests: string[] = [];

  /** Returns `[lag, removed]` for the group `billing` on the only partition of the topic `t`. */
  async function measureLag(committedOffset: number, low: number, high: number) {
    requests = [];
    const listed = {
      groupId: 'billing',
      protocolType: 'consumer',
      groupState: 'Empty',
      groupType: 'classic',
    };
    const described = { ...listed, errorCode: 0, protocolData: '', members: [] };
    const partition = { partitionIndex: 0, errorCode: 0 };
    const broker = await FakeBroker.start(
      handleApi(listGroupsApi, 4, () => ({ errorCode: 0, groups: [listed] })),
      handleApi(describeGroupsApi, 5, () => ({ groups: [described] })),
      handleApi(offsetFetchApi, 8, () => {
        requests.push('commits');
        const topics = [
          { name: 't', topicId: '', partitions: [{ ...partition, committedOffset, metadata: '' }] },
        ];
        return { groups: [{ groupId: 'billing', errorCode: 0, topics }] };
      }),
      handleApi(listOffsetsApi, 5, ({ topics }) => {
        const timestamp = topics[0]?.partitions[0]?.timestamp;
        requests.push('offsets');
        const offset = timestamp === earliest ? low : high;
        return { topics: [{ name: 't', partitions: [{ ...partition, timestamp: -1, offset }] }] };
      }),
    );
    const client = new ClusterClient({
      profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] },
    });
    try {
      const [group] = await client.describeGroups();
      const { lag, removed } = group?.partitions[0] ?? {};
      return [lag, removed];
    } finally {
      await client.close();
      broker.close();
    }
  }

  it('counts readable records as lag and deleted records separately', async () => {
    assert.deepEqual(await measureLag(0, 50, 100), [50, 50]);
    assert.deepEqual(await measureLag(5, 100, 100), [0, 95]);
    assert.deepEqual(await measureLag(60, 50, 100), [40, 0]);
  });

  it('is unknown while the committed offset is beyond the log end', async () => {
    assert.deepEqual(await measureLag(500, 0, 10), [undefined, 0]);
    assert.deepEqual(await measureLag(10, 0, 10), [0, 0]);
  });

  it('fetches the commits before the log offsets, so that an active group never appears beyond the end', async () => {
    await measureLag(0, 0, 10);
    assert.deepEqual(requests, ['commits', 'offsets', 'offsets']);
  });
});
