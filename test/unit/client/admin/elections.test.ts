/** Tests preferred leader election with every version of ElectLeaders. */
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { electLeadersApi } from '../../../../src/formats/protocol/messages/electLeaders.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

describe('electPreferredLeaders', () => {
  const requests: unknown[] = [];
  let broker: FakeBroker;
  let client: ClusterClient;

  async function connect(maxVersion: number, ...codes: readonly number[]): Promise<void> {
    requests.length = 0;
    broker = await FakeBroker.start(
      handleApi(metadataApi, 7, () => broker.metadata('t', 3)),
      handleApi(electLeadersApi, maxVersion, ({ topicPartitions }) => {
        requests.push(topicPartitions);
        const partitionResult = codes.map((errorCode, partitionId) => ({
          partitionId,
          errorCode,
          errorMessage: null,
        }));
        return { errorCode: 0, replicaElectionResults: [{ topic: 't', partitionResult }] };
      }),
    );
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
  }

  afterEach(async () => {
    await client.close();
    broker.close();
  });

  for (const version of [0, 1, 2]) {
    it(`v${version}: reports successful and failed elections and omits those that were not needed`, async () => {
      const { PREFERRED_LEADER_NOT_AVAILABLE, ELECTION_NOT_NEEDED } = errorCodes;
      await connect(version, 0, ELECTION_NOT_NEEDED, PREFERRED_LEADER_NOT_AVAILABLE);
      const { items, failures } = await client.admin.electPreferredLeaders('t');
      assert.deepEqual(items, [{ topic: 't', partition: 0 }]);
      assert.deepEqual(
        failures.map(({ partition, error }) => [partition, error.name]),
        [[2, 'PREFERRED_LEADER_NOT_AVAILABLE']],
      );
      assert.deepEqual(requests, [[{ topic: 't', partitions: [0, 1, 2] }]]);
    });
  }

  it('requests all topics if none is named', async () => {
    await connect(2);
    assert.deepEqual(await client.admin.electPreferredLeaders(), { items: [], failures: [] });
    assert.deepEqual(requests, [null]);
  });

  it('fails for an unknown topic', async () => {
    await connect(2);
    await assert.rejects(client.admin.electPreferredLeaders('u'), { name: 'UNKNOWN_TOPIC_OR_PARTITION' });
  });
});
