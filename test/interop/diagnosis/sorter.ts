/** A correct KafkaJS service. `serviceLifecycle.ts` describes its input and output. */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';

const kafka = new Kafka({ brokers: process.argv.slice(2), logLevel: logLevel.NOTHING });
const producer = kafka.producer();
const consumer = kafka.consumer({ groupId: 'sorter' });
await producer.connect();
await consumer.subscribe({ topic: 'parcels', fromBeginning: true });
await consumer.run({
  async eachMessage({ message: { key, value } }) {
    await sleep(Number(value));
    await producer.send({ topic: 'labels', messages: [{ value: key }] });
    console.log(`sorter ${key}`);
  },
});
await once(process.stdin.resume(), 'end');
await consumer.disconnect();
await producer.disconnect();
process.exit(0);
