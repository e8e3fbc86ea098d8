/**
 * A group member in its own process, so that a test can simulate a crash: its sockets close without a
 * LeaveGroup request. The arguments are the bootstrap servers, the group, the topic and an optional session
 * timeout. Prints one JSON line per record.
 */
import kafkajs from 'kafkajs';

const [bootstrap = '', groupId = '', topic = '', sessionTimeoutMs = '6000'] = process.argv.slice(2);
const kafka = new kafkajs.Kafka({
  clientId: 'victim',
  brokers: bootstrap.split(','),
  logLevel: kafkajs.logLevel.NOTHING,
});
const consumer = kafka.consumer({
  groupId,
  sessionTimeout: Number(sessionTimeoutMs),
  heartbeatInterval: 500,
  maxWaitTimeInMs: 300,
});
await consumer.connect();
await consumer.subscribe({ topics: [topic], fromBeginning: true });
await consumer.run({
  eachMessage: async ({ partition, message }) => {
    console.log(JSON.stringify({ partition, value: message.value?.toString() }));
  },
});
