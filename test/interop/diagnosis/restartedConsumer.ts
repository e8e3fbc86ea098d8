/**
 * A KafkaJS consumer that runs until it is killed, and prints its group when it has received partitions.
 * Arguments: bootstrap servers, topic.
 */
import { Kafka, logLevel } from 'kafkajs';

const [servers = '', topic = ''] = process.argv.slice(2);
const kafka = new Kafka({ brokers: servers.split(','), logLevel: logLevel.NOTHING });
const consumer = kafka.consumer({ groupId: 'kafkajs' });
consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
  if (topic in payload.memberAssignment) process.stdout.write(`${payload.groupId}\n`);
});
await consumer.subscribe({ topic });
await consumer.run({ eachMessage: async () => {} });
