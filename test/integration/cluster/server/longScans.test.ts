/** Tests the results of requests that read more stored messages than one turn of the monitor allows. */
import assert from 'node:assert/strict';
import kafkajs from 'kafkajs';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { ProgressReader } from '../../../../src/client/diagnosis/progressReader.ts';
import { HistoryReader } from '../../../../src/client/history/historyReader.ts';
import { handleClusterRequest } from '../../../../src/cluster/server/requests/clusterRequests.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { cleanUp } from '../../../conformance/support.ts';
import { temporaryDirectory } from '../../../unit/cluster/server/storage/temporaryDirectory.ts';

const value = Buffer.alloc(1_000_000, 'x');
const offsets = Array.from({ length: 40 }, (_, offset) => offset);
const orders = { topic: 'orders', partition: 0 };
const allOrders = [{ ...orders, spans: [{ start: 0, end: offsets.length }] }];

describe('a long scan of the monitor', () => {
  const clean = cleanUp();
  const directory = temporaryDirectory();

  async function start() {
    const server = await startCluster(
      {
        ports: [0],
        autoCreateTopics: false,
        defaultPartitions: 1,
        defaultReplicationFactor: 1,
        memoryLimitMebibytes: 256,
        storage: { directory: directory(), flush: 'os' },
        topics: ['orders', 'orders-dlt'].map((name) => ({ name, partitions: 1 })),
      },
      { onFailure: (error) => assert.ifError(error), log: () => {}, memoryChanged: () => {} },
    );
    clean.defer(() => server.close());
    const brokers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
    const client = new ClusterClient({ profile: { id: 'a', name: 'a', bootstrapServers: brokers } });
    clean.defer(() => client.close());
    return { server, client, brokers };
  }

  /** Restarts the cluster after the writes, so that no message is cached. */
  async function startWith(write: (producer: kafkajs.Producer) => Promise<void>, config = {}) {
    const { server, brokers } = await start();
    const producer = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING }).producer(config);
    await producer.connect();
    await write(producer).finally(() => producer.disconnect());
    await server.close();
    return await start();
  }

  async function abortThenCommitOne(producer: kafkajs.Producer): Promise<void> {
    const aborted = await producer.transaction();
    for (const _ of offsets) await aborted.send({ topic: 'orders', messages: [{ value }] });
    await aborted.abort();
    const committed = await producer.transaction();
    await committed.send({ topic: 'orders', messages: [{ value }] });
    await committed.commit();
  }

  function startWithDeadLetters(original: Buffer | string, copy: Buffer | string) {
    return startWith(async (producer) => {
      for (const offset of offsets) {
        const headers = {
          'dead-letter-topic': 'orders',
          'dead-letter-partition': '0',
          'dead-letter-offset': String(offset),
        };
        await producer.send({ topic: 'orders', messages: [{ value: original }] });
        await producer.send({ topic: 'orders-dlt', messages: [{ value: copy, headers }] });
      }
    });
  }

  it('returns the exact count in the first response', async () => {
    const { client } = await startWith(abortThenCommitOne, { transactionalId: 'shop' });
    const counts = await new ProgressReader(client).countMessages(await client.offsets(['orders']));
    assert.deepEqual(counts, [{ ...orders, count: 1, isApproximate: false }]);
  });

  it('returns the exact lag in the first response', async () => {
    const { server, client } = await startWith(abortThenCommitOne, { transactionalId: 'shop' });
    await client.admin.alterGroupOffsets('billing', [{ ...orders, offset: 0 }]);
    const response = await handleClusterRequest(server, { type: 'readProgress', groupId: 'billing' });
    assert.partialDeepStrictEqual(response, { groups: [{ waiting: 1, isApproximate: false }] });
  });

  it('reports a gap for the dead letters that it has not read, and continues later', async () => {
    const { server } = await startWithDeadLetters('pot', value);
    const read = () =>
      server.monitor
        .readHistory(allOrders)
        .map(({ deadLetters, hasDeadLetterGap }) => [deadLetters?.length, hasDeadLetterGap]);
    assert.deepEqual(read().at(-1), [undefined, true]);
    assert.deepEqual(read(), Array(offsets.length).fill([1, undefined]));
  });

  it('reports a gap for the originals that it has not checked, and continues later', async () => {
    const { server } = await startWithDeadLetters(value, 'pot');
    assert.equal(server.monitor.listExceptions(['orders'])[0]?.completeFrom, offsets.length);
    assert.deepEqual(server.monitor.listExceptions(['orders']), [{ ...allOrders[0], completeFrom: 0 }]);
  });

  it('returns a part of the histories, and the client requests the rest', async () => {
    const { server, client } = await startWithDeadLetters(value, 'pot');
    assert.ok(server.monitor.readHistory(allOrders).length < offsets.length);
    const positions = offsets.map((offset) => ({ ...orders, offset }));
    const histories = await new HistoryReader(client).readHistories(positions);
    assert.deepEqual(
      histories.map(({ deadLetters }) => deadLetters?.[0]?.offset),
      offsets,
    );
  });
});
