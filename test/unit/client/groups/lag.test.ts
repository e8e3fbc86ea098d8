/**
 * Lag over the wire: what can still be read, what was removed before, and commits that the log has never
 * reached.
 */
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { totalLag } from '../../../../src/client/groups/lag.ts';
import { describeGroupsApi } from '../../../../src/protocol/messages/describeGroups.ts';
import { listGroupsApi } from '../../../../src/protocol/messages/listGroups.ts';
import { listOffsetsApi } from '../../../../src/protocol/messages/listOffsets.ts';
import { offsetFetchApi } from '../../../../src/protocol/messages/offsetFetch.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

const earliest = -2;

describe('the lag of a group', () => {
  let requests: string[] = [];

  /** Of group `billing` on topic `t`, in its only partition. */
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
      const { lag, removed, beyondEnd } = totalLag(group?.partitions ?? []);
      return [lag, removed, beyondEnd];
    } finally {
      await client.close();
      broker.close();
    }
  }

  it('is what can still be read, and what was removed before is a number of its own', async () => {
    assert.deepEqual(await measureLag(0, 50, 100), [50, 50, 0]);
    assert.deepEqual(await measureLag(5, 100, 100), [0, 95, 0]);
    assert.deepEqual(await measureLag(60, 50, 100), [40, 0, 0]);
  });

  it('is not known while the committed offset is beyond the end', async () => {
    assert.deepEqual(await measureLag(500, 0, 10), [undefined, 0, 1]);
    assert.deepEqual(await measureLag(10, 0, 10), [0, 0, 0]);
  });

  it('takes the same few requests, and offsets after commits: a group that reads is not beyond the end', async () => {
    await measureLag(0, 0, 10);
    assert.deepEqual(requests, ['commits', 'offsets', 'offsets']);
  });
});
