/** Tests how the client tracks the controller when brokers stop. */
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { describeQuorumApi } from '../../../../src/formats/protocol/messages/describeQuorum.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { type ApiHandler, FakeBroker, handleApi } from '../fakeBroker.ts';

describe('controller tracking', () => {
  const brokers: FakeBroker[] = [];
  let client: ClusterClient;

  /** Starts two brokers. Only the first one is a bootstrap server. */
  async function connect(...apis: readonly ApiHandler[]): Promise<void> {
    let listed: readonly { nodeId: number; host: string; port: number }[] = [];
    const metadata = handleApi(
      metadataApi,
      7,
      () => ({ ...brokers[1]?.metadata('t'), brokers: listed }) as never,
    );
    brokers.push(await FakeBroker.start(metadata, ...apis), await FakeBroker.start(metadata, ...apis));
    listed = brokers.map(({ address }, index) => {
      const [host = '', port = ''] = address.split(':');
      return { nodeId: index + 1, host, port: Number(port) };
    });
    const bootstrapServers = [brokers[0]?.address ?? ''];
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers } });
  }

  afterEach(async () => {
    await client.close();
    for (const broker of brokers.splice(0)) broker.close();
  });

  it('knows the controller after the only bootstrap server stops', async () => {
    const partition = {
      partitionIndex: 0,
      errorCode: 0,
      errorMessage: null,
      leaderId: 2,
      leaderEpoch: 3,
      highWatermark: 0,
    };
    const topics = [{ topicName: '', partitions: [{ ...partition, currentVoters: [], observers: [] }] }];
    await connect(handleApi(describeQuorumApi, 0, () => ({ errorCode: 0, errorMessage: null, topics })));
    assert.equal((await client.metadata()).controllerId, 2);
    brokers[0]?.close();
    await client.metadata();
    const { now } = Date;
    Date.now = () => now() + 6_000;
    try {
      const { controllerId } = await client.metadata();
      assert.equal(controllerId, 2);
    } finally {
      Date.now = now;
    }
  });

  it('uses Metadata if the cluster has no quorum, even after the only bootstrap server stops', async () => {
    await connect();
    const controllerState = async () => {
      const { controllerId, hasQuorum } = await client.metadata();
      return [controllerId, hasQuorum];
    };
    assert.deepEqual(await controllerState(), [1, false]);
    brokers[0]?.close();
    await client.metadata();
    assert.deepEqual(await controllerState(), [1, false]);
  });
});
