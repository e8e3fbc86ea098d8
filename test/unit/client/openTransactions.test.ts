/** Tests listing open transactions on brokers that have no duration filter or no ListTransactions API. */
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { describeTransactionsApi } from '../../../src/formats/protocol/messages/describeTransactions.ts';
import { listTransactionsApi } from '../../../src/formats/protocol/messages/listTransactions.ts';
import { type ApiHandler, FakeBroker, handleApi } from './fakeBroker.ts';

describe('describeOpenTransactions on older brokers', () => {
  let broker: FakeBroker;
  let client: ClusterClient;

  async function connect(...apis: readonly ApiHandler[]): Promise<void> {
    broker = await FakeBroker.start(...apis);
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
  }

  afterEach(async () => {
    await client.close();
    broker.close();
  });

  it('filters out recently started transactions on the client', async () => {
    const startedAt = { old: Date.now() - 60_000, new: Date.now() };
    await connect(
      handleApi(listTransactionsApi, 0, () => ({
        errorCode: 0,
        unknownStateFilters: [],
        transactionStates: Object.keys(startedAt).map((transactionalId) => ({
          transactionalId,
          producerId: 1,
          transactionState: 'Ongoing',
        })),
      })),
      handleApi(describeTransactionsApi, 0, () => ({
        transactionStates: Object.entries(startedAt).map(([transactionalId, transactionStartTimeMs]) => ({
          errorCode: 0,
          transactionalId,
          transactionState: 'Ongoing',
          transactionTimeoutMs: 60_000,
          transactionStartTimeMs,
          producerId: 1,
          producerEpoch: 0,
          topics: [],
        })),
      })),
    );
    const open = await client.admin.describeOpenTransactions(10_000);
    assert.deepEqual(
      open.map(({ transactionalId }) => transactionalId),
      ['old'],
    );
  });

  it('is unsupported before Kafka 3.0', async () => {
    await connect();
    await assert.rejects(client.admin.describeOpenTransactions(0), { name: 'UNSUPPORTED' });
  });
});
