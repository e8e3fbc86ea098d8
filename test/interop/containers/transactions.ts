/**
 * A KafkaJS application that runs in the container's namespace. It aborts one transaction and commits
 * another, and then prints the values that a consumer group reads. Arguments: the bootstrap address and the
 * topic.
 */
import kafkajs from 'kafkajs';

const [bootstrap = '', topic = ''] = process.argv.slice(2);
const kafka = new kafkajs.Kafka({ brokers: [bootstrap], logLevel: kafkajs.logLevel.NOTHING });

const producer = kafka.producer({ transactionalId: topic, idempotent: true, maxInFlightRequests: 1 });
await producer.connect();
for (const outcome of ['abort', 'commit'] as const) {
  const transaction = await producer.transaction();
  await transaction.send({ topic, messages: [{ partition: 0, value: outcome }] });
  await transaction[outcome]();
}
await producer.disconnect();

const consumer = kafka.consumer({ groupId: topic, readUncommitted: false, maxWaitTimeInMs: 100 });
await consumer.subscribe({ topic, fromBeginning: true });
await consumer.run({
  async eachMessage({ message }) {
    console.log(String(message.value));
    if (String(message.value) === 'commit') void consumer.disconnect();
  },
});
