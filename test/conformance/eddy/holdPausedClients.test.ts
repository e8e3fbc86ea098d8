/** `eddy broker --hold-paused-clients` from an application's point of view. */
import assert from 'node:assert/strict';
import { Kafka, logLevel } from 'kafkajs';
import { cleanUp, eventually } from '../support.ts';
import { PersistentCluster } from './persistentCluster.ts';

describe('a cluster that holds paused clients', () => {
  const clean = cleanUp();

  it('commits the transaction of a silent producer after its timeout, and logs the difference', async () => {
    const cluster = await PersistentCluster.start(
      clean,
      '--brokers',
      '1',
      '--topic',
      'payments:1',
      '--hold-paused-clients',
    );
    const kafka = new Kafka({ brokers: [...cluster.servers], logLevel: logLevel.NOTHING });
    const producer = kafka.producer({ transactionalId: 'checkout', transactionTimeout: 2_500 });
    clean.defer(() => producer.disconnect());
    await producer.connect();
    const transaction = await producer.transaction();
    await transaction.send({ topic: 'payments', messages: [{ value: 'paid' }] });
    await eventually(
      'a line in the log',
      () => cluster.stderr.match(/Kafka would have aborted its transaction checkout/)?.[0],
    );
    await assert.doesNotReject(transaction.commit());
  });
});
