// Issues an invoice for each order.
import { Kafka } from 'kafkajs';

const servers = process.env.KAFKA_BOOTSTRAP_SERVERS;
const kafka = new Kafka({
  clientId: 'billing',
  brokers: servers.split(','),
});
const producer = kafka.producer();
const consumer = kafka.consumer({
  groupId: 'billing',
  sessionTimeout: 10_000,
  retry: { maxRetryTime: 500 },
});

await producer.connect();
await consumer.subscribe({
  topic: 'shop.order.event.placed.v1',
  fromBeginning: true,
});
await consumer.run({
  eachMessage: async ({ message }) => {
    const order = JSON.parse(message.value);
    const invoice = { total: order.amount };
    const value = JSON.stringify(invoice);
    await producer.send({
      // A misnamed topic. Try its quick fix.
      topic: 'invoice-issued',
      messages: [{ key: message.key, value }],
    });
  },
});

// Leave the group, so a restart is quick.
process.once('SIGTERM', async () => {
  await consumer.disconnect();
  process.exit();
});
