// Publishes a few orders every second, and a burst every 20 seconds.
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka } from 'kafkajs';

const kafka = new Kafka({ clientId: 'storefront', brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(',') });
const producer = kafka.producer();

await producer.connect();
for (let second = 0; ; second += 1) {
  const orders = Array.from({ length: second % 20 === 0 ? 30 : 2 }, (_, index) => ({
    orderId: `order-${second}-${index}`,
    amount: Math.ceil(Math.random() * 90) * 1_000,
  }));
  await producer.send({
    topic: 'shop.order.event.placed.v1',
    messages: orders.map((order) => ({ key: order.orderId, value: JSON.stringify(order) })),
  });
  await sleep(1_000);
}
