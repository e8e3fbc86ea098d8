// Packs each order. This is slow, so the lag rises with each burst of orders, and then falls.
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka } from 'kafkajs';

const kafka = new Kafka({ clientId: 'shipping', brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(',') });
const consumer = kafka.consumer({
  groupId: 'shipping',
  sessionTimeout: 10_000,
  retry: { maxRetryTime: 500 },
});

await consumer.subscribe({ topic: 'shop.order.event.placed.v1', fromBeginning: true });
await consumer.run({ autoCommitThreshold: 1, eachMessage: () => sleep(220) });

// Leave the group, so a restart is quick.
process.once('SIGTERM', async () => {
  await consumer.disconnect();
  process.exit();
});
