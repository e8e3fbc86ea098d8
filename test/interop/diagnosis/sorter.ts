/** A correct KafkaJS service. `sorters.ts` describes its input and output. */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';

const kafka = new Kafka({ brokers: process.argv.slice(2), logLevel: logLevel.NOTHING });
const producer = kafka.producer();
const consumer = kafka.consumer({ groupId: 'sorter' });
const publishes = process.env.SORTER_LABELS === 'true';
if (publishes) await producer.connect();
await consumer.subscribe({ topic: 'parcels', fromBeginning: process.env.SORTER_START === 'earliest' });
await consumer.run({
  async eachMessage({ message: { key, value } }) {
    await sleep(JSON.parse(String(value)));
    if (publishes) await producer.send({ topic: 'labels', messages: [{ value: key }] });
    console.log(`sorter ${key}`);
  },
});
await once(process.stdin.resume(), 'end');
await consumer.disconnect();
await producer.disconnect();
process.exit(0);
