/** Tests the rules about groups that receive no messages, with real clients. */
import { type ProgramContext, testProgramPairs } from './programPairs.ts';

const topics = ['orders', 'payments'].map((name) => ({ name, partitions: 2 }));

async function publish({ kafka }: ProgramContext, topic: string): Promise<void> {
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic, messages: [0, 1].map((partition) => ({ partition, value: 'three apples' })) });
  await producer.disconnect();
}

async function consume(
  { kafka, defer }: ProgramContext,
  groupId: string,
  topic: string,
  fromBeginning = true,
): Promise<void> {
  const consumer = kafka.consumer({ groupId, heartbeatInterval: 500, maxWaitTimeInMs: 500 });
  defer(() => consumer.disconnect());
  await consumer.subscribe({ topic, fromBeginning });
  await consumer.run({ eachMessage: async () => {} });
}

describe('diagnosis of groups that receive no messages', () => {
  testProgramPairs([
    {
      rule: 'skipped-messages',
      client: 'KafkaJS',
      topics,
      async start(context) {
        await publish(context, 'orders');
        await consume(context, 'billing', 'orders', !context.isFaulty);
      },
      expected: /Group billing .* end of orders.* up to 2\. Subscribe with fromBeginning/,
    },
    {
      rule: 'skipped-messages',
      client: 'librdkafka',
      topics,
      async start(context) {
        await publish(context, 'orders');
        const setting = `auto.offset.reset=${context.isFaulty ? 'latest' : 'earliest'}`;
        context.spawn('kcat', ['-b', context.bootstrapServers, '-X', setting, '-G', 'billing', 'orders']);
        await context.waitForClient('rdkafka');
      },
      expected: /Set auto\.offset\.reset to earliest\./,
    },
    {
      rule: 'mixed-subscriptions',
      client: 'KafkaJS',
      topics,
      async start(context) {
        for (const topic of ['orders', 'payments']) {
          await publish(context, topic);
          await consume(context, context.isFaulty ? 'shop' : `shop-${topic}`, topic);
        }
      },
      expected: /group shop subscribe to different topics.* No member reads .* own groupId/,
    },
    {
      rule: 'open-transaction',
      client: 'KafkaJS',
      topics,
      async start(context) {
        await publish(context, 'orders');
        const producer = context.kafka.producer({ transactionalId: 'checkout', maxInFlightRequests: 1 });
        context.defer(() => producer.disconnect());
        await producer.connect();
        const transaction = await producer.transaction();
        await transaction.send({ topic: 'orders', messages: [{ partition: 0, value: 'two pears' }] });
        if (!context.isFaulty) await transaction.commit();
        await consume(context, 'billing', 'orders');
      },
      expected: /transaction of checkout .* group billing cannot read orders, partition 0, from offset 1/,
    },
  ]);
});
