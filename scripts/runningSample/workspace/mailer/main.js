// Logs each invoice instead of mailing it.
import { Kafka } from 'kafkajs';

const kafka = new Kafka({ clientId: 'mailer', brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(',') });
const consumer = kafka.consumer({
  groupId: 'mailer',
  sessionTimeout: 10_000,
  retry: { maxRetryTime: 500 },
});

await consumer.subscribe({ topic: 'invoice-issued', fromBeginning: true });
await consumer.run({ eachMessage: async ({ message }) => console.log(`invoice for ${message.key}`) });

// Leave the group, so a restart is quick.
process.once('SIGTERM', async () => {
  await consumer.disconnect();
  process.exit();
});
