/** Writes the old data of the used scene. `recordPast` runs this process with an earlier clock. */
import { createRequire } from 'node:module';
import type * as Eddy from '../../../src/package/index.d.cts';
import { eventually } from '../../conformance/support.ts';
import { SceneClients } from '../sceneClients.ts';
import { createMessages } from './createMessages.ts';
import { used } from './names.ts';

const dayMs = 86_400_000;
const partitionCount = 24;
const expiredCount = 20;

const [dataDirectory = '', snapshot = ''] = process.argv.slice(2);
const { startCluster }: typeof Eddy = createRequire(import.meta.url)('eddy-kafka');
const cluster = await startCluster({
  brokers: 3,
  dataDirectory,
  startTimeoutMs: 60_000,
  configs: { 'log.retention.check.interval.ms': 100 },
  topics: {
    [used.wideTopic]: { partitions: partitionCount },
    [used.expiredTopic]: { partitions: 1, configs: { 'retention.ms': dayMs } },
  },
});
const clients = new SceneClients(cluster.brokers);
const admin = clients.createAdmin('storefront');
const producer = await clients.startProducer('storefront');

const oldMessages = createMessages(expiredCount, 1, Date.now() - 2 * dayMs);
await producer.send({ topic: used.expiredTopic, messages: oldMessages });
await eventually('the retention check', async () => {
  const [offsets] = await admin.fetchTopicOffsets(used.expiredTopic);
  return Number(offsets?.low) === expiredCount;
});

await producer.send({ topic: used.wideTopic, messages: createMessages(partitionCount, partitionCount) });
await clients.consumeAndLeave(admin, used.oldGroup, used.wideTopic, partitionCount);
await producer.send({ topic: used.wideTopic, messages: createMessages(2 * partitionCount, partitionCount) });

await clients.disconnect();
await cluster.saveSnapshot(snapshot);
await cluster.stop();
