/** Tests the group list of a cluster in which one broker returns an error or an outdated list. */
import assert from 'node:assert/strict';
import { assessLists } from '../../../src/client/assessLists.ts';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { listGroupsApi } from '../../../src/formats/protocol/messages/listGroups.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { FakeBroker, handleApi } from './fakeBroker.ts';

describe('a group list that lacks the part of one broker', () => {
  it('is not complete until all brokers have listed all groups', async () => {
    const errors: number[] = [errorCodes.COORDINATOR_LOAD_IN_PROGRESS];
    const broker: FakeBroker = await FakeBroker.start(
      handleApi(metadataApi, 9, () => {
        const metadata = broker.metadata('orders');
        return { ...metadata, brokers: metadata.brokers.flatMap((node) => [node, { ...node, nodeId: 2 }]) };
      }),
      handleApi(listGroupsApi, 4, () => ({ errorCode: errors.pop() ?? 0, groups: [] })),
    );
    const client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
    const cluster = {
      clusterId: 'x',
      controllerId: 1,
      brokers: [],
      topics: [],
      completeness: 'complete',
    } as const;
    const assess = () => assessLists(cluster, client).groups;
    try {
      await client.groups();
      assert.equal(assess(), 'unavailable');
      await client.polling.listGroups('active');
      assert.equal(assess(), 'unavailable');
      await client.polling.listGroups('all');
      assert.equal(assess(), 'complete');
    } finally {
      await client.close();
      broker.close();
    }
  });
});

describe('a group list during a change of the coordinator', () => {
  it('has each group once and in order, although two brokers list one of them', async () => {
    const toGroup = (groupId: string, groupState = 'Stable') => ({
      groupId,
      protocolType: 'consumer',
      groupState,
      groupType: 'classic',
    });
    // The former coordinator has an outdated state. Group IDs are case-sensitive.
    const lists = [
      [toGroup('shipping'), toGroup('billing')],
      [toGroup('billing', 'PreparingRebalance'), toGroup('Billing')],
    ];
    const broker: FakeBroker = await FakeBroker.start(
      handleApi(metadataApi, 9, () => {
        const metadata = broker.metadata('orders');
        return { ...metadata, brokers: metadata.brokers.flatMap((node) => [node, { ...node, nodeId: 2 }]) };
      }),
      handleApi(listGroupsApi, 4, () => ({ errorCode: 0, groups: lists.shift() ?? [] })),
    );
    const client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
    try {
      assert.deepEqual(
        (await client.groups()).map(({ groupId }) => groupId),
        ['Billing', 'billing', 'shipping'],
      );
    } finally {
      await client.close();
      broker.close();
    }
  });
});
