/** Publishes the messages of an order workflow with KafkaJS, as four services would. */
import { randomBytes, randomUUID } from 'node:crypto';
import kafkajs from 'kafkajs';

const steps = [
  { clientId: 'order-service', topic: 'orders', delayMs: 0, status: 'NEW' },
  { clientId: 'payment-service', topic: 'payment-orders', delayMs: 31, status: 'ACCEPT' },
  { clientId: 'stock-service', topic: 'stock-orders', delayMs: 38, status: 'ACCEPT' },
  { clientId: 'order-streams', topic: 'orders', delayMs: 52, status: 'CONFIRMED' },
];

/**
 * Each of the 24 orders has a long key and four messages. The topic `audit` gets one message per order, with
 * a wide key that is alternately a UUID and binary.
 */
export async function publishOrderFlow(broker: string): Promise<void> {
  const startMs = Date.now() - 120_000;
  const orders = Array.from({ length: 24 }, (_, index) => ({
    id: index + 1,
    traceId: randomBytes(16).toString('hex'),
  }));
  const toJson = (id: number, status: string): string =>
    JSON.stringify({ id, customerId: (id * 7) % 20, price: 200, status });
  for (const { clientId, topic, delayMs, status } of steps) {
    const messages = orders.map(({ id, traceId }) => ({
      key: Buffer.from(id.toString(16).padStart(16, '0'), 'hex'),
      value: toJson(id, status),
      timestamp: String(startMs + id * 4_037 + delayMs),
      headers: { traceparent: `00-${traceId}-${randomBytes(8).toString('hex')}-01` },
    }));
    await publish(broker, clientId, { topic, messages });
  }
  const messages = orders.map(({ id }) => ({
    key: id % 2 === 0 ? randomUUID() : Buffer.from([0, 0xc8, ...randomBytes(9)]),
    value: toJson(1_000 + id, 'LOGGED'),
  }));
  await publish(broker, 'audit-service', { topic: 'audit', messages });
}

async function publish(broker: string, clientId: string, record: kafkajs.ProducerRecord): Promise<void> {
  const kafka = new kafkajs.Kafka({ clientId, brokers: [broker], logLevel: kafkajs.logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  await producer.connect();
  try {
    await producer.send(record);
  } finally {
    await producer.disconnect();
  }
}
